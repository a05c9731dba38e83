import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { cloneGroupOffset } from '../../remoting/commands/offsets/clone-group-offset.ts';
import { queryCorrectionOffset } from '../../remoting/commands/offsets/query-correction-offset.ts';
import { decodeHeader, required } from '../../remoting/header.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import { jsonResponse } from '../answers.ts';
import type { Broker, RequestHandlersByCode } from '../broker.ts';

export function offsetToolHandlers(broker: Broker): RequestHandlersByCode {
  return {
    [RequestCode.QUERY_CORRECTION_OFFSET]: ({ extFields }) => correctionOffsets(broker, extFields),
    [RequestCode.CLONE_GROUP_OFFSET]: ({ extFields }) => cloneOffsets(broker, extFields),
  };
}

const longMax = 2n ** 63n - 1n;

/**
 * Returns each queue's smallest offset over all groups, or Long.MAX_VALUE if the offset of `compareGroup` is smaller
 * still. The groups in `filterGroups` are merely left out of the calculation, whereas Apache RocketMQ deletes their
 * offsets.
 */
function correctionOffsets({ offsets, store, release }: Broker, extFields: ExtFields | null): ResponseInit {
  const header = decodeHeader(queryCorrectionOffset.request, extFields);
  const topic = required(header.topic, 'topic');
  const leftOut = new Set(header.filterGroups?.split(','));
  const smallest = new Map<number, number | bigint>();
  for (const group of offsets.groupsOf(topic).filter((name) => !leftOut.has(name))) {
    for (const [queueId, offset] of offsets.queues(group, topic)) {
      if (offset < store.minOffsetInQueue(topic, queueId)) continue;
      if (offset < (smallest.get(queueId) ?? Infinity)) smallest.set(queueId, offset);
    }
  }
  // Release 4.9 swaps topic and group in this lookup, and so finds no offsets.
  const compared = release === 'new' && header.compareGroup ? offsets.queues(header.compareGroup, topic) : [];
  for (const [queueId, offset] of compared) if ((smallest.get(queueId) ?? 0) > offset) smallest.set(queueId, longMax);
  return jsonResponse({ correctionOffsets: smallest });
}

/** Copies a group's offsets. Unless `offline` is set, skips the topics that an online group does not subscribe to. */
function cloneOffsets({ offsets, topics, clients }: Broker, extFields: ExtFields | null): ResponseInit {
  const header = decodeHeader(cloneGroupOffset.request, extFields);
  const { srcGroup: from, destGroup: to } = header;
  // The source group is required if its subscriptions must be checked.
  if (header.topic?.trim() && header.offline !== true) required(from, 'srcGroup');
  if (from === null || to === null) return { code: ResponseCode.SUCCESS };
  for (const topic of header.topic?.trim() ? [header.topic] : offsets.topicsOf(from)) {
    const isSubscribed = header.offline === true || !clients.isUnsubscribed(from, topic);
    if (topics.get(topic) === undefined || !isSubscribed) continue;
    for (const [queueId, offset] of offsets.queues(from, topic)) offsets.assign(to, topic, queueId, offset);
  }
  return { code: ResponseCode.SUCCESS };
}
