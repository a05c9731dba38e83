import type { Filter } from './filters.ts';
import { type Delivery, queueName, type Violation, violationsOf } from './ledger.ts';

/** What a consumer got that asks for some messages only, and reads each queue in its order. */
export interface Filtered {
  readonly filter: Filter;
  /** In the order in which they came. */
  readonly rows: readonly Delivery[];
  /** Queue offset up to which it has read each queue, by the queue's name. */
  readonly ends: ReadonlyMap<string, number>;
  /** Answers after which it would read again what it has read. */
  readonly sentBack: readonly object[];
}

/**
 * Such a consumer gets the messages that it asks for, all of them, each queue in its order, and no others.
 * @param readable every message that the masters give out in the end; null when some may be lost: then others have their places
 */
export function filteredRight(
  { filter, rows, ends, sentBack }: Filtered,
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
    ...violationsOf(
      'filter',
      others,
      `messages ${isTag ? 'with other tags' : 'that do not match'} were delivered to ${asked}`,
    ),
    ...violationsOf('filter', withheld, `messages were withheld from ${asked}`),
    ...violationsOf('filter-position', sentBack, `pull responses send ${asked} back to messages that they have passed`),
    ...violationsOf('consumed-in-order', late, 'messages reached an orderly consumer out of order'),
  ];
}

/** Messages that came for the first time when the consumer had later ones of their queue. Redeliveries are ignored. */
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
