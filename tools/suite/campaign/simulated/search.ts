import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { countWithNoun } from '../../../base/text/units.ts';
import { isDivergence, isLoss } from '../../../lab/judge/checks.ts';
import type { Screen } from '../../conformance/output/screen.ts';
import type { CampaignFinding, CampaignJournal, JournalEntry, SimulatedOrigin } from '../journal.ts';
import { type ReproductionCommands, writeEvidence } from './evidence.ts';
import { type JudgedRun, SimulationRunner, type SimulatedSetup } from './runner.ts';
import { shouldShrink, shrinkFinding } from './shrink-finding.ts';
import { injectedFaultKinds, scheduleUpToFailure } from './simulate.ts';
import type { SimulatedSchedule } from './vocabulary.ts';
import { longestWriteOutages } from './write-stops.ts';
import { compareSchedule } from '../gate/compare-schedule.ts';
import { differenceLines } from '../gate/finding.ts';
import { lossFolder } from '../gate/lone-losses.ts';

interface SearchOptions extends SimulatedSetup {
  readonly journal: CampaignJournal;
  readonly schedules: Iterator<SimulatedSchedule, never>;
  /** A digest of everything that determines a seed's result. */
  readonly identity: string;
  /** The build to compare with. If it is given, only the comparison with this baseline can produce a finding. */
  readonly baseline?: SimulatedSetup & {
    /** The maximum probability of a false alarm. */
    readonly level: number;
    /** Receives the lines about runs in which only the build lost messages. */
    readonly onLosses: (lines: readonly string[]) => void;
  };
  readonly origin: SimulatedOrigin;
  readonly workers: number;
  readonly commands: ReproductionCommands;
  readonly screen: Screen;
}

type ComparedRun = JudgedRun &
  Pick<CampaignFinding, 'comparison'> &
  Pick<NonNullable<JournalEntry['simulated']>, 'isInherited' | 'loneLosses'>;

/**
 * To test determinism, one schedule in this many is replayed after the schedule that follows it, starting with each
 * JVM's first schedule.
 */
const replayedEvery = 40;
/** The first worker starts to shrink a finding only if shrinking has taken less than this share of its time so far. */
const shrinkingShare = 2 / 3;

/** Runs schedules until `stop`, and records them in the journal. */
export async function searchInSimulation(options: SearchOptions): Promise<void> {
  const broken = new AbortController();
  const stop = AbortSignal.any([options.stop, broken.signal]);
  const search = new Search({ ...options, stop });
  const work = (_: unknown, i: number) =>
    search
      .work(i === 0 && options.baseline === undefined && shouldShrink(options.origin))
      .catch(
        (thrown: unknown) =>
          (stop.aborted && [stop.reason, options.interrupted?.reason].includes(thrown)) || broken.abort(thrown),
      );
  await Promise.all(Array.from({ length: options.workers }, work));
  broken.signal.throwIfAborted();
}

class Search {
  readonly #options: SearchOptions;
  readonly #seedsDone: Set<number | undefined>;
  #comparisons: number;

  constructor(options: SearchOptions) {
    this.#options = options;
    this.#comparisons = options.journal.entries.length;
    this.#seedsDone = new Set(options.journal.entries.map(({ schedule }) => schedule.seed));
  }

  async work(shrinks: boolean): Promise<never> {
    const { journal, commands, baseline, stop } = this.#options;
    // With a baseline, use the baseline's `stop` signal: the time limit must not interrupt a comparison, which has
    // already seen a symptom.
    await using runner = new SimulationRunner({ ...this.#options, stop: baseline?.stop ?? stop });
    await using ofBaseline = baseline && new SimulationRunner(baseline);
    const beganMs = Date.now();
    let shrinkingMs = 0;
    let previous: JudgedRun | undefined;
    for (let count = 0; ; count++) {
      stop.throwIfAborted();
      const latest = await this.#runNext(runner, ofBaseline);
      if (count % replayedEvery === 1) await this.#replay(runner, previous!);
      previous = latest;
      const finding = journal.next;
      const nowMs = Date.now();
      if (!shrinks || finding === undefined || shrinkingMs > shrinkingShare * (nowMs - beganMs)) continue;
      await shrinkFinding(finding, { journal, runner, commands });
      shrinkingMs += Date.now() - nowMs;
    }
  }

  async #runNext(runner: SimulationRunner, ofBaseline?: SimulationRunner): Promise<JudgedRun> {
    const { journal, schedules, identity, origin, screen } = this.#options;
    let schedule = schedules.next().value;
    while (this.#seedsDone.has(schedule.seed)) schedule = schedules.next().value;
    const startedMs = Date.now();
    const simulated = await runner.run(schedule);
    const judged: ComparedRun =
      ofBaseline === undefined ? simulated : await this.#compared(simulated, runner, ofBaseline);
    const { run, isInherited, loneLosses, comparison: _lines, trace: _trace, ...verdict } = judged;
    const { violations = [], played = [], sends = [], digest, unchecked, allowed, allowedAfter } = run ?? {};
    const injected = injectedFaultKinds(played);
    const finding = verdict.verdict === 'fail' && !isInherited ? this.#findingFor(judged) : undefined;
    journal.append({
      // Do not store the actions. They can be regenerated from the seed, and a long search would fill the memory with
      // them.
      schedule: { ...schedule, actions: [] },
      ...verdict,
      ...(finding && { cause: { ...verdict.cause!, text: finding.cause } }),
      simulated: {
        build: identity,
        digest,
        unchecked,
        origin,
        stops: longestWriteOutages(schedule.actions, played, sends),
        ...(isInherited && { isInherited }),
        loneLosses,
      },
      masters: [],
      cases: [],
      faults: injected.flat().length,
      injected,
      failed: violations.map(({ check }) => check),
      diverged: violations.some(isDivergence),
      allowed,
      allowedAfter,
      loss: violations.some(isLoss) ? 'yes' : verdict.verdict === 'pass' ? 'no' : 'unknown',
      startedMs,
      endedMs: Date.now(),
    });
    screen.status(
      `${countWithNoun(journal.entries.length, 'cluster')} simulated, ${journal.findings.length} found`,
      [],
    );
    return judged;
  }

  async #compared(judged: JudgedRun, build: SimulationRunner, baseline: SimulationRunner): Promise<ComparedRun> {
    const { run, verdict, cause } = judged;
    // Skip the comparison if there is no verdict, or if the failure resembles an issue that the build should no longer
    // have. Such a failure counts as new even though the baseline has it too.
    if (run === undefined || verdict === 'inconclusive' || cause?.key?.fields?.like !== undefined) return judged;
    // Give the nth comparison the share 1/(n(n+1)) of the false alarm probability. The shares 1/2, 1/6, 1/12 and so on
    // add up to at most 1, however long the search runs.
    const number = ++this.#comparisons;
    const level = this.#options.baseline!.level / number / (number + 1);
    const { commands, interrupted, journal } = this.#options;
    const folder = path.join(journal.folder, lossFolder);
    const comparison = await compareSchedule(judged, { build, baseline }, commands, { level, folder }).catch(
      (thrown: unknown) => {
        // An interruption must not discard a failure that has already been seen.
        if (interrupted?.aborted && verdict === 'fail')
          return { worse: [], undecided: [], losses: [], loneLosses: undefined, untested: 'It was interrupted.' };
        throw thrown;
      },
    );
    this.#options.baseline!.onLosses(comparison.losses);
    const [worst] = comparison.worse;
    const [open] = comparison.undecided;
    if (worst === undefined)
      return {
        ...judged,
        loneLosses: comparison.loneLosses,
        ...(verdict === 'fail' && { isInherited: true }),
        ...(comparison.untested && { error: `The baseline has no result. ${comparison.untested}` }),
        ...(open && { error: `Possibly worse than the baseline: ${differenceLines(open)[0]}` }),
      };
    const key = { kind: 'violation', check: worst.symptom } as const;
    return {
      // Run the schedule again, because the comparison has overwritten the files of its first run.
      ...(await build.run(run.schedule)),
      verdict: 'fail',
      cause: { text: `worse than the baseline: ${worst.symptom}`, isKnown: false, key },
      comparison: differenceLines(worst),
    };
  }

  /** Records a finding with its evidence, unless the journal has one with the same key. */
  #findingFor({ cause, run, comparison }: ComparedRun): CampaignFinding {
    const { journal, screen, commands } = this.#options;
    const known = journal.findings.find(({ key }) => isDeepStrictEqual(key, cause!.key));
    if (known !== undefined) return known;
    const folder = `violation-${journal.findings.length + 1}`;
    const schedule = scheduleUpToFailure(run!);
    const finding = {
      cause: `${cause!.text}, at seed ${schedule.seed}`,
      key: cause!.key,
      check: cause!.check ?? null,
      schedule,
      shown: 0,
      plays: 0,
      isExamined: false,
      ...(comparison && { comparison }),
      evidence: folder,
      folder,
    };
    writeEvidence(path.join(journal.folder, folder), run!, commands);
    journal.note(finding);
    screen.say(`Seen in simulation: ${finding.cause}`);
    return finding;
  }

  async #replay(runner: SimulationRunner, { run: first }: JudgedRun): Promise<void> {
    if (first === undefined) return;
    const startedMs = Date.now();
    const { run, verdict, cause } = await runner.run(first.schedule);
    this.#options.journal.addRerun({
      of: 'replay',
      schedule: first.schedule,
      verdict,
      cause,
      isSame: run?.digest === first.digest,
      startedMs,
      endedMs: Date.now(),
    });
  }
}
