import path from 'node:path';
import type { writeBugReportDraft } from './draft.ts';
import type { CampaignFinding, CampaignJournal } from './journal.ts';
import { deleteEvidenceExcept, type ScheduleRun } from './run-schedules.ts';
import type { Schedule } from './schedule.ts';
import { shrinkSchedule, scheduleTails } from './shrink.ts';

/** A smaller schedule replaces a larger one only if it reproduces the violation in a majority of this many runs. */
const maxRunsPerSchedule = 5;
const requiredReproductions = 3;
/** A schedule is rejected only after at least this many runs without the violation, since fewer could be chance. */
const minRunsToReject = 2;

interface Examination {
  readonly journal: CampaignJournal;
  readonly stop: AbortSignal;
  /** The number of runs that can execute in parallel. */
  readonly places: number;
  /** Runs each schedule in the list once. A schedule may be listed several times. */
  readonly run: (schedules: readonly Schedule[]) => Promise<readonly ScheduleRun[]>;
  /**
   * Records any new, different violations in these runs, and returns the runs whose evidence must be kept for those
   * violations.
   */
  readonly noteNew: (runs: readonly ScheduleRun[]) => readonly ScheduleRun[];
  readonly write: typeof writeBugReportDraft;
}

interface RerunTally {
  readonly schedule: Schedule;
  readonly plays: number;
  readonly shown: readonly ScheduleRun[];
}

/** Schedules that were run in parallel. */
interface Batch {
  readonly seen: readonly RerunTally[];
  readonly runs: readonly ScheduleRun[];
  /** Runs that showed a different, new violation. */
  readonly others: readonly ScheduleRun[];
}

/**
 * Reruns a finding, shrinks its schedule, and writes a draft bug report. A finding that does not reproduce keeps its
 * first evidence, and is retried later with another schedule that showed it. An interrupted examination resumes with
 * the campaign.
 */
export async function examineFinding(finding: CampaignFinding, examination: Examination): Promise<void> {
  const { journal, stop, places, run, noteNew, write } = examination;
  /**
   * Reruns the schedules to count how often each reproduces the finding.
   * @param least the number of runs without the violation after which a schedule is rejected
   */
  const runBatch = async (schedules: readonly Schedule[], least: number): Promise<Batch> => {
    const runs: ScheduleRun[] = [];
    const seen = () =>
      schedules.map((schedule): RerunTally => {
        const scheduleRuns = runs.filter((run) => run.schedule === schedule);
        return {
          schedule,
          plays: scheduleRuns.length,
          shown: scheduleRuns.filter(({ cause }) => cause?.text === finding.cause),
        };
      });
    // Returns how many more runs a schedule needs. A schedule that always or never reproduces the finding needs fewer
    // runs in total.
    const lacking = ({ plays: count, shown: { length } }: RerunTally) => {
      if (count === 0) return least;
      return length === 0 || length >= requiredReproductions
        ? 0
        : (length === count ? requiredReproductions : maxRunsPerSchedule) - count;
    };
    for (let isOver = false; !isOver;) {
      const more = seen().flatMap((failure) => Array.from({ length: lacking(failure) }, () => failure.schedule));
      if (more.length > 0) runs.push(...(await run(more)));
      isOver = more.length === 0 || stop.aborted;
    }
    return { seen: seen(), runs, others: noteNew(runs) };
  };
  let former: Batch = { seen: [], runs: [], others: [] };
  /** Replaces the finding's schedule and evidence with those of this batch. */
  const note = async (now: Batch, { schedule, plays, shown }: RerunTally, unsteady?: readonly Schedule[]) => {
    const [first] = shown;
    deleteEvidenceExcept(now.runs, [...(first === undefined ? [] : [first]), ...now.others]);
    deleteEvidenceExcept(former.runs, former.others);
    former = now;
    const folder = path.join(journal.folder, finding.folder);
    if (first !== undefined) await write(folder, { ...first, shown: shown.length, plays });
    const { unsteady: _before, ...same } = finding;
    const state = unsteady === undefined ? { isExamined: false } : { isExamined: true, unsteady };
    journal.note({ ...same, schedule, shown: shown.length, plays, ...state });
  };
  const isSteady = ({ shown }: RerunTally) => shown.length >= requiredReproductions;
  /**
   * Returns the shortest tail of a schedule that reproduces the finding, or else the whole schedule. Most failures of a
   * long schedule need only its last cases, which are much quicker to rerun.
   */
  const shortestTail = async (schedule: Schedule) => {
    for (const tail of scheduleTails(schedule)) {
      const runs = stop.aborted ? [] : await run([tail]);
      deleteEvidenceExcept(runs, noteNew(runs));
      if (runs[0]?.cause?.text === finding.cause) return tail;
    }
    return schedule;
  };
  const whole = journal.untried(finding) ?? finding.schedule;
  const start = finding.shown < requiredReproductions ? await shortestTail(whole) : whole;
  if (stop.aborted) return;
  // Skip the rerun if the finding had already reproduced before the campaign was stopped.
  if (finding.shown < requiredReproductions) {
    const again = await runBatch([start], requiredReproductions);
    if (stop.aborted) return deleteEvidenceExcept(again.runs, again.others);
    const [seen] = again.seen as [RerunTally];
    if (!isSteady(seen)) {
      const unsteady = [...(finding.unsteady ?? []), whole];
      if (finding.plays === 0 || seen.shown.length > finding.shown) return await note(again, seen, unsteady);
      deleteEvidenceExcept(again.runs, again.others);
      return journal.note({ ...finding, unsteady });
    }
    await note(again, seen);
  }
  const showing = async (schedules: readonly Schedule[]) => {
    // A schedule without actions cannot reproduce anything.
    const some = schedules.filter(({ actions }) => actions.length > 0);
    if (stop.aborted || some.length === 0) return undefined;
    const now = await runBatch(some, Math.min(requiredReproductions, Math.max(minRunsToReject, places)));
    const smaller = now.seen.find(isSteady);
    if (smaller === undefined) deleteEvidenceExcept(now.runs, now.others);
    else await note(now, smaller);
    return smaller?.schedule;
  };
  await shrinkSchedule(start, showing, { atOnce: Math.max(1, Math.floor(places / requiredReproductions)) });
  if (!stop.aborted)
    journal.note({ ...journal.findings.find(({ cause }) => cause === finding.cause)!, isExamined: true });
}
