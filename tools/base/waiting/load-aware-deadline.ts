import { ConditionFailure, type FailureOptions, Inconclusive } from '../errors.ts';
import { type Starved, starvationMonitor } from './starvation.ts';
import { secondsText } from '../text/units.ts';

export interface MachineLoad {
  stretch(): number;
  since(fromMs: number): Starved | null;
}

/** A wait never takes longer than this multiple of its deadline. */
const stretchMax = 6;
/** A timeout is inconclusive if machine load extended the wait by this factor or more. */
export const severeSlowdownFactor = 3;
const reportedStretch = 1.1;

/**
 * A deadline that is extended in proportion to machine load. Every wait of the lab uses it.
 *
 * - While everything takes twice as long, two seconds count as one. A condition that misses the
 *   extended deadline is a failure, so a broken target is still detected under moderate load.
 * - If the wait took three times the deadline or more, it is inconclusive. Servers then keep missing
 *   heartbeats and elections for lack of CPU time, and a longer wait would not help.
 */
export class LoadAwareDeadline {
  readonly #machine: MachineLoad;
  readonly #fromMs = Date.now();
  readonly #startMs = performance.now();
  #lastMs = this.#startMs;
  #usedMs = 0;
  #deadlineMs: number;

  constructor(deadlineMs: number, machine: MachineLoad = starvationMonitor) {
    this.#deadlineMs = deadlineMs;
    this.#machine = machine;
  }

  /** The wall-clock time left at the current load. It is 0 or less once the deadline has passed. */
  leftMs(): number {
    const nowMs = performance.now();
    const stretch = this.#machine.stretch();
    this.#usedMs += (nowMs - this.#lastMs) / stretch;
    this.#lastMs = nowMs;
    const boundMs = this.#startMs + stretchMax * this.#deadlineMs - nowMs;
    return Math.min(boundMs, (this.#deadlineMs - this.#usedMs) * stretch);
  }

  extendTo(deadlineMs: number): void {
    this.#deadlineMs = deadlineMs;
  }

  failure(text: string, details: FailureOptions = {}): ConditionFailure | Inconclusive {
    const Failure = this.#stretched < severeSlowdownFactor ? ConditionFailure : Inconclusive;
    return new Failure(text, { ...details, busy: this.busy });
  }

  get waitedMs(): number {
    return Math.round(performance.now() - this.#startMs);
  }

  /** A description of the machine load during this wait, or undefined if the load was too low to mention. */
  get busy(): string | undefined {
    if (this.#stretched < reportedStretch) return undefined;
    return this.#machine.since(this.#fromMs)?.text ?? 'the machine was busy';
  }

  /**
   * A clause to follow the deadline in a message: `, stretched to 55 s because the machine was busy: …`. Empty on an
   * idle machine.
   */
  get stretchText(): string {
    const { busy } = this;
    return busy === undefined ? '' : `, stretched to ${waitedText(this.waitedMs)} because ${busy}`;
  }

  /**
   * A clause to append when something happened before the deadline: `, while the machine was busy: …`. Empty on an idle
   * machine.
   */
  get whileText(): string {
    const { busy } = this;
    return busy === undefined ? '' : `, while ${busy}`;
  }

  get #stretched(): number {
    this.leftMs();
    return this.#usedMs === 0 ? 1 : (this.#lastMs - this.#startMs) / this.#usedMs;
  }
}

export function waitedText(ms: number): string {
  return secondsText(ms, ms < 10_000 ? 1 : 0);
}
