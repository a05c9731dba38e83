import type { FailureDetails, ViolatedInvariant } from '../../base/failure.ts';

/**
 * The class of every check.
 *
 * - `safety`: the settings forbid a violation under any timing. One observation fails the scenario, whatever the load
 * or a retry shows.
 * - `liveness`: something must happen by a deadline, or holds only while servers meet their timeouts. Overload can
 * cause a violation.
 *
 * Waits and assertions outside this table are liveness checks.
 */
export const checkClasses = {
  'no-acknowledged-loss': 'safety',
  'acknowledged-in-sync-replicas': 'safety',
  'given-out-stays': 'safety',
  'one-value-per-place': 'safety',
  'nothing-invented': 'safety',
  'exactly-once': 'safety',
  'order-within-queue': 'safety',
  'consumed-in-order': 'safety',
  'queue-lock': 'safety',
  filter: 'safety',
  'filter-position': 'safety',
  contents: 'safety',
  'one-master-per-epoch': 'safety',
  'master-epoch-monotone': 'safety',
  'clean-election': 'safety',
  'confirm-offset-monotone': 'safety',
  'broker-ids': 'safety',
  'controller-commits': 'safety',
  'one-vote-per-term': 'safety',
  'replication-frames': 'safety',
  'oversized-refused': 'safety',
  flushed: 'safety',
  'log-kept': 'safety',
  'replica-log': 'safety',
  'replica-queues': 'safety',
  'held-pull': 'safety',
  application: 'safety',
  'rolled-back-never': 'safety',
  'timer-not-early': 'safety',
  'chosen-queue': 'safety',
  'retry-topic': 'safety',
  'retry-pause': 'safety',
  'program-unconfirmed': 'safety',
  'program-duplicates': 'safety',

  'epochs-equal': 'liveness',
  'replica-topics': 'liveness',
  restart: 'liveness',
  recovery: 'liveness',
  failover: 'liveness',
  rejoin: 'liveness',
  'write-progress': 'liveness',
  'consumer-progress': 'liveness',
  'operator-changes': 'liveness',
  'group-progress': 'liveness',
  'sync-state-set': 'liveness',
  routes: 'liveness',
  'stale-routes': 'liveness',
  'slave-ends': 'liveness',
  index: 'liveness',
  'stored-queues': 'liveness',
  'committed-delivered': 'liveness',
  'committed-once': 'liveness',
  'timer-delivered': 'liveness',
  'recalled-never': 'liveness',
  'timer-once': 'liveness',
  waiting: 'liveness',
  'pop-delivered': 'liveness',
  'retry-delivered': 'liveness',
  'pop-acknowledged': 'liveness',
  'pop-invisible': 'liveness',
  'no-skip': 'liveness',
  'controller-log': 'liveness',
  election: 'liveness',
  settings: 'liveness',
  'asked-in-time': 'liveness',
  'application-progress': 'liveness',
  replies: 'liveness',
  answers: 'liveness',
  undisturbed: 'liveness',
  'program-outage': 'liveness',
} as const satisfies Record<string, 'safety' | 'liveness'>;

export type CheckName = keyof typeof checkClasses;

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
 * Whether a violation is a safety violation, which timing cannot explain. A check that is not in `checkClasses`, such
 * as that of a user's own step, counts as a safety check.
 */
export function isSafetyViolation({ check, dependsOnTiming, isOvertaken }: ViolatedInvariant): boolean {
  return (checkClasses[check as CheckName] !== 'liveness' || isOvertaken === true) && dependsOnTiming !== true;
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
