// Decides what each consumer group has received, and what it has done with it as far as traffic shows.
import { offered } from './program-history.ts';
import { type Place, queueName, type Subscription, type TappedDelivery } from './traffic.ts';
import { type Delivered, deliveredStates, lastProgressMs, visibleAgainMs } from './delivered.ts';
import type { Observed } from './evidence.ts';
import type { Message } from './storage.ts';
import { clientRecoveryMs, isOverdue, redeliveryMs } from '../deadlines.ts';

/**
 * - `beforeStart`: it is older than the point where the group began.
 * - `displaced`: a broker moved the group past its offset. A new master reuses the offsets of truncated messages.
 * - `skipped`: the group is past its offset, and no response explains that.
 * - `backlog`, `stalled`: the group has not reached it, and is still receiving messages, or is not.
 * - `unassigned`: the group pulls other queues of the topic, and has never pulled this one.
 * - `notStored`: the master does not have it in its topic.
 */
type Undelivered = 'beforeStart' | 'displaced' | 'skipped' | 'backlog' | 'stalled' | 'unassigned' | 'notStored';

/** One message for one consumer group that has subscribed to it. */
export interface Receipt extends Pick<Delivered, 'dueMs'> {
  readonly message: Message;
  readonly subscription: Subscription;
  readonly deliveries: readonly TappedDelivery[];
  readonly state: Delivered['state'] | Undelivered;
  /** It was delivered again, although the group had not asked for that. */
  readonly isRepeated: boolean;
  /** It first arrived after a message that was sent to its queue when it had already been acknowledged. */
  readonly isOutOfOrder: boolean;
}

export function receiptsOf(messages: readonly Message[], observed: Observed): Receipt[] {
  const judged = new Set(messages.map(({ key }) => key));
  return subscriptionsOf(observed).flatMap((subscription) => {
    const { group, topic, filtered, receivers, isOrderly } = subscription;
    const owed = messages.filter((message) => message.topic === topic && !filtered.has(message.key));
    const ofGroup = observed.traffic.deliveries.filter((delivery) => delivery.group === group);
    const ofTopic = ofGroup.filter((delivery) => delivery.topic === topic);
    const byKey = Map.groupBy(ofGroup, ({ key }) => key);
    const isPop = ofTopic.some(({ isAcknowledged }) => isAcknowledged !== undefined);
    const overtaken = overtakenKeys(owed, isPop && !isOrderly ? [] : ofTopic);
    const progressMs = lastProgressMs(
      ofGroup.filter(({ key }) => judged.has(key)),
      observed.traffic,
    );
    const delivered = deliveredStates(subscription, ofGroup, progressMs, observed);
    const undelivered = undeliveredStates(subscription, ofTopic, isPop, observed);
    return owed.map((message): Receipt => {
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
 * A program that uses the protocol with the lab's topic must consume that topic, so a consumer that never starts is
 * noticed.
 */
function subscriptionsOf({ events, traffic: { subscriptions } }: Observed): readonly Subscription[] {
  const { topic, group } = offered;
  if (!events.isAnnounced || subscriptions.some((subscription) => subscription.topic === topic)) return subscriptions;
  return [...subscriptions, { group, topic, sinceMs: 0, receivers: 1, isOrderly: false, filtered: new Set() }];
}

/** @param deliveries all that the subscription has had, in order */
function undeliveredStates(
  { group, topic, sinceMs }: Subscription,
  deliveries: readonly TappedDelivery[],
  isPop: boolean,
  { traffic, period }: Observed,
): (message: Message) => Undelivered {
  const queueOf = (place: Place) => traffic.progress.get(queueName(group, place));
  const byQueue = Map.groupBy(deliveries, ({ queueId }) => queueId);
  const beganMs = ({ queueId }: Place) =>
    Math.max(sinceMs, Math.min(byQueue.get(queueId)?.[0]!.atMs ?? Infinity, period.faultMs));
  const isActive = lastProgressMs(deliveries, traffic) > period.readMs - clientRecoveryMs;
  const isPassed = (place: Place) =>
    isPop
      ? byQueue
          .get(place.queueId)
          ?.some((delivery) => delivery.queueOffset === place.queueOffset && delivery.reconsumeTimes === 0)
      : queueOf(place)?.passed.some(([from, until]) => from <= place.queueOffset && place.queueOffset < until);
  const isBeforeFirst = (place: Place) =>
    place.queueOffset < (byQueue.get(place.queueId)?.[0]!.queueOffset ?? queueOf(place)?.position ?? 0);
  // A POP response can get lost, and its messages then return after the invisible time, behind later ones.
  const isLeftBehind = (place: Place, sentMs: number) => {
    const later = byQueue
      .get(place.queueId)
      ?.find(
        ({ queueOffset, reconsumeTimes, atMs }) =>
          reconsumeTimes === 0 && queueOffset > place.queueOffset && atMs > sentMs,
      );
    if (later === undefined) return false;
    const dueMs = Math.max(visibleAgainMs(later), period.endMs);
    const hasAskedSince = deliveries.at(-1)!.atMs > dueMs + redeliveryMs;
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
  // A retry has a higher count. With POP, the retries are the deliveries that were not acknowledged.
  const attempts = Map.groupBy(taken, ({ reconsumeTimes, isAcknowledged }) => (isAcknowledged ? 0 : reconsumeTimes));
  return [...attempts.values()].some(({ length }) => length > receivers);
}

function overtakenKeys(messages: readonly Message[], deliveries: readonly TappedDelivery[]): Set<string> {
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
    // The copy of a failed attempt can be in another queue.
    if (isLate || message.queueId !== queueId) continue;
    const earlierMs = newestMs.get(queueId) ?? 0;
    if (message.answeredMs < earlierMs) overtaken.add(key);
    newestMs.set(queueId, Math.max(earlierMs, message.sends[0]!.sentMs));
  }
  return overtaken;
}
