import { SwitchlabError } from '../../../../reference-impl/base/errors.ts';
import type { Operator } from '../../../../reference-impl/client/operator.ts';
import type { QueueRange } from '../../../../reference-impl/client/pull.ts';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { deliveryWithStoreTime } from '../deliveries.ts';
import type { ServedQueue, QueueEntry } from '../../judge/invariants/replica-differences.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';

const entriesPerRequest = 1_000;

export interface ServingBroker {
  readonly brokerName: string;
  readonly address: string;
}

/**
 * Reads the queues of these topics from one broker. A topic that the broker lacks yields no queues. Reading a damaged
 * queue stops at the first undecodable or missing response. Throws if the broker does not respond.
 * @param earlier the result of an earlier read from this broker, to which only the new messages are added
 */
export async function readQueues(
  operator: Operator,
  broker: ServingBroker,
  topics: readonly string[],
  earlier: readonly ServedQueue[] = [],
): Promise<ServedQueue[]> {
  const ofTopic = async (topic: string) => {
    const spans = await spansOf(operator, broker.address, topic);
    const queues: ServedQueue[] = [];
    for (const {
      queue: { queueId },
      minOffset,
      maxOffset,
    } of spans) {
      const name = `${topic}/${queueId}`;
      const messages = [...(earlier.find((earlierQueue) => earlierQueue.name === name)?.messages ?? [])];
      const range = {
        topic,
        queueId,
        fromOffset: (messages.at(-1)?.queueOffset ?? minOffset - 1) + 1,
        toOffset: maxOffset,
      };
      try {
        for await (const some of readWithoutSkips(operator, broker.address, range))
          messages.push(...some.map((message) => entryOf(message, broker)));
      } catch (thrown) {
        if (!(await isDamage(thrown, operator, broker.address, range))) throw thrown;
      }
      queues.push({ name, minOffset, maxOffset, messages });
    }
    return queues;
  };
  return (await Promise.all(topics.map(ofTopic))).flat();
}

/**
 * Like `readQueues`, but for a slave that does not serve consumers. Returns only the commit log offsets that the queue
 * entries point to, and no messages.
 */
export async function readQueueEntries(
  operator: Operator,
  address: string,
  topics: readonly string[],
): Promise<ServedQueue[]> {
  const queues: ServedQueue[] = [];
  for (const topic of topics)
    for (const { queue, minOffset, maxOffset } of await spansOf(operator, address, topic)) {
      const range = { topic, queueId: queue.queueId, fromOffset: minOffset, toOffset: maxOffset };
      const physicalOffsets = await entriesOf(operator, address, range);
      queues.push({ name: `${topic}/${queue.queueId}`, minOffset, maxOffset, messages: [], physicalOffsets });
    }
  return queues;
}

async function entriesOf(operator: Operator, address: string, range: QueueRange): Promise<number[]> {
  const { topic, queueId, fromOffset, toOffset } = range;
  const entries: number[] = [];
  while (fromOffset + entries.length < toOffset) {
    const index = fromOffset + entries.length;
    const page = await operator.queueEntries(address, { topic, queueId, index, count: entriesPerRequest });
    if (page.length === 0) break;
    entries.push(...page);
  }
  return entries;
}

async function spansOf(operator: Operator, address: string, topic: string): ReturnType<Operator['topicStats']> {
  return await operator.topicStats(address, topic).catch((thrown: unknown) => {
    if (refusalCode(thrown) === ResponseCode.TOPIC_NOT_EXIST) return [];
    throw thrown;
  });
}

/**
 * Reads a range of a queue, and resumes at the next offset whenever a response is empty. If the requested message has
 * just expired, a broker skips to the queue's next file, and so skips messages that it still has.
 */
async function* readWithoutSkips(
  operator: Operator,
  address: string,
  range: QueueRange,
): ReturnType<Operator['readQueue']> {
  for (let { fromOffset } = range, hasSkipped = true; hasSkipped;) {
    hasSkipped = false;
    for await (const some of operator.readQueue(address, { ...range, fromOffset })) {
      fromOffset = Math.max(fromOffset, some.at(-1)?.queueOffset ?? 0) + 1;
      hasSkipped = some.length === 0;
      if (hasSkipped) break;
      yield some;
    }
  }
}

function entryOf(message: StoredMessage, broker: ServingBroker): QueueEntry {
  const { readMs: _readMs, ...entry } = deliveryWithStoreTime(message, { ...broker, consumer: 'verdict' });
  return entry;
}

/**
 * Returns true if a failed read indicates a damaged queue. Apache's broker may fail or never answer a pull of an entry
 * that points into other data, while it still answers a pull at the end of the queue.
 */
async function isDamage(thrown: unknown, operator: Operator, address: string, range: QueueRange): Promise<boolean> {
  const codeOf = (error: unknown) =>
    refusalCode(error) === ResponseCode.SYSTEM_ERROR ? 'failed' : error instanceof SwitchlabError ? error.code : '';
  if (!['REMOTING_TIMEOUT', 'failed'].includes(codeOf(thrown))) return codeOf(thrown).endsWith('_MALFORMED');
  const readAll = async (part: QueueRange) => {
    for await (const _messages of readWithoutSkips(operator, address, part));
  };
  const read = (part: QueueRange) => readAll(part).then(() => 'answered', codeOf);
  const [again, atEnd] = await Promise.all([
    read(range),
    read({ ...range, fromOffset: range.toOffset, toOffset: range.toOffset + 1 }),
  ]);
  return again === codeOf(thrown) && atEnd === 'answered';
}
