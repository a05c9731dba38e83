import { SwitchlabError } from '../../base/errors.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import type { SendMessageHeader } from '../../remoting/commands/produce/send-message.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import type { ResponseInit } from '../../remoting/types.ts';
import type { Broker } from '../broker.ts';
import { appendFaqLink } from '../help-link.ts';
import { Perm, ReadWrite, newTopicConfig, topicConfigText } from '../topics/topic-config.ts';
import { AUTO_CREATE_TEMPLATE, topicsClosedToSends, RETRY_PREFIX, topicNameRefusal } from '../topics/topic-name.ts';

/**
 * The topic that a send goes to, or the response that refuses the send. If `created` is true, the topic is not yet
 * registered with the NameServers.
 */
export type TargetTopic =
  { readonly topic: TopicConfig; readonly created: boolean } | { readonly refusal: ResponseInit };

/**
 * Validates a send's topic, making the checks in the same order as Apache RocketMQ, and creates the topic if
 * auto-creation is allowed.
 */
export function resolveTargetTopic(broker: Broker, header: SendMessageHeader): TargetTopic {
  const { config, topics, release } = broker;
  if (config.startAcceptSendRequestTimeStamp > 0 && broker.clock.nowMs() < config.startAcceptSendRequestTimeStamp) {
    const since = localTime(config.startAcceptSendRequestTimeStamp);
    return refuse(ResponseCode.SYSTEM_ERROR, `broker unable to service, until ${since}`);
  }
  const known = topics.get(header.topic);
  if ((config.brokerPermission & Perm.WRITE) === 0 && known?.order === true) {
    return refuse(ResponseCode.NO_PERMISSION, `the broker[${config.brokerIP1}] sending message is forbidden`);
  }
  if (known !== undefined && !topicsClosedToSends.has(header.topic)) return { topic: known, created: false };
  const illegal = topicNameRefusal(header.topic);
  if (illegal !== null) return refuse(invalidParameterCode(broker), illegal);
  if (topicsClosedToSends.has(header.topic)) {
    return refuse(ResponseCode.NO_PERMISSION, `Sending message to topic[${header.topic}] is forbidden.`);
  }
  const topic = createTopic(broker, header);
  if (topic !== null) return { topic, created: true };
  return refuse(
    ResponseCode.TOPIC_NOT_EXIST,
    appendFaqLink(`topic[${header.topic}] not exist, apply first please!`, release),
  );
}

/** Formats as `2026-01-31 09:46:39,999` in local time. */
function localTime(ms: number): string {
  const date = new Date(ms);
  date.setMinutes(date.getMinutes() - date.getTimezoneOffset());
  return date.toISOString().replace('T', ' ').replace('.', ',').slice(0, -1);
}

export function illegalQueueIdRefusal(
  broker: Broker,
  topic: TopicConfig,
  queueId: number,
  producer: string,
): ResponseInit | null {
  if (queueId < Math.max(topic.readQueueNums, topic.writeQueueNums)) return null;
  const text = topicConfigText(topic, broker.release);
  const remark = `request queueId[${queueId}] is illegal, ${text} Producer: ${producer}`;
  return { code: invalidParameterCode(broker), remark };
}

/** The response code for an invalid parameter, which only release 5 distinguishes from SYSTEM_ERROR. */
export function invalidParameterCode(broker: Broker): ResponseCode {
  return broker.release === 'new' ? ResponseCode.INVALID_PARAMETER : ResponseCode.SYSTEM_ERROR;
}

function createTopic(broker: Broker, header: SendMessageHeader): TopicConfig | null {
  const { topics, config } = broker;
  let template = topics.get(header.defaultTopic);
  // If auto-creation is off, remove the INHERIT permission from the template topic. As in Apache RocketMQ, the template
  // then stays unusable even after `autoCreateTopicEnable` is turned on again.
  if (template?.topicName === AUTO_CREATE_TEMPLATE && !config.autoCreateTopicEnable && template.perm !== ReadWrite) {
    template = { ...template, perm: ReadWrite };
    topics.put(template);
  }
  if (template !== undefined && (template.perm & Perm.INHERIT) !== 0) {
    if (Number.isNaN(header.defaultTopicQueueNums)) {
      throw new SwitchlabError('HEADER_FIELD_ILLEGAL', 'The header does not say how many queues the new topic has.');
    }
    const queues = Math.max(0, Math.min(header.defaultTopicQueueNums, template.writeQueueNums));
    const plain = newTopicConfig(header.topic, queues, template.perm & ~Perm.INHERIT, header.unitMode ? 1 : 0);
    const created = { ...plain, topicFilterType: template.topicFilterType };
    topics.put(created);
    return created;
  }
  if (!header.topic.startsWith(RETRY_PREFIX)) return null;
  // Always create a retry topic, because a consumer whose send-back fails sends the message directly to that topic.
  const retryTopic = newTopicConfig(header.topic, 1, ReadWrite, header.unitMode ? 2 : 0);
  topics.put(retryTopic);
  return retryTopic;
}

function refuse(code: ResponseCode, remark: string): TargetTopic {
  return { refusal: { code, remark } };
}
