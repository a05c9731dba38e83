import type { StoredMessage } from '../types.ts';
import { decodeProperties, PropertyName } from '../properties.ts';
import { readNewestMessages, type PendingMessageSource } from './source.ts';
import { REVIVE_TOPIC_PREFIX, type PendingTimerMessages } from './timer-messages.ts';

// The three kinds of POP record, distinguished by their tag. All of them reach the revive topic as timer messages:
//   ck    delivered messages  {"t":topic,"c":group,"q":queue,"so":start,"pt":ms,"it":ms,"bn":broker,"n":count,
//                              "d":[offset - so, …]}
//   ack   one acknowledgement  {"ao":offset}, plus t, c, q, so, pt and bn of its checkpoint
//   bAck  a batch of acks      {"aol":[offset, …]}, plus the same fields

const REVIVE_GROUP = 'CID_RMQ_SYS_REVIVE_GROUP';

interface PopBody {
  readonly t: string;
  readonly c: string;
  readonly q: number;
  readonly so: number;
  readonly pt: number;
  readonly it?: number;
  readonly bn: string;
  readonly n?: number;
  readonly d?: readonly number[];
  readonly ao?: number;
  readonly aol?: readonly number[];
}

/** Messages of one queue that a consumer group has popped but not acknowledged. */
export interface UnackedPopCheckPoint {
  readonly topic: string;
  readonly consumerGroup: string;
  readonly queueId: number;
  readonly queueOffsets: readonly number[];
  /** When the messages become visible again, in ms since the epoch. */
  readonly untilMs: number;
}

/**
 * Finds the checkpoints that have unacknowledged messages. `inTimer` supplies the records that have not reached the
 * revive topic yet.
 */
export function findUnackedCheckPoints(
  source: PendingMessageSource,
  inTimer: PendingTimerMessages,
  recordsMax: number,
): { readonly open: readonly UnackedPopCheckPoint[]; readonly isAll: boolean } {
  const queues = [...source.store.queues()].filter(({ topic }) => topic.startsWith(REVIVE_TOPIC_PREFIX));
  const read = queues.map(({ topic, queueId }) =>
    readNewestMessages(source.store, topic, queueId, source.committed(REVIVE_GROUP, topic, queueId), recordsMax),
  );
  const acknowledged = new Map<string, Set<number>>();
  const checkPoints = new Map<string, PopBody>();
  const records = read.reduce<readonly StoredMessage[]>((all, { messages }) => all.concat(...messages), inTimer.ofPop);
  for (const { properties, body } of records) {
    const pop = JSON.parse(body.toString()) as PopBody;
    const id = [pop.t, pop.c, pop.q, pop.so, pop.pt, pop.bn].join('@');
    if (decodeProperties(properties).get(PropertyName.TAGS) === 'ck') checkPoints.set(id, pop);
    else {
      const offsets = acknowledged.get(id) ?? new Set();
      acknowledged.set(id, offsets);
      for (const offset of pop.aol ?? [pop.ao!]) offsets.add(offset);
    }
  }
  const open = [...checkPoints].flatMap(([id, pop]) => {
    const queueOffsets = offsetsOf(pop).filter((offset) => !acknowledged.get(id)?.has(offset));
    if (queueOffsets.length === 0) return [];
    return { topic: pop.t, consumerGroup: pop.c, queueId: pop.q, queueOffsets, untilMs: pop.pt + (pop.it ?? 0) };
  });
  return { open, isAll: inTimer.isAll && read.every(({ isAll }) => isAll) };
}

/**
 * Returns the queue offsets of a checkpoint's messages. Early releases omit the list `d`, in which case the offsets are
 * consecutive.
 */
function offsetsOf({ so, n = 0, d = [] }: PopBody): number[] {
  return d.length > 0 ? d.map((distance) => so + distance) : Array.from({ length: n }, (_, i) => so + i);
}
