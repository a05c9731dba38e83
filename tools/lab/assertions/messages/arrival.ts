import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import type { Violation } from '../../check/ledger.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { checkPresence, type PresenceEvidence } from '../../verdict/presence.ts';

/**
 * Checks messages that must have arrived when a wait ends, and returns their loss. If none is missing or nothing could be read, an error of the wait is thrown.
 * @param lastRead the keys that the last poll found; null if no poll succeeded
 */
export async function checkArrival(
  folder: string,
  kind: PresenceEvidence['kind'],
  keys: readonly string[],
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
  const violations = checkPresence(folder, {
    kind,
    sent: keys.map((key) => ({ key })),
    found: read && new Set(read),
    late: new Set(hadTime ? [] : keys),
  });
  if (failure instanceof Inconclusive) assertNoViolations(violations, folder, failure);
  if (violations.length === 0 && failure !== undefined) throw failure;
  return violations;
}
