import {
  type SendAttempt,
  type Delivery,
  deliveryMarks,
  queueName,
  type Violation,
  occurrenceViolations,
  violationsFromRows,
  type SendRow,
  type ServedMessage,
} from '../history/ledger.ts';

export function checkNoUnsentMessages(attempts: readonly SendRow[], log: readonly ServedMessage[]): Violation[] {
  const sent = new Set(attempts.map((attempt) => attempt.key));
  const strange = log.filter((row) => !sent.has(row.key));
  return violationsFromRows('nothing-invented', strange, 'messages were never sent', {
    fields: { key: strange[0]?.key ?? '' },
  });
}

/**
 * Checks that each queue offset always holds the same message: the acknowledgement and every later read agree. Use it
 * only where no acknowledged message may be lost, since a lost and overwritten message violates it too.
 */
export function checkOneMessagePerOffset(
  attempts: readonly SendAttempt[],
  deliveries: readonly Delivery[],
): Violation[] {
  type Row = SendAttempt | Delivery;
  const seen = new Map<string, Row>();
  const conflicts: { place: string; first: Row; later: Row }[] = [];
  const acknowledged = attempts.filter((attempt) => attempt.outcome === 'SEND_OK');
  for (const row of [...acknowledged, ...deliveries]) {
    const place = queueOffsetName(row);
    const first = seen.get(place);
    if (first === undefined) seen.set(place, row);
    else if (first.key !== row.key) conflicts.push({ place, first, later: row });
  }
  if (conflicts.length === 0) return [];
  // Determine the affected message of each conflict. An acknowledged message is entitled to its offset, so if an
  // unacknowledged message was read there, that is the misplaced message.
  const keys = new Set(acknowledged.map(({ key }) => key));
  const affected = conflicts.map(({ first, later }) => (keys.has(first.key) && !keys.has(later.key) ? later : first));
  const rows = conflicts.map(({ place, first, later }) => ({ place, firstKey: first.key, laterKey: later.key }));
  return violationsFromRows('one-value-per-place', rows, 'queue offsets returned different messages', {
    keys: affected.map(({ key }) => key),
    ...(affected.every((row) => 'readMs' in row) && deliveryMarks(affected)),
  });
}

/**
 * Checks that, within a queue, a message sent after the same producer's earlier send was acknowledged has a larger
 * offset. Concurrent sends have no order, because a broker handles a connection's requests concurrently.
 */
export function checkOrderWithinQueue(attempts: readonly SendAttempt[]): Violation[] {
  // A stored but unacknowledged message may be truncated in a failover, and its offset reused.
  const acknowledged = attempts.filter(({ outcome, queueOffset }) => outcome === 'SEND_OK' && queueOffset !== null);
  const found: SendAttempt[][] = [];
  for (const rows of Map.groupBy(acknowledged, (row) => `${row.producer} in ${queueName(row)}`).values()) {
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
  return occurrenceViolations(
    'order-within-queue',
    found.flat(),
    'messages of a producer are out of order in a queue',
    found.length,
  );
}

/** Checks that a broker serves each queue in the order of its offsets. */
export function checkOffsetsAscend(stored: readonly Delivery[]): Violation[] {
  const disordered = stored.filter((row, i) => {
    const before = stored[i - 1];
    return (
      before !== undefined &&
      before.address === row.address &&
      before.topic === row.topic &&
      before.queueId === row.queueId &&
      before.queueOffset >= row.queueOffset
    );
  });
  return violationsFromRows(
    'order-within-queue',
    disordered,
    'messages follow one with the same or a higher queue offset',
  );
}

/** Attempts without a response whose message was stored. They are counted, but are never a violation. */
export function storedWithoutResponse(attempts: readonly SendAttempt[], log: readonly Delivery[]): SendAttempt[] {
  const readable = new Set(log.map((row) => row.key));
  return attempts.filter((attempt) => attempt.outcome === 'unknown' && readable.has(attempt.key));
}

export function queueOffsetName(row: Pick<SendAttempt, 'topic' | 'brokerName' | 'queueId' | 'queueOffset'>): string {
  return `${queueName(row)}@${row.queueOffset}`;
}

/** Drops repeated reads of the same message at the same offset, including reads from different replicas. */
export function withoutRepeatedReads(log: readonly Delivery[]): Delivery[] {
  const places = new Map<string, Delivery>();
  for (const row of log) places.set(`${queueOffsetName(row)} ${row.key}`, row);
  return [...places.values()];
}

/** Checks that each of these acknowledged messages is at the offset of its acknowledgement. */
export function checkAtAcknowledgedOffset(
  acknowledged: readonly SendAttempt[],
  stored: readonly Delivery[],
): Violation[] {
  const rowsByKey = Map.groupBy(stored, ({ key }) => key);
  const moved = acknowledged.flatMap((send) => {
    const places = (rowsByKey.get(send.key) ?? []).map(queueOffsetName);
    const acknowledgedAt = queueOffsetName(send);
    return places.includes(acknowledgedAt) ? [] : [{ key: send.key, acknowledgedAt, places }];
  });
  return violationsFromRows('one-value-per-place', moved, 'acknowledged messages are not at the acknowledged offset');
}
