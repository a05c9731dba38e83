// Decides which of a consumer's losses a truncated log explains, where the settings allow that truncation.
import { groupQueueName, type TappedDelivery } from './traffic.ts';
import type { LossAllowances } from '../allowance.ts';
import type { GroupReceipt } from './receipts.ts';
import type { LossEvent } from '../account.ts';
import { maxResponseArrivalMs } from '../invariants/checker.ts';

/**
 * Returns a function that finds the event, if any, that may have destroyed a message's retry or made its consumer skip
 * the message.
 */
export function createTruncationCauseFinder(
  periods: LossAllowances['periods'],
  deliveries: readonly TappedDelivery[],
): (receipt: GroupReceipt) => LossEvent | undefined {
  const last = periods.toSorted((a, b) => a.atMs - b.atMs).at(-1);
  const since = deliveries.filter(
    ({ atMs, broker }) => last && atMs > last.atMs && (last.event !== 'failover' || broker !== last.broker),
  );
  const queues = Map.groupBy(since, (delivery) => groupQueueName(delivery.group, delivery));
  return ({ state, message, subscription, deliveries: received }) => {
    if (state === 'retryLost') {
      const { sentBackMs = Infinity } = received.findLast((delivery) => delivery.sentBackMs !== undefined) ?? {};
      return periods.find(
        ({ afterMs, untilMs }) => sentBackMs > afterMs && sentBackMs <= untilMs + maxResponseArrivalMs,
      );
    }
    // A consumer that was ahead of the new master skips only what lies before the offset at which it resumes.
    const place = message.copies.at(-1)!;
    const resumesAt = queues.get(groupQueueName(subscription.group, place))?.[0]!.queueOffset ?? Infinity;
    return place.queueOffset < resumesAt ? last : undefined;
  };
}
