// Decides what each consumer group has received, and what it has done with it as far as traffic shows.
import { defaultProgramNames } from './program-history.ts';
import { type QueuePosition, groupQueueName, type Subscription, type TappedDelivery } from './traffic.ts';
import {
  type DeliveredMessageState,
  createDeliveredStateResolver,
  lastConsumerProgressMs,
  visibleAgainMs,
} from './delivered.ts';
import type { ProgramObservations } from './evidence.ts';
import type { ProgramMessage } from './storage.ts';
import { clientRecoveryMs, isOverdue, redeliveryDeadlineMs } from '../deadlines.ts';

/**
 * The states of a message that was not delivered to a consumer group.
 *
 * - `beforeStart`: it is older than the point where the group began.
 * - `displaced`: a broker moved the group past its offset. A new master reuses the offsets of truncated messages.
 * - `skipped`: the group is past its offset, and no response explains that.
 * - `backlog`: the group has not reached it, but is still receiving messages.
 * - `stalled`: the group has not reached it, and has stopped receiving messages.
 * - `unassigned`: the group pulls other queues of the topic, and has never pulled this one.
 * - `notStored`: the master does not have it in its topic.
 */
type Undelivered = 'beforeStart' | 'displaced' | 'skipped' | 'backlog' | 'stalled' | 'unassigned' | 'notStored';

/** What became of one message in one consumer group that subscribes to it. */
export interface GroupReceipt extends Pick<DeliveredMessageState, 'dueMs'> {
  readonly message: ProgramMessage;
  readonly subscription: Subscription;
  readonly deliveries: readonly TappedDelivery[];
  readonly state: DeliveredMessageState['state'] | Undelivered;
  /** True if the message was delivered again, although the group had not asked for a retry. */
  readonly isRepeated: boolean;
  /**
   * True if the message first arrived after a later message of its queue. A message is later if it was sent after this
   * one had been acknowledged.
   */
  readonly isOutOfOrder: boolean;
}

export function groupReceipts(messages: readonly ProgramMessage[], observed: ProgramObservations): GroupReceipt[] {
  const judged = new Set(messages.map(({ key }) => key));
  return subscriptionsOf(observed).flatMap((subscription) => {
    const { group, topic, filtered, receivers, isOrderly } = subscription;
    const owed = messages.filter((message) => message.topic === topic && !filtered.has(message.key));
    const ofGroup = observed.traffic.deliveries.filter((delivery) => delivery.group === group);
    const ofTopic = ofGroup.filter((delivery) => delivery.topic === topic);
    const byKey = Map.groupBy(ofGroup, ({ key }) => key);
    const isPop = ofTopic.some(({ isAcknowledged }) => isAcknowledged !== undefined);
    const overtaken = overtakenKeys(owed, isPop && !isOrderly ? [] : ofTopic);
    const progressMs = lastConsumerProgressMs(
      ofGroup.filter(({ key }) => judged.has(key)),
      observed.traffic,
    );
    const delivered = createDeliveredStateResolver(subscription, ofGroup, progressMs, observed);
    const undelivered = undeliveredStates(subscription, ofTopic, isPop, observed);
    return owed.map((message): GroupReceipt => {
      const deliveries = byKey.get(message.key) ?? [];
      const { state, dueMs } =
        deliveries.length === 0 ? { state: undelivered(message) } : delivered(message, deliveries);
      return {
        message,
        subscription,
        deliveries,
        state,
        dueMs,
        isRepeated: isRepeated(deliveries, receivers),
        isOutOfOrder: overtaken.has(message.key),
      };
    });
  });
}

/**
 * Returns the program's subscriptions. A program that has announced the JSON protocol must consume the lab's topic, so
 * a subscription to that topic is added if it is missing. This exposes a consumer that never starts.
 */
function subscriptionsOf({ events, traffic: { subscriptions } }: ProgramObservations): readonly Subscription[] {
  const { topic, group } = defaultProgramNames;
  if (!events.isAnnounced || subscriptions.some((subscription) => subscription.topic === topic)) return subscriptions;
  return [...subscriptions, { group, topic, sinceMs: 0, receivers: 1, isOrderly: false, filtered: new Set() }];
}

/**
 * Returns a function that gives the state of a message that was not delivered to this subscription.
 * @param deliveries all deliveries to the subscription, in order
 */
function undeliveredStates(
  { group, topic, sinceMs }: Subscription,
  deliveries: readonly TappedDelivery[],
  isPop: boolean,
  { traffic, period }: ProgramObservations,
): (message: ProgramMessage) => Undelivered {
  const queueOf = (place: QueuePosition) => traffic.progress.get(groupQueueName(group, place));
  const byQueue = Map.groupBy(deliveries, ({ queueId }) => queueId);
  const beganMs = ({ queueId }: QueuePosition) =>
    Math.max(sinceMs, Math.min(byQueue.get(queueId)?.[0]!.atMs ?? Infinity, period.faultMs));
  const isActive = lastConsumerProgressMs(deliveries, traffic) > period.readMs - clientRecoveryMs;
  const isPassed = (place: QueuePosition) =>
    isPop
      ? byQueue
          .get(place.queueId)
          ?.some((delivery) => delivery.queueOffset === place.queueOffset && delivery.reconsumeTimes === 0)
      : queueOf(place)?.passed.some(([from, until]) => from <= place.queueOffset && place.queueOffset < until);
  const isBeforeFirst = (place: QueuePosition) =>
    place.queueOffset < (byQueue.get(place.queueId)?.[0]!.queueOffset ?? queueOf(place)?.position ?? 0);
  // A POP response can get lost, and its messages then return after the invisible time, behind later ones.
  const isLeftBehind = (place: QueuePosition, sentMs: number) => {
    const later = byQueue
      .get(place.queueId)
      ?.find(
        ({ queueOffset, reconsumeTimes, atMs }) =>
          reconsumeTimes === 0 && queueOffset > place.queueOffset && atMs > sentMs,
      );
    if (later === undefined) return false;
    const dueMs = Math.max(visibleAgainMs(later), period.endMs);
    const hasAskedSince = deliveries.at(-1)!.atMs > dueMs + redeliveryDeadlineMs;
    return hasAskedSince && isOverdue(dueMs, period, clientRecoveryMs);
  };
  return ({ copies, sentMs }) => {
    const place = copies.findLast((copy) => copy.topic === topic);
    if (place === undefined) return 'notStored';
    if (isBeforeFirst(place) && sentMs < beganMs(place)) return 'beforeStart';
    const queue = queueOf(place);
    const isBeyond = (queue?.position ?? 0) > place.queueOffset;
    if ((isPop || isBeyond) && isPassed(place)) return 'displaced';
    if (isBeyond || (isPop && isLeftBehind(place, sentMs))) return 'skipped';
    if (queue === undefined && !isPop && deliveries.length > 0) return 'unassigned';
    return isActive ? 'backlog' : 'stalled';
  };
}

function isRepeated(deliveries: readonly TappedDelivery[], receivers: number): boolean {
  const taken = deliveries.filter(({ isLate, isAcknowledged }) => isAcknowledged ?? (receivers > 1 || !isLate));
  // Group the deliveries by attempt, so that retries are not counted as duplicates. A retry has a higher
  // `reconsumeTimes`. With POP, all acknowledged deliveries count as one attempt, because only unacknowledged
  // deliveries may be retried.
  const attempts = Map.groupBy(taken, ({ reconsumeTimes, isAcknowledged }) => (isAcknowledged ? 0 : reconsumeTimes));
  return [...attempts.values()].some(({ length }) => length > receivers);
}

function overtakenKeys(messages: readonly ProgramMessage[], deliveries: readonly TappedDelivery[]): Set<string> {
  const awaited = new Map(
    messages
      .filter((message) => message.isAcknowledged && (message.dueMs ?? message.decisions) === undefined)
      .map((message) => [message.key, message]),
  );
  const newestMs = new Map<number, number>();
  const overtaken = new Set<string>();
  for (const { key, queueId, isLate } of deliveries) {
    const message = awaited.get(key);
    if (message === undefined) continue;
    awaited.delete(key);
    // Skip late responses, and copies in another queue, which a failed send attempt can leave behind.
    if (isLate || message.queueId !== queueId) continue;
    const earlierMs = newestMs.get(queueId) ?? 0;
    if (message.answeredMs < earlierMs) overtaken.add(key);
    newestMs.set(queueId, Math.max(earlierMs, message.sends[0]!.sentMs));
  }
  return overtaken;
}
