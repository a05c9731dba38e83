import { type Deadline, until } from '../../base/waiting/until.ts';
import { Inconclusive, ConditionFailure } from '../../base/errors.ts';
import type { Judgement } from '../judge/account.ts';
import { isSafetyViolation, type CheckName } from '../judge/checks.ts';
import type { Violation } from '../judge/history/ledger.ts';
import type { WaitOutcome } from '../judge/history/reading.ts';
import { type HistoryReading, Judge } from '../judge/judge.ts';
import { HistoryWriter } from './history-file.ts';
import { assertNoViolations } from './violations.ts';
import { type SafetyProbeResult, createProbeResult } from '../judge/probes.ts';
import { Listeners } from '../../base/listeners.ts';
import type { CheckRule } from '../judge/check-rule.ts';

type Without<Union, Key extends string> = Union extends unknown ? Omit<Union, Key> : never;
export type UntimedReading = Without<HistoryReading, 'atMs'>;
type Polled = Without<HistoryReading, 'atMs' | 'wait'>;

/** The last reading of a wait for messages. */
export interface LastReading<One> {
  readonly reading: One & { readonly wait: WaitOutcome };
  /** The error that ended the wait, unless every message was decided in time. */
  readonly failure?: unknown;
  /** The error that ended the wait, if the machine was overloaded. */
  readonly overload?: Inconclusive;
}

/**
 * If reads have been failing for this long, the last successful read is too old to show that a message is missing now.
 */
const staleMs = 5_000;

/** Writes the history of a running scenario or rehearsal, and has each reading judged as it is added. */
export class HistoryRecorder {
  /** Listeners that are called with the judgement of each recorded reading. */
  readonly onJudgement = new Listeners<[Judgement]>();
  readonly #judge = new Judge();
  readonly #writer: HistoryWriter;
  readonly #folder: string;

  constructor(evidenceFolder: string) {
    this.#folder = evidenceFolder;
    this.#writer = new HistoryWriter(evidenceFolder);
  }

  get reported(): ReadonlySet<string> {
    return this.#judge.reported;
  }

  learn(rule: CheckRule): void {
    this.#judge.learn(rule);
  }

  record(untimed: UntimedReading): Judgement {
    const reading = { atMs: Date.now(), ...untimed };
    this.#writer.append(reading);
    const judgement = this.#judge.next(reading);
    this.onJudgement.notify(judgement);
    return judgement;
  }

  /**
   * Records the result of a probe (a check that makes its own requests), and throws if it found anything unexpected.
   */
  assertProbe(probe: SafetyProbeResult['probe'], unexpected: readonly object[]): void {
    assertNoViolations(this.record(createProbeResult(probe, true, unexpected)).violations, this.#folder);
  }

  /** Declares checks as required. The result is inconclusive unless each of them gets data to examine. */
  require(...checks: CheckName[]): void {
    this.record({ type: 'required', checks });
  }

  /** The required checks that have had no data to examine so far. */
  get unproved(): CheckName[] {
    return this.#judge.unproved;
  }

  /** Judges a reading without recording it. */
  preview(polled: Polled): Judgement {
    return this.#judge.preview({ atMs: Date.now(), wait: 'full', ...polled } as HistoryReading);
  }

  /**
   * Calls `read` repeatedly until no message is still expected, or until the deadline, and returns the last reading.
   * Records nothing, and throws if no read succeeded.
   */
  async poll<One extends Polled>(
    condition: string,
    read: () => Promise<One>,
    deadline: Deadline,
  ): Promise<LastReading<One>> {
    let last: { readonly reading: One; readonly atMs: number } | undefined;
    let failedMs = 0;
    const awaited = async () => {
      const reading = await read().catch((thrown: unknown) => {
        failedMs = Date.now();
        throw thrown;
      });
      last = { reading, atMs: Date.now() };
      return this.preview(reading).awaited ?? [];
    };
    try {
      await until(condition, awaited, ({ length }) => length === 0, { pollMs: 250, ...deadline });
      return { reading: { ...last!.reading, wait: 'full' } };
    } catch (failure) {
      const overload = failure instanceof Inconclusive ? failure : undefined;
      if (last === undefined || !(overload || failure instanceof ConditionFailure)) throw failure;
      const wait = failedMs > last.atMs + staleMs ? 'none' : overload ? 'overloaded' : 'full';
      return { reading: { ...last.reading, wait }, failure, overload };
    }
  }

  /**
   * Polls like `poll`, records the last reading, and returns its violations. Throws if the wait failed and no violation
   * explains that, or if overload may have caused all the violations.
   */
  async awaitMessages(
    condition: string,
    read: () => Promise<Polled>,
    deadline: Deadline,
  ): Promise<readonly Violation[]> {
    const { reading, failure, overload } = await this.poll(condition, read, deadline);
    const { violations } = this.record(reading);
    if (failure !== undefined && violations.length === 0) throw failure;
    if (overload !== undefined && !violations.some(isSafetyViolation))
      assertNoViolations(violations, this.#folder, overload);
    return violations;
  }
}
