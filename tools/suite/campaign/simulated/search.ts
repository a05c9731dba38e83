import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { counted } from '../../../base/text/units.ts';
import { isDivergence, isLoss } from '../../../lab/judge/checks.ts';
import type { Screen } from '../../conformance/screen.ts';
import type { CampaignFinding, CampaignJournal, SimulatedOrigin } from '../journal.ts';
import type { SimulatorBuild } from '../../../lab/host/simulated/build.ts';
import { failsOnBaseline } from './baseline.ts';
import { type Commands, writeEvidence } from './evidence.ts';
import { type JudgedRun, Runner, type SimulatedSetup } from './runner.ts';
import { shouldShrink, shrinkFinding } from './shrink-finding.ts';
import { injectedIn, playedPart } from './simulate.ts';
import type { SimulatedSchedule } from './vocabulary.ts';
import { writeStopsOf } from './write-stops.ts';

interface SearchOptions extends SimulatedSetup {
  readonly journal: CampaignJournal;
  readonly schedules: Iterator<SimulatedSchedule, never>;
  /** A digest of all that decides a seed's result. */
  readonly identity: string;
  /** With it, a failure is a finding only if this build does not have it too. */
  readonly baseline?: SimulatorBuild;
  readonly origin: SimulatedOrigin;
  readonly workers: number;
  readonly commands: Commands;
  readonly screen: Screen;
}

/** One schedule in this many runs again after the next, starting with the first of each JVM. */
const replayedEvery = 40;
/** The first worker begins to shrink a finding only while it has spent less than this share of its time on that. */
const shrinkingShare = 2 / 3;

/** Runs schedules until `stop`, and records them in the journal. */
export async function searchInSimulation(options: SearchOptions): Promise<void> {
  const broken = new AbortController();
  const stop = AbortSignal.any([options.stop, broken.signal]);
  const search = new Search({ ...options, stop });
  const work = (_: unknown, i: number) =>
    search
      .work(i === 0 && shouldShrink(options.origin))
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

  constructor(options: SearchOptions) {
    this.#options = options;
    this.#seedsDone = new Set(options.journal.entries.map(({ schedule }) => schedule.seed));
  }

  async work(shrinks: boolean): Promise<never> {
    const { journal, commands } = this.#options;
    await using runner = new Runner(this.#options);
    const beganMs = Date.now();
    let shrinkingMs = 0;
    let previous: JudgedRun | undefined;
    for (let count = 0; ; count++) {
      const latest = await this.#runNext(runner);
      if (count % replayedEvery === 1) await this.#replay(runner, previous!);
      previous = latest;
      const [finding, nowMs] = [journal.next, Date.now()];
      if (!shrinks || finding === undefined || shrinkingMs > shrinkingShare * (nowMs - beganMs)) continue;
      await shrinkFinding(finding, { journal, runner, commands });
      shrinkingMs += Date.now() - nowMs;
    }
  }

  async #runNext(runner: Runner): Promise<JudgedRun> {
    const { journal, schedules, identity, origin, screen } = this.#options;
    let schedule = schedules.next().value;
    while (this.#seedsDone.has(schedule.seed)) schedule = schedules.next().value;
    const startedMs = Date.now();
    const judged = await runner.run(schedule);
    const { run, ...verdict } = judged;
    const { violations = [], played = [], sends = [], digest, unchecked, allowed, allowedAfter } = run ?? {};
    const injected = injectedIn(played);
    const isInherited = verdict.verdict === 'fail' && (await this.#isInherited(judged));
    const finding = verdict.verdict === 'fail' && !isInherited ? this.#findingFor(judged) : undefined;
    journal.append({
      // The seed gives the actions again, and a long search would fill the memory with them.
      schedule: { ...schedule, actions: [] },
      ...verdict,
      ...(finding && { cause: { ...verdict.cause!, text: finding.cause } }),
      simulated: {
        build: identity,
        digest,
        unchecked,
        origin,
        stops: writeStopsOf(schedule.actions, played, sends),
        ...(isInherited && { isInherited }),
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
    screen.status(`${counted(journal.entries.length, 'cluster')} simulated, ${journal.findings.length} found`, []);
    return judged;
  }

  async #isInherited(judged: JudgedRun): Promise<boolean> {
    const { baseline: build, journal, interrupted, stop } = this.#options;
    if (build === undefined) return false;
    // Neither the time limit nor a signal may discard a failure that has been seen.
    await using runner = new Runner({ ...this.#options, build, stop: interrupted ?? stop });
    return await failsOnBaseline(judged, runner, journal).catch((thrown: unknown) => {
      if (interrupted?.aborted) return false;
      throw thrown;
    });
  }

  /** Records a finding with its evidence, unless the journal has one with the same key. */
  #findingFor({ cause, run }: JudgedRun): CampaignFinding {
    const { journal, screen, commands } = this.#options;
    const known = journal.findings.find(({ key }) => isDeepStrictEqual(key, cause!.key));
    if (known !== undefined) return known;
    const folder = `violation-${journal.findings.length + 1}`;
    const schedule = playedPart(run!);
    const finding = {
      cause: `${cause!.text}, at seed ${schedule.seed}`,
      key: cause!.key,
      check: cause!.check!,
      schedule,
      shown: 0,
      plays: 0,
      isExamined: false,
      evidence: folder,
      folder,
    };
    writeEvidence(path.join(journal.folder, folder), run!, commands);
    journal.note(finding);
    screen.say(`Seen in simulation: ${finding.cause}`);
    return finding;
  }

  async #replay(runner: Runner, { run: first }: JudgedRun): Promise<void> {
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
