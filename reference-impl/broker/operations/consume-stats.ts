// The ConsumeStats body of the responses to requests 208 and 317:
// {"consumeTps":double,"offsetTable":{<queue>:{"brokerOffset","consumerOffset","lastTimestamp","pullOffset"}}}
// The keys of `offsetTable` are MessageQueue objects. Only the new release has `pullOffset`.
import { JavaDouble } from '../../base/fastjson-writer.ts';
import type { Broker } from '../broker.ts';
import type { MessageQueue } from '../clients/queue-locks.ts';

export interface OffsetWrapper {
  readonly brokerOffset: number;
  readonly consumerOffset: number;
  /** The store time of the last consumed message in ms, or 0 if there is none. */
  readonly lastTimestamp: number;
  /** The offset that the group will pull next. Only release 5 reports it. */
  readonly pullOffset?: number;
}

export interface ConsumeStats {
  readonly consumeTps: JavaDouble;
  readonly offsetTable: ReadonlyMap<MessageQueue, OffsetWrapper>;
}

/**
 * Computes a group's progress in `topics`, which must exist.
 * @param ofBroker true for GET_BROKER_CONSUME_STATS, which covers the write queues and reports no pull offsets
 */
export function computeConsumeStats(
  broker: Broker,
  group: string,
  topics: readonly string[],
  ofBroker = false,
): ConsumeStats {
  const offsetTable = new Map<MessageQueue, OffsetWrapper>();
  let tps = 0;
  for (const topic of topics) {
    const { readQueueNums, writeQueueNums } = broker.topics.get(topic)!;
    for (let queueId = 0; queueId < (ofBroker ? writeQueueNums : readQueueNums); queueId++) {
      const offsets = offsetsOf(broker, group, topic, queueId);
      const isPullKnown = !ofBroker || offsets.pullOffset === undefined;
      offsetTable.set(
        brokerMessageQueue(broker, topic, queueId),
        isPullKnown ? offsets : { ...offsets, pullOffset: 0 },
      );
    }
    tps += broker.stats.consumeTps(topic, group);
  }
  return { consumeTps: new JavaDouble(tps), offsetTable };
}

/** Builds a MessageQueue with its fields in the order of the Java class. */
export function brokerMessageQueue({ config }: Broker, topic: string, queueId: number): MessageQueue {
  return { brokerName: config.brokerName, queueId, topic };
}

function offsetsOf(
  { store, offsets, mappings, release }: Broker,
  group: string,
  topic: string,
  queueId: number,
): OffsetWrapper {
  // Choose the offset to report if the group has none. For a static topic it is -1, which lets mqadmin find the
  // physical queue in which the group does have an offset.
  const none = mappings.get(topic) === undefined ? 0 : -1;
  const consumerOffset = Math.max(none, offsets.query(group, topic, queueId));
  const shared = {
    brokerOffset: Math.max(0, store.maxOffsetInQueue(topic, queueId)),
    consumerOffset,
    lastTimestamp: consumerOffset > 0 ? Math.max(0, store.storeTimestampAt(topic, queueId, consumerOffset - 1)) : 0,
  };
  if (release === 'old') return shared;
  return { ...shared, pullOffset: Math.max(consumerOffset, offsets.pulled(group, topic, queueId)) };
}
