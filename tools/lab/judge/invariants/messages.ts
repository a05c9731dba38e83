import {
  type SendAttempt,
  type Delivery,
  deliverySpan,
  groupBy,
  queueName,
  type Violation,
  occurrencesOf,
  violationsOf,
  type OutcomeKind,
} from '../history/ledger.ts';

/**
 * Checks that a message is stored at most once per attempt that was not refused, and at the offset that each `SEND_OK`
 * reported. An attempt without a response allows one more copy but requires none.
 */
export function exactlyOnce(attempts: readonly SendAttempt[], log: readonly Delivery[]): Violation[] {
  const placesByKey = groupBy(uniquePlaces(log), (row) => row.key);
  const misplaced: object[] = [];
  const excess: object[] = [];
  for (const [key, tries] of groupBy(attempts, (attempt) => attempt.key)) {
    const places = placesByKey.get(key) ?? [];
    const names = new Set(places.map(placeName));
    const allowed = tries.filter((attempt) => attempt.outcome !== 'refused').length;
    if (places.length > allowed) excess.push({ key, allowed, places: places.map(placeName) });
    for (const attempt of tries) {
      if (attempt.outcome === 'SEND_OK' && !names.has(placeName(attempt))) {
        misplaced.push({ key, acknowledgedAt: placeName(attempt), places: [...names] });
      }
    }
  }
  return [
    ...violationsOf('exactly-once', excess, 'messages are stored more often than they were sent'),
    ...violationsOf('exactly-once', misplaced, 'acknowledged messages are not at the acknowledged offset'),
  ];
}

export function nothingInvented(attempts: readonly Placed[], log: readonly Placed[]): Violation[] {
  const sent = new Set(attempts.map((attempt) => attempt.key));
  const strange = log.filter((row) => !sent.has(row.key));
  return violationsOf('nothing-invented', strange, 'messages were never sent', {
    fields: { key: strange[0]?.key ?? '' },
  });
}

/**
 * Checks that each queue offset always holds the same message: the acknowledgement and every later read agree. Use it
 * only where no acknowledged message may be lost, since a lost and overwritten message violates it too.
 */
export function oneMessagePerOffset(attempts: readonly SendAttempt[], deliveries: readonly Delivery[]): Violation[] {
  type Row = SendAttempt | Delivery;
  const seen = new Map<string, Row>();
  const conflicts: { place: string; first: Row; later: Row }[] = [];
  const acknowledged = attempts.filter((attempt) => attempt.outcome === 'SEND_OK');
  for (const row of [...acknowledged, ...deliveries]) {
    const place = placeName(row);
    const first = seen.get(place);
    if (first === undefined) seen.set(place, row);
    else if (first.key !== row.key) conflicts.push({ place, first, later: row });
  }
  if (conflicts.length === 0) return [];
  // An acknowledged message owns its offset, so an unacknowledged one that was read there is the misplaced one.
  const keys = new Set(acknowledged.map(({ key }) => key));
  const affected = conflicts.map(({ first, later }) => (keys.has(first.key) && !keys.has(later.key) ? later : first));
  const rows = conflicts.map(({ place, first, later }) => ({ place, firstKey: first.key, laterKey: later.key }));
  return violationsOf('one-value-per-place', rows, 'queue offsets returned different messages', {
    keys: affected.map(({ key }) => key),
    ...(affected.every((row) => 'readMs' in row) && { deliveredMs: deliverySpan(affected) }),
  });
}

/**
 * Checks that, within a queue, a message sent after the same producer's earlier send was acknowledged has a larger
 * offset. Concurrent sends have no order, because a broker handles a connection's requests concurrently.
 */
export function orderWithinQueue(attempts: readonly SendAttempt[]): Violation[] {
  // A stored but unacknowledged message may be truncated in a failover, and its offset reused.
  const acknowledged = attempts.filter(({ outcome, queueOffset }) => outcome === 'SEND_OK' && queueOffset !== null);
  const found: SendAttempt[][] = [];
  for (const rows of groupBy(acknowledged, (row) => `${row.producer} in ${queueName(row)}`).values()) {
    const byOffset = rows.sort((a, b) => a.queueOffset! - b.queueOffset!);
    // Scan backwards: the earliest response among larger offsets must not precede the send at this offset.
    let earliest: SendAttempt | undefined;
    for (const row of byOffset.reverse()) {
      if (earliest !== undefined && earliest.answeredMs < row.sentMs) {
        found.push([earliest, row]);
        break;
      }
      if (earliest === undefined || row.answeredMs < earliest.answeredMs) earliest = row;
    }
  }
  return occurrencesOf(
    'order-within-queue',
    found.flat(),
    'messages of a producer are out of order in a queue',
    found.length,
  );
}

/** Attempts without a response whose message was stored. They are counted, but are never a violation. */
export function storedWithoutResponse(attempts: readonly SendAttempt[], log: readonly Delivery[]): SendAttempt[] {
  const readable = new Set(log.map((row) => row.key));
  return attempts.filter((attempt) => attempt.outcome === 'unknown' && readable.has(attempt.key));
}

export function placeName(row: Pick<SendAttempt, 'topic' | 'brokerName' | 'queueId' | 'queueOffset'>): string {
  return `${queueName(row)}@${row.queueOffset}`;
}

/** Drops repeated reads of the same message at the same offset, including reads from different replicas. */
export function uniquePlaces(log: readonly Delivery[]): Delivery[] {
  const places = new Map<string, Delivery>();
  for (const row of log) places.set(`${placeName(row)} ${row.key}`, row);
  return [...places.values()];
}

type Placed = { readonly key: string; readonly outcome?: OutcomeKind; readonly queueOffset?: number | null };

/** Checks that messages that were sent once are at the queue offset of their acknowledgement. */
export function movedMessages(sends: readonly Placed[], served: readonly Placed[]): Violation[] {
  const offsets = new Map(
    sends.filter(({ outcome }) => outcome === 'SEND_OK').map(({ key, queueOffset }) => [key, queueOffset]),
  );
  const moved = served.filter(({ key, queueOffset }) => offsets.has(key) && offsets.get(key) !== queueOffset);
  return violationsOf('one-value-per-place', moved, 'messages are not at the queue offset of their acknowledgement');
}
