import { encodeProperties } from '../../message/properties.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import type { Broker } from '../broker.ts';
import { OFFSET_MOVED_TOPIC } from '../topics/topic-name.ts';
import type { PullRequest } from './pull-request.ts';

/** Writes the OFFSET_MOVED_EVENT message with which release 4.9 records each corrected offset. */
export function recordOffsetMoved(broker: Broker, pull: PullRequest, offsetNew: number): void {
  const { store, storeHost, config, release } = broker;
  if (!store.writeable) return;
  const { consumerGroup, topic, queueId, queueOffset: offsetRequest } = pull;
  const messageQueue = { brokerName: config.brokerName, queueId, topic };
  const properties = new Map([
    ['KEYS', consumerGroup],
    ['DELAY', '0'],
    ['TAGS', consumerGroup],
  ]);
  store.append({
    topic: OFFSET_MOVED_TOPIC,
    queueId: 0,
    flag: 0,
    sysFlag: 0,
    bornTimestamp: broker.clock.nowMs(),
    bornHost: storeHost,
    storeHost,
    reconsumeTimes: 0,
    preparedTransactionOffset: 0,
    body: Buffer.from(writeFastjson({ consumerGroup, messageQueue, offsetNew, offsetRequest })),
    properties: encodeProperties(properties, release),
  });
}
