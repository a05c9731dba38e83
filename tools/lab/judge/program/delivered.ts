// Decides what a consumer group has done with the messages that it received, and whether any pending commit or retry is
// overdue.
import { parseDelayLevels } from '../../../../reference-impl/store/queues/delay-levels.ts';
import {
  deadLetterPrefix,
  groupQueueName,
  retryPrefix,
  type Subscription,
  type TappedDelivery,
  type ProgramTraffic,
} from './traffic.ts';
import { clientRecoveryMs, isOverdue, consumerCommitDeadlineMs } from '../deadlines.ts';
import type { ProgramObservations } from './evidence.ts';
import type { ProgramMessage } from './storage.ts';

/**
 * The state of a message that was delivered to a consumer group.
 *
 * - `committed`: the group has committed an offset beyond the message, or has acknowledged it.
 * - `uncommitted`, `stuck`: the group has not committed it yet, or did not by the deadline.
 * - `late`: it arrived only in responses that the consumer may have discarded.
 * - `received`: the group commits nothing to the brokers, as with broadcasting.
 * - `retrying`, `retryDue`: the group rejected it, and its retry is due after the observed period, or within it.
 * - `retryOverdue`, `popOverdue`: it was not redelivered by the deadline.
 * - `deadLetter`, `retryLost`: the group sent it back, and the master has given up on it, or lacks the retry.
 * - `backlog`, `stalled`, `displaced`: its retry is in the retry topic but was not delivered. `GroupReceipt` describes
 *   these states.
 */
export interface DeliveredMessageState {
  readonly state:
    | 'committed'
    | 'uncommitted'
    | 'stuck'
    | 'late'
    | 'received'
    | 'retrying'
    | 'retryDue'
    | 'retryOverdue'
    | 'popOverdue'
    | 'deadLetter'
    | 'retryLost'
    | 'backlog'
    | 'stalled'
    | 'displaced';
  /** The time at which a broker should deliver the message again. */
  readonly dueMs?: number;
}

/**
 * The defaults of `messageDelayLevel` and of the Java client's `popInvisibleTime`, for evidence that lacks these times.
 */
const defaultDelaysMs = parseDelayLevels('1s 5s 10s 30s 1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 20m 30m 1h 2h');
const defaultInvisibleMs = 60_000;

/**
 * Returns when a consumer group last received or committed one of these deliveries. The group's deadlines are counted
 * from that time, so that a slow consumer does not miss them.
 */
export function lastConsumerProgressMs(deliveries: readonly TappedDelivery[], traffic: ProgramTraffic): number {
  return deliveries.reduce(
    (latest, delivery) => Math.max(latest, committedMs(delivery, traffic) ?? delivery.atMs),
    -Infinity,
  );
}

/** When the broker makes a message of this POP response visible again, unless the consumer asks for another time. */
export function visibleAgainMs({ atMs, invisible }: TappedDelivery): number {
  return invisible?.[0]?.untilMs ?? atMs + defaultInvisibleMs;
}

/**
 * Returns a function that gives the state of a message that was delivered to this subscription.
 * @param ofGroup all deliveries to the subscription's group, in order
 */
export function createDeliveredStateResolver(
  { group, topic, receivers, isClusteredPush }: Subscription,
  ofGroup: readonly TappedDelivery[],
  progressMs: number,
  observed: ProgramObservations,
): (message: ProgramMessage, deliveries: readonly TappedDelivery[]) => DeliveredMessageState {
  const { traffic } = observed;
  const commits =
    isClusteredPush ||
    ofGroup.some((delivery) => delivery.topic === topic && typeof queueOf(delivery, traffic)?.committed === 'number');
  const queues = [...Map.groupBy(ofGroup, (delivery) => groupQueueName(group, delivery)).values()];
  const hasStopped = queues.some((queue) => isStuck(queue, progressMs, observed));
  return (message, deliveries) => {
    const last = deliveries.findLast(({ isLate }) => !isLate) ?? deliveries.at(-1)!;
    const isStored = message.storage === 'stored';
    if (message.copies.some((copy) => copy.topic === deadLetterPrefix + group)) return { state: 'deadLetter' };
    if (last.sentBackMs !== undefined) return sentBack(message, last, deliveries, progressMs, observed);
    if (last.isLate && receivers === 1 && isStored) return { state: 'late' };
    if (isCommitted(last, traffic) || deliveries.some(({ isAcknowledged }) => isAcknowledged))
      return { state: 'committed' };
    if (isStored && last.isAcknowledged === false) return unacknowledged(last, progressMs, observed);
    if (!isStored || !commits) return { state: 'received' };
    return { state: hasStopped ? 'stuck' : 'uncommitted' };
  };
}

function sentBack(
  { copies }: ProgramMessage,
  { group, reconsumeTimes, sentBackMs = 0 }: TappedDelivery,
  deliveries: readonly TappedDelivery[],
  progressMs: number,
  { traffic, unread, period }: ProgramObservations,
): DeliveredMessageState {
  const retries = copies.filter(
    (copy) => (copy.heldFor ?? copy.topic) === retryPrefix + group && copy.reconsumeTimes > reconsumeTimes,
  );
  const held = retries.findLast(({ heldFor }) => heldFor !== undefined);
  const released = retries.findLast(({ heldFor }) => heldFor === undefined);
  // The schedule topic has a queue for each delay level.
  const { delaysMs = defaultDelaysMs } = traffic;
  const dueMs = sentBackMs + (delaysMs[held?.queueId ?? 0] ?? 0);
  if (released !== undefined) {
    if (deliveries.some((delivery) => delivery.reconsumeTimes >= released.reconsumeTimes)) return { state: 'late' };
    if ((traffic.progress.get(groupQueueName(group, released))?.position ?? 0) > released.queueOffset)
      return { state: 'displaced' };
    return { state: isOverdue(Math.max(dueMs, progressMs), period, clientRecoveryMs) ? 'stalled' : 'backlog' };
  }
  if (unread.length > 0) return { state: 'retrying' };
  const isLate = isOverdue(dueMs, period, clientRecoveryMs);
  if (held === undefined && (isLate || sentBackMs <= period.endMs)) return { state: 'retryLost' };
  if (isLate) return { state: 'retryOverdue' };
  return { state: dueMs > period.endMs ? 'retrying' : 'retryDue', dueMs };
}

function unacknowledged(
  { atMs, invisible = [{ fromMs: atMs, untilMs: atMs + defaultInvisibleMs }] }: TappedDelivery,
  progressMs: number,
  { period }: ProgramObservations,
): DeliveredMessageState {
  const { fromMs: changedMs, untilMs: dueMs } = invisible.at(-1)!;
  if (isOverdue(Math.max(dueMs, progressMs), period, clientRecoveryMs)) return { state: 'popOverdue' };
  // A consumer rejects a message by changing its invisible time. A late or repeated change asks for more time to
  // process it.
  const isRejected = invisible.length === 2 && changedMs < (atMs + invisible[0]!.untilMs) / 2;
  if (!isRejected) return { state: 'uncommitted', dueMs };
  return { state: dueMs > period.endMs ? 'retrying' : 'retryDue', dueMs };
}

/**
 * Whether a consumer group has stopped committing in one queue. Some consumers commit only after a number of messages
 * or minutes. So, besides the deadline, the queue must have kept delivering uncommitted messages for twice as long as
 * its first commit took.
 */
function isStuck(
  ofQueue: readonly TappedDelivery[],
  progressMs: number,
  { traffic, period }: ProgramObservations,
): boolean {
  if (!isOverdue(progressMs, period, clientRecoveryMs)) return false;
  const first = ofQueue[0]!;
  const last = ofQueue.at(-1)!;
  const firstCommitMs = committedMs(first, traffic);
  const oldest = ofQueue.find((delivery) => delivery.broker === last.broker && !isCommitted(delivery, traffic));
  if (oldest === undefined) return false;
  if (firstCommitMs === undefined) return isOverdue(progressMs, period, consumerCommitDeadlineMs);
  return last.atMs - oldest.atMs > 2 * (firstCommitMs - first.atMs);
}

function isCommitted(delivery: TappedDelivery, traffic: ProgramTraffic): boolean {
  return (
    delivery.isAcknowledged ??
    ((queueOf(delivery, traffic)?.committed ?? 0) > delivery.queueOffset ||
      committedMs(delivery, traffic) !== undefined)
  );
}

function committedMs(delivery: TappedDelivery, traffic: ProgramTraffic): number | undefined {
  const { commits = [] } = queueOf(delivery, traffic) ?? {};
  // A busy queue has about as many commits as messages, so a binary search skips those before the delivery.
  let from = 0;
  let until = commits.length;
  while (from < until) {
    const middle = (from + until) >> 1;
    if (commits[middle]![0] < delivery.atMs) from = middle + 1;
    else until = middle;
  }
  while (from < commits.length && commits[from]![1] <= delivery.queueOffset) from++;
  return commits[from]?.[0];
}

function queueOf(delivery: TappedDelivery, { progress }: ProgramTraffic) {
  return progress.get(groupQueueName(delivery.group, delivery));
}
