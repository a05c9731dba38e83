import { ConditionFailure, Inconclusive } from '../errors.ts';
import { starvationMonitor } from './starvation.ts';
import { tooEarlyFailure } from './too-early.ts';

export interface MeasuredDuration {
  /** A clause that states the measured value, such as `broker-a-1 left the SyncStateSet after 900 ms`. */
  readonly text: string;
  readonly ms: number;
  /**
   * When the measurement began. An overloaded machine may have delayed the lab since then. If that delay could
   * explain why the duration is out of bounds, the result is inconclusive.
   */
  readonly sinceMs: number;
}

/**
 * Asserts that a measured duration is between `leastMs` and `mostMs`. Unlike a deadline, the upper bound is not
 * extended on a busy machine.
 */
export function assertDuration({ text, ms, sinceMs }: MeasuredDuration, leastMs: number, mostMs: number): void {
  if (ms < leastMs) throw tooEarlyFailure(`${text}, but the minimum is ${leastMs} ms`, leastMs - ms, sinceMs);
  if (ms <= mostMs) return;
  const late = `${text}, but the maximum is ${mostMs} ms`;
  const starved = starvationMonitor.since(sinceMs);
  if (starved === null || starved.delayMs < ms - mostMs) throw new ConditionFailure(`${late}.`, { isLate: true });
  throw new Inconclusive(`${late}, while ${starved.text}.`, { busy: starved.text });
}
