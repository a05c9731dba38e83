// Decides which of a consumer's losses a truncated log explains, where the settings allow that truncation.
import { queueName, type TappedDelivery } from './traffic.ts';
import type { Allowances } from '../allowance.ts';
import type { Receipt } from './receipts.ts';
import type { LossEvent } from '../account.ts';
import { arrivalMs } from '../invariants/checker.ts';

/** The event that may have cost a receipt's retry, or made its consumer skip it. */
export function truncationOf(
  periods: Allowances['periods'],
  deliveries: readonly TappedDelivery[],
): (receipt: Receipt) => LossEvent | undefined {
  const last = periods.toSorted((a, b) => a.atMs - b.atMs).at(-1);
  const since = deliveries.filter(
    ({ atMs, broker }) => last && atMs > last.atMs && (last.event !== 'failover' || broker !== last.broker),
  );
  const queues = Map.groupBy(since, (delivery) => queueName(delivery.group, delivery));
  return ({ state, message, subscription, deliveries: received }) => {
    if (state === 'retryLost') {
      const { sentBackMs = Infinity } = received.findLast((delivery) => delivery.sentBackMs !== undefined) ?? {};
      return periods.find(({ afterMs, untilMs }) => sentBackMs > afterMs && sentBackMs <= untilMs + arrivalMs);
    }
    // A consumer that was ahead of the new master skips only what lies before the offset at which it resumes.
    const place = message.copies.at(-1)!;
    const resumesAt = queues.get(queueName(subscription.group, place))?.[0]!.queueOffset ?? Infinity;
    return place.queueOffset < resumesAt ? last : undefined;
  };
}
