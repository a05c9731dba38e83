import type { ConsumerProgress, Delivery, SendAttempt } from '../judge/history/ledger.ts';
import type { Flow } from '../judge/history/timeline-reading.ts';

type Send = Pick<SendAttempt, 'topic' | 'brokerName' | 'sentMs' | 'outcome'> & { readonly queueId?: number | null };

/**
 * What some clients have done so far. The checks of a group's progress take it in this form from every kind of traffic.
 */
export interface Activity {
  readonly sends: readonly Send[];
  readonly deliveries: readonly Delivery[];
  readonly offsets: readonly ConsumerProgress[];
  /** The topics whose messages a consumer reads as soon as they are stored. */
  readonly consumed: readonly string[];
  /** The topics that get messages now. */
  readonly sending: readonly string[];
}

/**
 * The flow of each topic that the group has ever accepted a message for.
 * @param others the other groups of the cluster
 */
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
  return [...byTopic(sends)].flatMap(([topic, topicSends]) => {
    const { acknowledged, failed } = Object.groupBy(topicSends, ({ outcome }) =>
      outcome === 'SEND_OK' ? 'acknowledged' : 'failed',
    );
    if (acknowledged === undefined) return [];
    const flow: Flow = {
      topic,
      acknowledgedMs: recent(acknowledged.map(({ sentMs }) => sentMs)),
      failedMs: recent(failed?.map(({ sentMs }) => sentMs)),
      deliveredMs: consumed.includes(topic) ? recent(delivered.get(topic)?.map(({ readMs }) => readMs)) : undefined,
    };
    const ofQueues = refusingQueues(acknowledged, failed ?? []).map(({ queueId, acknowledgedMs, failedMs }) => ({
      topic: `${topic} (queue ${queueId})`,
      acknowledgedMs: recent(acknowledgedMs),
      failedMs: recent(failedMs),
    }));
    return [flow].concat(ofQueues);
  });
}

/**
 * The queues whose sends failed in a second in which their topic accepted others, so that the topic's flow hides the
 * failures.
 */
function refusingQueues(acknowledged: readonly Send[], failed: readonly Send[]) {
  const secondOf = ({ sentMs }: Send) => Math.floor(sentMs / 1000);
  const timesOf = (sends: readonly Send[]) => sends.map(({ sentMs }) => sentMs);
  const served = new Set(acknowledged.map(secondOf));
  const hidden = failed.filter((send) => served.has(secondOf(send)));
  const accepted = Map.groupBy(acknowledged, ({ queueId }) => queueId);
  return [...Map.groupBy(hidden, ({ queueId }) => queueId)].flatMap(([queueId, sends]) =>
    accepted.has(queueId) ? { queueId, acknowledgedMs: timesOf(accepted.get(queueId)!), failedMs: timesOf(sends) } : [],
  );
}
