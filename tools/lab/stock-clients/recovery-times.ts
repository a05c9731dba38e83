import type { SendAttempt, Delivery } from '../judge/history/ledger.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';

export interface FailoverLedger {
  readonly attempts: readonly SendAttempt[];
  readonly deliveries: readonly Delivery[];
  /** When the fault began, in ms since the epoch. */
  readonly lostAtMs: number;
  readonly isStoredElsewhere: (attempt: SendAttempt) => boolean;
}

/**
 * The times in ms from the fault to the first send that another broker acknowledged, and to the first delivery of such
 * a message. Throws `Inconclusive` if the fault came after the last send, and `ConditionFailure` if no such message was
 * delivered.
 */
export function recoveryTimes({ attempts, deliveries, lostAtMs, isStoredElsewhere }: FailoverLedger) {
  const elsewhere = attempts.filter(({ answeredMs }) => answeredMs >= lostAtMs).filter(isStoredElsewhere);
  if (elsewhere.length === 0) throw new Inconclusive('Every message was sent before the master was lost.');
  const keys = new Set(elsewhere.map(({ key }) => key));
  const delivered = deliveries.filter(({ key, readMs }) => keys.has(key) && readMs >= lostAtMs);
  if (delivered.length === 0) throw new ConditionFailure('No message that the new master accepted was delivered.');
  const first = (times: readonly number[]) => Math.min(...times) - lostAtMs;
  return {
    sendMs: first(elsewhere.map(({ answeredMs }) => answeredMs)),
    deliveryMs: first(delivered.map(({ readMs }) => readMs)),
  };
}
