import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import type { Broker } from '../broker.ts';
import { appendFaqLink } from '../help-link.ts';
import { Perm } from '../topics/topic-config.ts';

export interface PopTarget {
  readonly consumerGroup: string;
  readonly topic: string;
  /** The queue to read. A negative id means any queue. */
  readonly queueId: number;
}

type TopicOrRefusal = { readonly topic: TopicConfig } | { readonly refusal: ResponseInit };

/**
 * Runs the checks that POP, PEEK, NOTIFICATION and POLLING_INFO share, in Apache RocketMQ's order. Returns the topic's
 * configuration or a refusal.
 * @param refusalFields the header fields to send with a refusal
 */
export function checkPopTarget(
  broker: Broker,
  place: PopTarget,
  consumer: string,
  refusalFields: ExtFields,
): TopicOrRefusal {
  const { release, groups, topics } = broker;
  const refuse = (code: ResponseCode, remark: string) => ({ refusal: { code, remark, extFields: refusalFields } });
  const topic = topics.get(place.topic);
  if (topic === undefined) return refuse(ResponseCode.TOPIC_NOT_EXIST, unknownTopic(broker, place.topic));
  if ((topic.perm & Perm.READ) === 0) {
    return refuse(ResponseCode.NO_PERMISSION, `the topic[${place.topic}] peeking message is forbidden`);
  }
  if (place.queueId >= topic.readQueueNums) {
    return refuse(ResponseCode.INVALID_PARAMETER, illegalQueue(place, topic, consumer));
  }
  const group = groups.findOrCreate(place.consumerGroup);
  if (group === undefined) {
    const remark = appendFaqLink(`subscription group [${place.consumerGroup}] does not exist, `, release);
    return refuse(ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST, remark);
  }
  if (!group.consumeEnable) {
    return refuse(ResponseCode.NO_PERMISSION, `subscription group no permission, ${place.consumerGroup}`);
  }
  return { topic };
}

/**
 * Returns a refusal if the broker lacks read permission, or null.
 * @param what the operation to name in the remark
 */
export function readPermissionRefusal({ config }: Broker, what: string, refusalFields: ExtFields): ResponseInit | null {
  if ((config.brokerPermission & Perm.READ) !== 0) return null;
  const remark = `the broker[${config.brokerIP1}] ${what} message is forbidden`;
  return { code: ResponseCode.NO_PERMISSION, remark, extFields: refusalFields };
}

/** A popped message, as identified by an acknowledgement or an invisible time change. */
export interface PoppedMessageRef extends PopTarget {
  readonly offset: number;
}

/**
 * Runs the checks that ACK_MESSAGE and CHANGE_MESSAGE_INVISIBLETIME share. Returns a refusal, or null.
 * @param offsetEnd 1 to accept the queue's max offset as well, otherwise 0
 */
export function checkPoppedMessage(
  broker: Broker,
  place: PoppedMessageRef,
  consumer: string,
  offsetEnd: 0 | 1,
): ResponseInit | null {
  const { store, topics } = broker;
  const { topic, queueId, offset } = place;
  const known = topics.get(topic);
  if (known === undefined) return { code: ResponseCode.TOPIC_NOT_EXIST, remark: unknownTopic(broker, topic) };
  if (queueId < 0 || queueId >= known.readQueueNums) {
    return { code: ResponseCode.MESSAGE_ILLEGAL, remark: illegalQueue(place, known, consumer) };
  }
  const min = store.minOffsetInQueue(topic, queueId);
  const max = store.maxOffsetInQueue(topic, queueId);
  if (offset >= min && offset < max + offsetEnd) return null;
  const remark = `offset is illegal, key:${topic}@${queueId}, commit:${offset}, store:${min}~${max}`;
  return { code: ResponseCode.NO_MESSAGE, remark };
}

function unknownTopic({ release }: Broker, topic: string): string {
  return appendFaqLink(`topic[${topic}] not exist, apply first please! `, release);
}

function illegalQueue({ queueId }: PopTarget, { topicName, readQueueNums }: TopicConfig, consumer: string): string {
  return `queueId[${queueId}] is illegal, topic:[${topicName}] topicConfig.readQueueNums:[${readQueueNums}] consumer:[/${consumer}]`;
}
