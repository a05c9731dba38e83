import type { ConsumerFilterSpec } from './filters.ts';
import { type Delivery, queueName, type Violation, violationsFromRows } from '../history/ledger.ts';

export interface FilteredDeliveries {
  readonly filter: ConsumerFilterSpec;
  /** The consumer's deliveries, in order of arrival. */
  readonly rows: readonly Delivery[];
  /** The offset up to which the consumer has read each queue, by queue name. */
  readonly ends: ReadonlyMap<string, number>;
  /** Pull responses whose next offset pointed back to messages that the consumer had already read. */
  readonly sentBack: readonly object[];
}

/**
 * Checks that a consumer with a filter got all matching messages, in queue order, and no others.
 * @param readable every message that the masters serve at the end; null if messages may have been lost and their
 * offsets reused
 */
export function checkFilter(
  { filter, rows, ends, sentBack }: FilteredDeliveries,
  readable: readonly Delivery[] | null,
): Violation[] {
  const others = rows.filter(({ key }) => !filter.wants(key));
  const got = new Set(rows.map(({ key }) => key));
  const isPassed = (row: Delivery) => row.queueOffset < (ends.get(queueName(row)) ?? 0);
  const withheld = (readable ?? []).filter((row) => filter.wants(row.key) && !got.has(row.key) && isPassed(row));
  const late = readable === null ? [] : behindLaterOnes(rows);
  const isTag = filter.expressionType === 'TAG';
  const asked = `consumers that filter by ${isTag ? filter.expression : 'properties'}`;
  return [
    ...violationsFromRows(
      'filter',
      others,
      `messages ${isTag ? 'with other tags' : 'that do not match'} were delivered to ${asked}`,
    ),
    ...violationsFromRows('filter', withheld, `messages were withheld from ${asked}`),
    ...violationsFromRows(
      'filter-position',
      sentBack,
      `pull responses send ${asked} back to messages that they have passed`,
    ),
    ...violationsFromRows('consumed-in-order', late, 'messages reached an orderly consumer out of order'),
  ];
}

/** Messages first delivered after a later message of the same queue. Redeliveries are ignored. */
function behindLaterOnes(rows: readonly Delivery[]): Delivery[] {
  const last = new Map<string, number>();
  const seen = new Set<string>();
  return rows.filter((row) => {
    if (seen.has(row.key)) return false;
    seen.add(row.key);
    const queue = queueName(row);
    const before = last.get(queue) ?? -1;
    last.set(queue, Math.max(before, row.queueOffset));
    return row.queueOffset < before;
  });
}
