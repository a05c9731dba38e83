import path from 'node:path';
import type { writeDraft } from './draft.ts';
import type { Finding, Journal } from './journal.ts';
import { keepEvidence, type ScheduleRun } from './run-schedules.ts';
import type { Schedule } from './schedule.ts';
import { shrink } from './shrink.ts';

/** Of so many runs most must show a violation, or a smaller schedule does not take the place of the larger one. */
const runsEach = 5;
const enough = 3;
/** Fewer runs in which nothing shows can be chance. */
const noneLeast = 2;

interface Examination {
  readonly journal: Journal;
  readonly stop: AbortSignal;
  /** So many runs have room beside each other. */
  readonly places: number;
  /** Runs all of these, each as often as it is there. */
  readonly run: (schedules: readonly Schedule[]) => Promise<readonly ScheduleRun[]>;
  /** Notes what runs show besides, and returns those whose evidence stays for that. */
  readonly noteNew: (runs: readonly ScheduleRun[]) => readonly ScheduleRun[];
  /** Writes down what others need to see it. */
  readonly write: typeof writeDraft;
}

/** What became of a schedule. */
interface Seen {
  readonly schedule: Schedule;
  readonly plays: number;
  readonly shown: readonly ScheduleRun[];
}

/** Schedules that were run beside each other. */
interface Batch {
  readonly seen: readonly Seen[];
  readonly runs: readonly ScheduleRun[];
  /** They show something else. */
  readonly others: readonly ScheduleRun[];
}

/**
 * Runs what was found again, makes it as small as it can be, and writes down what others need to see it. A violation that does not show
 * again keeps its first evidence, and comes here again with another schedule that showed it. What is stopped meanwhile resumes with the campaign.
 */
export async function examine(finding: Finding, examination: Examination): Promise<void> {
  const { journal, stop, places, run, noteNew, write } = examination;
  /** @param least so many runs in which nothing shows are enough */
  const runBatch = async (schedules: readonly Schedule[], least: number): Promise<Batch> => {
    const runs: ScheduleRun[] = [];
    const seen = () =>
      schedules.map((schedule): Seen => {
        const own = runs.filter((one) => one.schedule === schedule);
        return { schedule, plays: own.length, shown: own.filter(({ cause }) => cause?.text === finding.cause) };
      });
    // What always shows, or never, needs no more runs.
    const lacking = ({ plays: count, shown: { length } }: Seen) => {
      if (count === 0) return least;
      return length === 0 || length >= enough ? 0 : (length === count ? enough : runsEach) - count;
    };
    for (let isOver = false; !isOver; ) {
      const more = seen().flatMap((one) => Array.from({ length: lacking(one) }, () => one.schedule));
      if (more.length > 0) runs.push(...(await run(more)));
      isOver = more.length === 0 || stop.aborted;
    }
    return { seen: seen(), runs, others: noteNew(runs) };
  };
  let former: Batch = { seen: [], runs: [], others: [] };
  /** Takes the place of what was known before, also its evidence. */
  const note = async (now: Batch, { schedule, plays, shown }: Seen, unsteady?: readonly Schedule[]) => {
    const [first] = shown;
    keepEvidence(now.runs, [...(first === undefined ? [] : [first]), ...now.others]);
    keepEvidence(former.runs, former.others);
    former = now;
    const folder = path.join(journal.folder, finding.folder);
    if (first !== undefined) await write(folder, { ...first, shown: shown.length, plays });
    const { unsteady: _before, ...same } = finding;
    const state = unsteady === undefined ? { isExamined: false } : { isExamined: true, unsteady };
    journal.note({ ...same, schedule, shown: shown.length, plays, ...state });
  };
  const isSteady = ({ shown }: Seen) => shown.length >= enough;
  const start = journal.untried(finding) ?? finding.schedule;
  // Otherwise it had shown again before the campaign was stopped.
  if (finding.shown < enough) {
    const again = await runBatch([start], enough);
    if (stop.aborted) return keepEvidence(again.runs, again.others);
    const [seen] = again.seen as [Seen];
    if (!isSteady(seen)) {
      const unsteady = [...(finding.unsteady ?? []), start];
      if (finding.plays === 0 || seen.shown.length > finding.shown) return await note(again, seen, unsteady);
      keepEvidence(again.runs, again.others);
      return journal.note({ ...finding, unsteady });
    }
    await note(again, seen);
  }
  const showing = async (schedules: readonly Schedule[]) => {
    // What nothing was done to shows nothing.
    const some = schedules.filter(({ actions }) => actions.length > 0);
    if (stop.aborted || some.length === 0) return undefined;
    const now = await runBatch(some, Math.min(enough, Math.max(noneLeast, places)));
    const smaller = now.seen.find(isSteady);
    if (smaller === undefined) keepEvidence(now.runs, now.others);
    else await note(now, smaller);
    return smaller?.schedule;
  };
  await shrink(start, showing, { atOnce: Math.max(1, Math.floor(places / enough)) });
  if (!stop.aborted)
    journal.note({ ...journal.findings.find(({ cause }) => cause === finding.cause)!, isExamined: true });
}
