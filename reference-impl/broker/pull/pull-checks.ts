import type { Release } from '../../base/release.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import { required } from '../../remoting/header.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import type { MessageFilter } from '../../store/types.ts';
import type { Broker } from '../broker.ts';
import { isTagType, parseSubscription, TAG_EXPRESSION_TYPE } from '../clients/subscription.ts';
import { appendFaqLink } from '../help-link.ts';
import { filterFromHeartbeat, filterFromRequest } from '../filters/pull-filter.ts';
import type { GroupConfig } from '../groups/group-config.ts';
import { isExemptFromPullRejection } from '../groups/system-groups.ts';
import { invalidParameterCode } from '../send/target-topic.ts';
import { Perm } from '../topics/topic-config.ts';
import { type PullRequest, PullSysFlag } from './pull-request.ts';

export interface ValidatedPull {
  readonly group: GroupConfig;
  readonly topic: TopicConfig;
  readonly filter: MessageFilter | null;
}

/** The `forbiddenType` values with which release 5 explains a NO_PERMISSION response. */
const Forbidden = { BROKER: 1, GROUP: 2, TOPIC: 3, BROADCASTING: 4, SUBSCRIPTION: 5 } as const;

/**
 * Validates a pull, making the checks in the same order as Apache RocketMQ.
 * @param lite whether the request is LITE_PULL_MESSAGE
 */
export function checkPull(
  broker: Broker,
  pull: PullRequest,
  lite: boolean,
  consumer: string,
): ValidatedPull | { readonly refusal: ResponseInit } {
  const { config, release } = broker;
  if ((config.brokerPermission & Perm.READ) === 0) {
    return forbidden(release, Forbidden.BROKER, `the broker[${config.brokerIP1}] pulling message is forbidden`);
  }
  if (lite && !config.litePullMessageEnable) {
    return forbidden(release, Forbidden.BROKER, `the broker[${config.brokerIP1}] for lite pull consumer is forbidden`);
  }
  const { consumerGroup, queueId } = pull;
  const group = broker.groups.findOrCreate(consumerGroup);
  if (group === undefined) {
    const remark = appendFaqLink(`subscription group [${consumerGroup}] does not exist, `, release);
    return refuse(ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST, remark);
  }
  if (!group.consumeEnable) {
    return forbidden(release, Forbidden.GROUP, `subscription group no permission, ${consumerGroup}`);
  }
  const topic = broker.topics.get(pull.topic);
  if (topic === undefined) {
    const remark = appendFaqLink(`topic[${pull.topic}] not exist, apply first please! `, release);
    return refuse(ResponseCode.TOPIC_NOT_EXIST, remark);
  }
  if ((topic.perm & Perm.READ) === 0) {
    return forbidden(release, Forbidden.TOPIC, `the topic[${pull.topic}] pulling message is forbidden`);
  }
  if (queueId < 0 || queueId >= topic.readQueueNums) {
    const remark =
      `queueId[${queueId}] is illegal, topic:[${pull.topic}] ` +
      `topicConfig.readQueueNums:[${topic.readQueueNums}] consumer:[/${consumer}]`;
    return refuse(invalidParameterCode(broker), remark);
  }
  const filtered = checkSubscription(broker, pull, group);
  if (!('refusal' in filtered) && isRejectedPull(broker, consumerGroup, consumer)) {
    const remark = "the consumer's group info not exist, or the pull consumer is rejected by server.";
    return refuse(ResponseCode.SUBSCRIPTION_NOT_EXIST, appendFaqLink(remark, release));
  }
  if (release === 'old' && pull.maxMsgNums < 0 && !('refusal' in filtered)) {
    return refuse(ResponseCode.SYSTEM_ERROR, `maxMsgNums is ${pull.maxMsgNums}`);
  }
  return 'refusal' in filtered ? filtered : { group, topic, filter: filtered.filter };
}

/** Whether `rejectPullConsumerEnable` rejects this consumer. Consumers that are already registered are exempt. */
function isRejectedPull({ release, config, clients }: Broker, group: string, consumer: string): boolean {
  if (release === 'old' || !config.rejectPullConsumerEnable || isExemptFromPullRejection(group)) return false;
  const online = clients.consumers.get(group);
  if (online === undefined) return true;
  const isMember = () => [...online.channels.keys()].some(({ remoteAddress }) => remoteAddress === consumer);
  return online.consumeType === 'CONSUME_ACTIVELY' && !isMember();
}

function checkSubscription(
  broker: Broker,
  pull: PullRequest,
  group: GroupConfig,
): ReturnType<typeof filterFromHeartbeat> {
  const { release } = broker;
  if ((pull.sysFlag & PullSysFlag.SUBSCRIPTION) !== 0) {
    const subscription = parseSubscription(pull.topic, pull.subscription, pull.expressionType);
    const isVersioned = pull.subVersion !== null || isTagType(subscription?.expressionType ?? TAG_EXPRESSION_TYPE);
    if (subscription === null || !isVersioned) {
      return refuse(ResponseCode.SUBSCRIPTION_PARSE_FAILED, "parse the consumer's subscription failed");
    }
    if (release === 'new') {
      const { consumerGroup, topic, subscription: expression, expressionType } = pull;
      broker.clients.requested.note(consumerGroup, topic, expression, expressionType, broker.clock.nowMs());
    }
    return filterFromRequest(broker, subscription);
  }
  const online = broker.clients.consumers.get(pull.consumerGroup);
  if (online === undefined) {
    return refuse(ResponseCode.SUBSCRIPTION_NOT_EXIST, appendFaqLink("the consumer's group info not exist", release));
  }
  if (!group.consumeBroadcastEnable && online.messageModel === 'BROADCASTING') {
    const remark = `the consumer group[${pull.consumerGroup}] can not consume by broadcast way`;
    return forbidden(release, Forbidden.BROADCASTING, remark);
  }
  if (broker.groups.isBarred(pull.consumerGroup, pull.topic)) {
    const remark = `the consumer group[${pull.consumerGroup}] is forbidden for topic[${pull.topic}]`;
    return forbidden(release, Forbidden.SUBSCRIPTION, remark);
  }
  const subscription = online.subscriptions.get(pull.topic);
  if (subscription === undefined) {
    return refuse(ResponseCode.SUBSCRIPTION_NOT_EXIST, appendFaqLink("the consumer's subscription not exist", release));
  }
  if (subscription.subVersion < required(pull.subVersion, 'subVersion')) {
    return refuse(ResponseCode.SUBSCRIPTION_NOT_LATEST, "the consumer's subscription not latest");
  }
  return filterFromHeartbeat(broker, pull, subscription);
}

function refuse(code: ResponseCode, remark: string): { readonly refusal: ResponseInit } {
  return { refusal: { code, remark, extFields: {} } };
}

function forbidden(release: Release, forbiddenType: number, remark: string): { readonly refusal: ResponseInit } {
  const extFields: ExtFields = {};
  if (release === 'new') extFields.forbiddenType = String(forbiddenType);
  return { refusal: { code: ResponseCode.NO_PERMISSION, remark, extFields } };
}
