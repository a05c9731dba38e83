import { runFolderOf } from '../conformance/finish.ts';
import { parallelismOf } from '../conformance/run.ts';
import type { Screen } from '../conformance/output/screen.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { SetupError } from '../../base/errors.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { hasUnexplainedMissing } from '../published/failed-checks.ts';
import { writeBugReportDraft } from './draft.ts';
import { examineFinding } from './examine.ts';
import { CampaignJournal } from './journal.ts';
import { deleteEvidenceExcept, type ScheduleRun, runSchedules, type CampaignSetup } from './run-schedules.ts';
import { ScheduleSource, type SearchSpace } from './schedule-source.ts';
import type { Schedule } from './schedule.ts';
import { interleaveRoundsAndFindings } from './turns.ts';

/** The number of schedules whose evidence is kept for each cause. One symptom can have several bugs behind it. */
const maxEvidencePerCause = 5;
/**
 * How long before the end of the campaign a schedule begins to wind down. An interrupted schedule has no result, so it
 * needs this time to finish its current case and wait for its last timers.
 */
const finishingMs = 90_000;
/** The share of the parallel clusters that may rerun findings. */
const examiningShare = 1 / 4;
/**
 * Scales down the number of reruns between two search rounds when the search has enumerated cases. Such rounds then
 * alternate with single reruns, each of which needs a new cluster.
 */
const roundWeight = 1 / 3;

interface CampaignOptions extends CampaignSetup {
  /** The campaign's folder in `test-results`. */
  readonly name: string;
  readonly space: SearchSpace;
  /** The time at which the `stop` signal will end the campaign. */
  readonly endMs: number;
  readonly stop: AbortSignal;
  readonly screen: Screen;
}

/**
 * Runs a campaign on real processes, and returns its journal. Each worker runs one cluster after another, and some
 * workers also rerun and shrink the findings.
 */
export async function runCampaign({
  name,
  space,
  endMs,
  stop: asked,
  screen,
  ...stage
}: CampaignOptions): Promise<CampaignJournal> {
  const journal = new CampaignJournal(runFolderOf(name));
  if (journal.entries.some(({ simulated }) => simulated))
    throw new SetupError(`The search ${name} is a simulation. Add --simulated, or choose another --name.`);
  const targets = parseTargets(stage.target);
  const source = new ScheduleSource(space, journal.entries, stage.seed, targets.new.isReference);
  const clusters = parallelismOf(stage, targets).computing;
  const places = Math.ceil(clusters * examiningShare);
  const broken = new AbortController();
  const stop = AbortSignal.any([asked, broken.signal]);
  const running: string[] = [];
  const run = async (schedules: readonly Schedule[], what: string, limits: { parallel: number; cutOffMs?: number }) => {
    if (stop.aborted) return [];
    const status = () =>
      screen.status(
        `${countWithNoun(journal.entries.length, 'schedule')} run, ${journal.findings.length} found`,
        running,
      );
    const quiet: Screen = { say: () => undefined, status, end: () => undefined };
    running.push(what);
    const runs = await runSchedules(schedules, { ...stage, ...limits, campaign: name, stop, screen: quiet }).catch(
      (thrown: unknown) => {
        // A run that is stopped before its first scenario ends with an error.
        if (stop.aborted) return [];
        throw thrown;
      },
    );
    running.splice(running.indexOf(what), 1);
    return journal.labelled(runs);
  };
  const noteNew = (runs: readonly ScheduleRun[]) => {
    const found = journal.noteNew(runs);
    for (const { cause } of found) screen.say(`Found: ${cause!.text}`);
    return found;
  };
  const isRare = ({ cause, scenario }: ScheduleRun) => {
    const { verdict } = scenario;
    const missing = hasUnexplainedMissing(scenario);
    const alike = journal.entries.filter(
      (entry) => entry.verdict === verdict && entry.cause?.text === cause?.text && (entry.missing ?? false) === missing,
    );
    return verdict !== 'pass' && alike.length < maxEvidencePerCause;
  };
  const runRound = async () => {
    using taken = source.take();
    const runs = await run(taken.schedules, taken.text, { parallel: 1, cutOffMs: endMs - finishingMs });
    const kept = [...noteNew(runs), ...runs.filter(isRare)];
    deleteEvidenceExcept(runs, kept);
    // Record the runs after their findings, so that a campaign killed in between reruns these schedules.
    journal.add(runs, kept);
  };
  const search = async () => {
    while (!stop.aborted) await runRound();
  };
  const searchAndExamine = () =>
    interleaveRoundsAndFindings({
      journal,
      stop,
      inARound: places * space.given.length * (space.cases.length > 0 ? roundWeight : 1),
      runRound: async () => void (await Promise.all(Array.from({ length: places }, runRound))),
      async examine(finding, until, afterRuns) {
        let lastBatch = 0;
        const again = async (schedules: readonly Schedule[]) => {
          // Wait for any search round that is due here, after the previous batch's result has been recorded, because a
          // round can take minutes.
          await afterRuns(lastBatch);
          lastBatch = schedules.length;
          const runs = await run(schedules, `again “${finding.cause}”`, { parallel: places });
          for (const { schedule, scenario, cause, progress } of runs) {
            const { verdict } = scenario;
            const { startedMs, endedMs } = progress;
            journal.addRerun({
              of: finding.folder,
              schedule,
              verdict,
              cause,
              isSame: cause?.text === finding.cause,
              startedMs,
              endedMs,
            });
          }
          return runs;
        };
        await examineFinding(finding, {
          journal,
          stop: until,
          places,
          run: again,
          noteNew,
          write: writeBugReportDraft,
        });
      },
    });
  const workers = [searchAndExamine(), ...Array.from({ length: clusters - places }, search)];
  // If a worker throws, let the other workers stop their clusters before rethrowing the error.
  await Promise.all(workers.map((worker) => worker.catch((thrown: unknown) => broken.abort(thrown))));
  broken.signal.throwIfAborted();
  return journal;
}
