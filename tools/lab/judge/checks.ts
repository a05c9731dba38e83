import type { FailureDetails, ViolatedInvariant } from '../../base/failure.ts';
import { invariants } from './invariant-table.ts';

export type CheckName = keyof typeof invariants;

/**
 * The kinds of loss. `queue`: stored messages are missing from their queue. `delivery`: consumers skipped stored
 * messages. `unconfirmed`: a user's program treated unacknowledged messages as acknowledged.
 */
export const lossKinds = [
  'message',
  'timer',
  'scheduled',
  'transaction',
  'pop',
  'retry',
  'queue',
  'delivery',
  'unconfirmed',
] as const;
export type LossKind = (typeof lossKinds)[number];

/** Checks that are violated when acknowledged messages are missing, whether or not that is certain yet. */
const lossChecks: ReadonlyMap<string, LossKind> = new Map<CheckName, LossKind>([
  ['no-acknowledged-loss', 'message'],
  ['stored-queues', 'queue'],
  ['committed-delivered', 'transaction'],
  ['timer-delivered', 'timer'],
  ['pop-delivered', 'pop'],
  ['retry-delivered', 'retry'],
  ['no-skip', 'delivery'],
  ['program-unconfirmed', 'unconfirmed'],
]);

type Identified = Partial<Pick<ViolatedInvariant, 'check' | 'id'>>;

/** Returns the kind of message loss that a violation reports, or undefined if it is not a loss. */
export function lossKindOf({ check = '', id }: Identified): LossKind | undefined {
  return check === 'waiting' && id === 'undelivered' ? 'scheduled' : lossChecks.get(check);
}

export function isLoss(violation: Identified): boolean {
  return lossKindOf(violation) !== undefined;
}

/**
 * Whether a violation shows that a replica's log or queues diverged from the master's. A replica that was only behind
 * does not count, because it might have caught up.
 */
export function isDivergence({ check, id }: Identified): boolean {
  return (check === 'replica-log' || check === 'replica-queues') && id !== 'behind';
}

/** Whether the master lacks a message that was acknowledged or delivered. */
export function isMissingMessage(violation: Identified): boolean {
  return isLoss(violation) || violation.check === 'given-out-stays';
}

/**
 * Whether a violation is a safety violation, which timing cannot explain. A check that is not in `invariants`, such
 * as that of a user's own step, counts as a safety check.
 */
export function isSafetyViolation({ check, dependsOnTiming, isOvertaken }: ViolatedInvariant): boolean {
  return (invariants[check as CheckName]?.[0] !== 'liveness' || isOvertaken === true) && dependsOnTiming !== true;
}

export function violationsInFailure(failure: FailureDetails): ViolatedInvariant[] {
  return [...(failure.violations ?? []), ...(failure.consequence?.violations ?? [])];
}

export function isSafetyFailure(failure: FailureDetails): boolean {
  return violationsInFailure(failure).some(isSafetyViolation);
}

/**
 * Whether a failure means that a server reported a wrong value or did something too early. Load cannot cause such a
 * failure, because it can only make a server late.
 */
export function isWrongValue({ kind, isLate, failover }: FailureDetails): boolean {
  return (kind === 'assertion' || kind === 'lapse') && isLate !== true && failover === undefined;
}

/**
 * Whether a violation is a safety violation or a message loss. Such a violation is reported even after an earlier
 * failure, whereas any other may be just a consequence of that failure.
 */
export function isSafetyViolationOrLoss(violation: ViolatedInvariant): boolean {
  return isSafetyViolation(violation) || isLoss(violation);
}

/**
 * Returns `checks` if `hasEvidence` is true, and otherwise an empty list. Used to build the list of checks that had
 * data to examine.
 */
export function checksIfEvidence(hasEvidence: boolean, ...checks: CheckName[]): CheckName[] {
  return hasEvidence ? checks : [];
}
