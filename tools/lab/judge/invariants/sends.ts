import type { SendAttempt, OutcomeKind } from '../history/ledger.ts';

/** The number of consecutive sends with the same outcome that establishes it as the current outcome. */
export const conclusiveStreak = 20;
/** A send made within this time after a fault may still get the response it would have got before. */
const graceMs = 200;

export function sentSince(attempts: readonly SendAttempt[], faultMs: number): SendAttempt[] {
  return attempts.filter(({ sentMs }) => sentMs > faultMs + graceMs);
}

/** Whether a full streak of sends has this outcome. Pass the last `conclusiveStreak` rows of a ledger. */
export function allEndWith(rows: readonly SendAttempt[], outcome: OutcomeKind): boolean {
  return rows.length === conclusiveStreak && rows.every((row) => row.outcome === outcome);
}
