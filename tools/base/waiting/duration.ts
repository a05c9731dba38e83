import { ConditionFailure, Inconclusive } from '../errors.ts';
import { starvation } from './starvation.ts';
import { tooEarlyFailure } from './too-early.ts';

export interface MeasuredDuration {
  /** A clause that has the measured value: `broker-a-1 left the SyncStateSet after 900 ms`. */
  readonly text: string;
  readonly ms: number;
  /**
   * When the measurement began. The machine's load since then can explain a missed bound, up to the delay that it
   * caused.
   */
  readonly sinceMs: number;
}

/** Asserts both bounds of a duration. Unlike a deadline, the upper one is not extended on a busy machine. */
export function assertDuration({ text, ms, sinceMs }: MeasuredDuration, leastMs: number, mostMs: number): void {
  if (ms < leastMs) throw tooEarlyFailure(`${text}, but the minimum is ${leastMs} ms`, leastMs - ms, sinceMs);
  if (ms <= mostMs) return;
  const late = `${text}, but the maximum is ${mostMs} ms`;
  const starved = starvation.since(sinceMs);
  if (starved === null || starved.delayMs < ms - mostMs) throw new ConditionFailure(`${late}.`, { isLate: true });
  throw new Inconclusive(`${late}, while ${starved.text}.`, { busy: starved.text });
}
