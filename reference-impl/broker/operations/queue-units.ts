// Response body of QUERY_CONSUME_QUEUE (321):
//   filterData text? | maxQueueIndex | minQueueIndex | queueData [{eval, physicOffset, physicSize, tagsCode}]
//   | subscriptionData? (the group's SubscriptionData, if it is online)
// filterData is the named group's SQL92 filter as JSON, or `null`, or a note that the group is offline.
import { decodeProperties, tagsCodeOf } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { queryConsumeQueue } from '../../remoting/commands/admin/query-consume-queue.ts';
import { decodeHeader, required } from '../../remoting/header.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import { jsonResponse, unsetRemark } from '../answers.ts';
import type { Broker } from '../broker.ts';
import { subscriptionFields } from '../clients/subscription.ts';

/**
 * The most entries that one response lists, and the most message bytes that are read for it. Messages must be read
 * because each entry is derived from its message.
 */
const queueUnitsMax = 1024;
const messageBytesMax = 64 * 1024 * 1024;

export function queryQueueEntries(broker: Broker, extFields: ExtFields | null): ResponseInit {
  const { store } = broker;
  const header = decodeHeader(queryConsumeQueue.request, extFields);
  const topic = required(header.topic, 'topic');
  const { queueId, index, count } = {
    queueId: header.queueId ?? 0,
    index: header.index ?? 0,
    count: header.count ?? 0,
  };
  const isKnown = [...store.queues()].some((queue) => queue.topic === topic && queue.queueId === queueId);
  if (!isKnown) return { code: ResponseCode.SYSTEM_ERROR, remark: `${queueId}@${topic} is not exist!` };
  const maxQueueIndex = store.maxOffsetInQueue(topic, queueId);
  const minQueueIndex = store.minOffsetInQueue(topic, queueId);
  if (index < minQueueIndex || index >= maxQueueIndex) {
    return { code: ResponseCode.SUCCESS, remark: `Index ${index} of ${queueId}@${topic} is not exist!` };
  }
  const queueData = unitsFrom(broker, topic, queueId, index, Math.min(count, queueUnitsMax));
  const { filterData, subscriptionData } = subscribed(broker, topic, header.consumerGroup);
  const answer = jsonResponse({ filterData, maxQueueIndex, minQueueIndex, queueData, subscriptionData });
  return { ...answer, remark: unsetRemark };
}

function unitsFrom({ store }: Broker, topic: string, queueId: number, index: number, count: number): object[] {
  const units: object[] = [];
  let bytes = 0;
  for (let offset = index; units.length < count && bytes < messageBytesMax;) {
    const { status, records, nextBeginOffset } = store.getMessages(topic, queueId, offset, count - units.length, null);
    if (status !== 'FOUND') break;
    units.push(...records.map(queueUnit));
    bytes += records.reduce((sum, record) => sum + record.length, 0);
    offset = nextBeginOffset;
  }
  return units;
}

function queueUnit(record: Buffer) {
  const { physicalOffset, size, properties } = decodeRecord(record);
  const tagsCode = tagsCodeOf(decodeProperties(properties).get('TAGS'));
  return { eval: false, physicOffset: physicalOffset, physicSize: size, tagsCode };
}

function subscribed({ clients, filters }: Broker, topic: string, group: string | null) {
  if (group === null) return {};
  const subscription = clients.subscriptionOf(group, topic);
  if (subscription === undefined) return { filterData: `${group}@${topic} is not online!` };
  return { filterData: filters.textOf(topic, group), subscriptionData: subscriptionFields(subscription) };
}
