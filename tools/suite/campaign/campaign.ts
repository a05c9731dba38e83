import { seededRandom } from '../../../reference-impl/base/random.ts';
import { runFolderOf } from '../conformance/finish.ts';
import { parallelismOf } from '../conformance/run.ts';
import type { Screen } from '../conformance/screen.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { counted } from '../../base/text/units.ts';
import { writeBugReportDraft } from './draft.ts';
import { generateSchedule, type FixedScheduleParts } from './generate.ts';
import { examineFinding } from './examine.ts';
import { CampaignJournal } from './journal.ts';
import { keepEvidence, type ScheduleRun, runSchedules, type CampaignSetup } from './run-schedules.ts';
import type { Schedule } from './schedule.ts';
import { interleaveRoundsAndFindings } from './turns.ts';
import { weighBy } from './weights.ts';

/**
 * Schedules per round for each parallel slot: enough to keep the slots busy, and few enough to report findings
 * promptly.
 */
const schedulesEach = 4;
/** Spaces out the seeds, so that campaigns with different seeds share no schedule. */
const apart = 1_000_003;

interface CampaignOptions extends CampaignSetup {
  /** The campaign's folder in `test-results`. */
  readonly name: string;
  /** The fixed parts of schedules. Every generated schedule is run once with each. */
  readonly given: readonly FixedScheduleParts[];
  readonly stop: AbortSignal;
  readonly screen: Screen;
}

export async function runCampaign({ name, given, stop, screen, ...stage }: CampaignOptions): Promise<CampaignJournal> {
  const journal = new CampaignJournal(runFolderOf(name));
  const targets = parseTargets(stage.target);
  const places = parallelismOf(stage, targets).parallel;
  const run = async (schedules: readonly Schedule[], what: string) => {
    if (stop.aborted) return [];
    const { entries, findings } = journal;
    const now = `${counted(entries.length, 'schedule')} run, ${findings.length} found; ${what}`;
    const quiet: Screen = {
      say: () => undefined,
      status: (text, running) => screen.status(`${now}: ${text}`, running),
      end: () => screen.end(),
    };
    return journal.labelled(await runSchedules(schedules, { ...stage, campaign: name, stop, screen: quiet }));
  };
  const noteNew = (runs: readonly ScheduleRun[]) => {
    const found = journal.noteNew(runs);
    for (const { cause } of found) screen.say(`Found: ${cause!.text}`);
    return found;
  };
  const inARound = schedulesEach * places;
  const runRound = async () => {
    const random = seededRandom(stage.seed * apart + journal.entries.length);
    const weigh = weighBy(journal.entries);
    const generated = Array.from({ length: inARound / given.length }, () =>
      generateSchedule(random, weigh, given[0], targets.new.isReference),
    );
    // Longest first, because the schedule that starts last ends up running alone.
    generated.sort((a, b) => b.actions.length - a.actions.length);
    const runs = await run(
      generated.flatMap((schedule) => given.map((own) => ({ ...schedule, ...own }))),
      'new schedules',
    );
    keepEvidence(runs, noteNew(runs));
    // Record the runs after their findings, so that a campaign killed in between reruns these schedules.
    journal.add(runs);
  };
  await interleaveRoundsAndFindings({
    journal,
    stop,
    inARound,
    runRound,
    async examine(finding, until, afterRuns) {
      const again = async (schedules: readonly Schedule[]) => {
        const runs = await run(schedules, `again “${finding.cause}”`);
        await afterRuns(runs.length);
        return runs;
      };
      await examineFinding(finding, { journal, stop: until, places, run: again, noteNew, write: writeBugReportDraft });
    },
  });
  return journal;
}
