import type { SendAttempt, OutcomeKind } from '../history/ledger.ts';

/** How many consecutive sends must have the same outcome before it counts as the cluster's current behaviour. */
export const conclusiveStreak = 20;
/** A send made within this time after a fault may still get the response it would have got before. */
const graceMs = 200;

export function sentAfterFault(attempts: readonly SendAttempt[], faultMs: number): SendAttempt[] {
  return attempts.filter(({ sentMs }) => sentMs > faultMs + graceMs);
}

/**
 * Whether there are exactly `conclusiveStreak` rows and all have this outcome. Pass the last `conclusiveStreak` rows of
 * a ledger.
 */
export function isOutcomeStreak(rows: readonly SendAttempt[], outcome: OutcomeKind): boolean {
  return rows.length === conclusiveStreak && rows.every((row) => row.outcome === outcome);
}
