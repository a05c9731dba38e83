import { SwitchlabError } from '../../base/errors.ts';
import { decodeProperties, PropertyName } from '../../message/properties.ts';
import { recordProperties } from '../../message/record.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import type { ResponseInit } from '../../remoting/types.ts';
import type { MessageFilter } from '../../store/types.ts';
import type { Broker } from '../broker.ts';
import { isTagType, type SubscriptionData } from '../clients/subscription.ts';
import type { PullRequest } from '../pull/pull-request.ts';
import { RETRY_PREFIX } from '../topics/topic-name.ts';
import { subscriptionFilter } from './subscription-filter.ts';

type FilterOrRefusal = { readonly filter: MessageFilter | null } | { readonly refusal: ResponseInit };

/**
 * Returns the filter for a subscription that was sent with the pull request. As in Apache RocketMQ, an expression that
 * does not compile matches every message.
 */
export function filterFromRequest(broker: Broker, subscription: SubscriptionData): FilterOrRefusal {
  if (isTagType(subscription.expressionType)) return { filter: subscriptionFilter(subscription) };
  if (!broker.config.enablePropertyFilter) return { refusal: unsupportedFilterResponse(subscription) };
  try {
    return { filter: subscriptionFilter(subscription, broker.release) };
  } catch (thrown) {
    if (thrown instanceof SwitchlabError) return { filter: null };
    throw thrown;
  }
}

export function filterFromHeartbeat(
  broker: Broker,
  pull: PullRequest,
  subscription: SubscriptionData,
): FilterOrRefusal {
  if (isTagType(subscription.expressionType)) return { filter: subscriptionFilter(subscription) };
  const { topic, consumerGroup, subVersion } = pull;
  const registered = broker.filters.get(topic, consumerGroup);
  if (registered === undefined) {
    const remark = "The broker's consumer filter data is not exist!Your expression may be wrong!";
    return { refusal: { code: ResponseCode.FILTER_DATA_NOT_EXIST, remark, extFields: {} } };
  }
  if (registered.clientVersion < (subVersion ?? 0)) {
    const remark = "the consumer's consumer filter data not latest";
    return { refusal: { code: ResponseCode.FILTER_DATA_NOT_LATEST, remark, extFields: {} } };
  }
  if (!broker.config.enablePropertyFilter) return { refusal: unsupportedFilterResponse(subscription) };
  const isRetried = broker.config.filterSupportRetry && topic.startsWith(RETRY_PREFIX);
  return { filter: isRetried ? filterOfRetried(broker, consumerGroup) : registered.filter };
}

/** Filters each retry message with the group's filter for the message's original topic. */
function filterOfRetried({ filters }: Broker, group: string): MessageFilter {
  const matchesRecord = (record: Buffer) => {
    const topic = decodeProperties(recordProperties(record)).get(PropertyName.RETRY_TOPIC) ?? '';
    return filters.get(topic, group)?.filter?.matchesRecord?.(record) ?? true;
  };
  return { matchesTagsCode: () => true, matchesRecord };
}

export function unsupportedFilterResponse({ expressionType }: Pick<SubscriptionData, 'expressionType'>): ResponseInit {
  const remark = `The broker does not support consumer to filter message by ${expressionType}`;
  return { code: ResponseCode.SYSTEM_ERROR, remark, extFields: {} };
}
