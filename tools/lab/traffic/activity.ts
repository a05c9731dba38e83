import { ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import type { ConsumerProgress, Delivery, SendAttempt } from '../judge/history/ledger.ts';
import type { TrafficTimes } from '../judge/history/timeline-reading.ts';

type Send = Pick<SendAttempt, 'topic' | 'brokerName' | 'sentMs' | 'outcome'> & {
  readonly queueId?: number | null;
  readonly code?: number | null;
};

/**
 * The sends, deliveries and offsets of some clients so far. Every kind of traffic reports them in this form to the
 * checks of a broker group's progress.
 */
export interface TrafficActivity {
  readonly sends: readonly Send[];
  readonly deliveries: readonly Delivery[];
  readonly offsets: readonly ConsumerProgress[];
  /** The topics whose messages a consumer reads as soon as they are stored. */
  readonly consumed: readonly string[];
  /** The topics to which messages are currently being sent. */
  readonly sending: readonly string[];
  /** When a NameServer had no route for the clients' topic. Running clients keep their last route, and notice nothing. */
  readonly unroutedMs?: readonly number[];
}

/**
 * Returns the times of sends and deliveries since `sinceMs`, for each topic for which the broker group has ever
 * accepted a message.
 * @param others the names of the cluster's other broker groups, whose rows are ignored
 */
export function topicFlowsSince(
  { sends, deliveries, consumed, unroutedMs = [] }: TrafficActivity,
  others: ReadonlySet<string>,
  sinceMs: number,
): TrafficTimes[] {
  // Exclude the other groups instead of selecting this one, because a send that found no route names no group.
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
    const refused = failed?.filter(isRefusedWithoutLoad) ?? [];
    const flow: TrafficTimes = {
      topic,
      acknowledgedMs: recent(acknowledged.map(({ sentMs }) => sentMs)),
      failedMs: recent(failed?.map(({ sentMs }) => sentMs)),
      beganMs: topicSends[0]!.sentMs,
      refusedMs: recent([...refused.map(({ sentMs }) => sentMs), ...unroutedMs]),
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

const isRefusedWithoutLoad = ({ outcome, code }: Send) => outcome === 'refused' && code !== ResponseCode.SYSTEM_BUSY;

/**
 * Returns the queues whose sends failed during a second in which their topic accepted other sends. The flow of the
 * whole topic would hide those failures.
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
