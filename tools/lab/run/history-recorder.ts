import { type Deadline, until } from '../../base/waiting/until.ts';
import { Inconclusive, ConditionFailure } from '../../base/errors.ts';
import type { Judgement } from '../judge/account.ts';
import { isSafetyViolation, type Check } from '../judge/checks.ts';
import type { Violation } from '../judge/history/ledger.ts';
import type { Wait } from '../judge/history/reading.ts';
import { type Reading, Judge } from '../judge/judge.ts';
import { HistoryWriter } from './history-file.ts';
import { assertNoViolations } from './violations.ts';
import { type Probe, probeOf } from '../judge/probes.ts';
import { Listeners } from '../../base/listeners.ts';

type Without<Union, Key extends string> = Union extends unknown ? Omit<Union, Key> : never;
type Untimed = Without<Reading, 'atMs'>;
type Polled = Without<Reading, 'atMs' | 'wait'>;

/** The last reading of a wait for messages. */
export interface LastReading<One> {
  readonly reading: One & { readonly wait: Wait };
  /** The error that ended the wait, unless every message was decided in time. */
  readonly failure?: unknown;
  /** The same, if the machine was overloaded. */
  readonly overload?: Inconclusive;
}

/** If reads have failed for this long, the last successful one cannot show that a message is missing now. */
const staleMs = 5_000;

/** Writes the history of a running scenario or rehearsal, and has each reading judged as it is added. */
export class HistoryRecorder {
  /** Are told the judgement of each recorded reading. */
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

  record(untimed: Untimed): Judgement {
    const reading = { atMs: Date.now(), ...untimed };
    this.#writer.append(reading);
    const judgement = this.#judge.next(reading);
    this.onJudgement.notify(judgement);
    return judgement;
  }

  /** Records a probe that has run, and throws if it saw anything unexpected. */
  assertProbe(probe: Probe['probe'], unexpected: readonly object[]): void {
    assertNoViolations(this.record(probeOf(probe, true, unexpected)).violations, this.#folder);
  }

  /** Makes the result inconclusive unless each of these checks gets evidence. */
  require(...checks: Check[]): void {
    this.record({ type: 'required', checks });
  }

  /** The required checks that have had no evidence so far. */
  get unproved(): Check[] {
    return this.#judge.unproved;
  }

  /** Judges a reading without recording it. */
  preview(polled: Polled): Judgement {
    return this.#judge.preview({ atMs: Date.now(), wait: 'full', ...polled } as Reading);
  }

  /**
   * Reads until the judge awaits no message, or until the deadline. Records nothing, and throws if no read succeeded.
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
   * Polls, and records the last reading. Throws the error of the wait if no violation explains it, or if overload may
   * have caused them all.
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
