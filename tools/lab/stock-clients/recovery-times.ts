import type { SendAttempt, Delivery } from '../judge/history/ledger.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';

export interface FailoverLedger {
  readonly attempts: readonly SendAttempt[];
  readonly deliveries: readonly Delivery[];
  /** When the fault began, in ms since the epoch. */
  readonly lostAtMs: number;
  /** Returns true if a send was acknowledged without the involvement of the failed server. */
  readonly isRecovered: (attempt: SendAttempt) => boolean;
}

/**
 * Returns the times in ms from the fault to the first send that satisfies `isRecovered`, and to the first delivery of
 * such a message. Throws `Inconclusive` if the fault came after the last send, and `ConditionFailure` if no such
 * message was delivered.
 */
export function recoveryTimes({ attempts, deliveries, lostAtMs, isRecovered }: FailoverLedger) {
  const recovered = attempts.filter(({ answeredMs }) => answeredMs >= lostAtMs).filter(isRecovered);
  if (recovered.length === 0) throw new Inconclusive('Every message was sent before the fault.');
  const keys = new Set(recovered.map(({ key }) => key));
  const delivered = deliveries.filter(({ key, readMs }) => keys.has(key) && readMs >= lostAtMs);
  if (delivered.length === 0)
    throw new ConditionFailure('No message that was accepted after the fault was delivered.', { isLate: true });
  const first = (times: readonly number[]) => Math.min(...times) - lostAtMs;
  return {
    sendMs: first(recovered.map(({ answeredMs }) => answeredMs)),
    deliveryMs: first(delivered.map(({ readMs }) => readMs)),
  };
}
