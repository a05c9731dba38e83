import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { keysOf, type PresenceEvidence } from '../../judge/presence.ts';
import { checkPresence } from '../../run/history-file.ts';

/**
 * Checks messages that must have arrived when a wait ends, and returns their loss. If none is missing or nothing could be read, an error of the wait is thrown.
 * @param lastRead the keys that the last poll found; null if no poll succeeded
 */
export async function checkArrival(
  folder: string,
  expected: readonly Pick<PresenceEvidence, 'kind' | 'sent' | 'group'>[],
  wait: Promise<unknown>,
  lastRead: () => Iterable<string> | null,
): Promise<readonly Violation[]> {
  const failure = await wait.then(
    () => undefined,
    (thrown: unknown) => thrown,
  );
  const read = lastRead();
  const hadTime = failure === undefined || failure instanceof ConditionFailure;
  if (!hadTime && !(failure instanceof Inconclusive)) throw failure;
  const violations = expected.flatMap((one) =>
    checkPresence(folder, { ...one, found: read && new Set(read), late: keysOf(hadTime ? [] : one.sent) }),
  );
  if (failure instanceof Inconclusive) assertNoViolations(violations, folder, failure);
  if (violations.length === 0 && failure !== undefined) throw failure;
  return violations;
}
