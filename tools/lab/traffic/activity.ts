import type { ConsumerProgress, Delivery, SendAttempt } from '../judge/history/ledger.ts';
import type { Flow } from '../judge/history/timeline-reading.ts';

/** What some clients have done so far. The checks of a group's progress take it in this form from every kind of traffic. */
export interface Activity {
  readonly sends: readonly Pick<SendAttempt, 'topic' | 'brokerName' | 'sentMs' | 'outcome'>[];
  readonly deliveries: readonly Delivery[];
  readonly offsets: readonly ConsumerProgress[];
  /** The topics whose messages a consumer reads as soon as they are stored. */
  readonly consumed: readonly string[];
  /** The topics that get messages now. */
  readonly sending: readonly string[];
}

/** The flow of each topic that the group has ever accepted a message for. @param others the other groups of the cluster */
export function flowsOf(
  { sends, deliveries, consumed }: Activity,
  others: ReadonlySet<string>,
  sinceMs: number,
): Flow[] {
  // A send that found no route names no group.
  const byTopic = <Row extends Pick<Delivery, 'topic' | 'brokerName'>>(rows: readonly Row[]) =>
    Map.groupBy(
      rows.filter(({ brokerName }) => !others.has(brokerName)),
      ({ topic }) => topic,
    );
  const recent = (times: readonly number[] = []) => times.filter((ms) => ms >= sinceMs).sort((a, b) => a - b);
  const delivered = byTopic(deliveries);
  return [...byTopic(sends)].flatMap(([topic, own]) => {
    const { acknowledged, failed } = Object.groupBy(own, ({ outcome }) =>
      outcome === 'SEND_OK' ? 'acknowledged' : 'failed',
    );
    if (acknowledged === undefined) return [];
    return {
      topic,
      acknowledgedMs: recent(acknowledged.map(({ sentMs }) => sentMs)),
      failedMs: recent(failed?.map(({ sentMs }) => sentMs)),
      deliveredMs: consumed.includes(topic) ? recent(delivered.get(topic)?.map(({ readMs }) => readMs)) : undefined,
    };
  });
}
