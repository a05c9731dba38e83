import type { Broker } from '../broker.ts';
import type { GroupConfig } from '../groups/group-config.ts';
import { type SubscriptionData, parseSubscription } from '../clients/subscription.ts';
import { retryTopicsToRead } from '../pop/retry-topic.ts';
import { Perm } from '../topics/topic-config.ts';
import { RETRY_PREFIX } from '../topics/topic-name.ts';

export interface SubscribedTopic {
  readonly group: string;
  readonly topic: string;
  readonly subscription: SubscriptionData | null;
  /** The POP retry topic. Undefined if the group does not use POP, and null if the topic does not exist yet. */
  readonly retryTopic: string | null | undefined;
}

/** Lists the subscriptions of online groups, or with `useStaticSubscription` those in each group's config. */
export function subscribedTopics(broker: Broker): SubscribedTopic[] {
  return [...broker.groups.all()].flatMap((group) => {
    const { groupName } = group;
    const isPop = broker.clients.consumers.get(groupName)?.consumeType === 'CONSUME_POP';
    return subscriptionsOf(broker, group)
      .filter(([topic]) => !topic.startsWith(RETRY_PREFIX) && isOpen(broker, topic))
      .map(([topic, subscription]) => {
        const retryTopic = isPop ? retryTopicOf(broker, groupName, topic) : undefined;
        return { group: groupName, topic, subscription, retryTopic };
      });
  });
}

type Subscription = readonly [topic: string, subscription: SubscriptionData | null];

function subscriptionsOf(broker: Broker, { groupName, subscriptionDataSet }: GroupConfig): readonly Subscription[] {
  const { clients, config, offsets } = broker;
  if (config.useStaticSubscription) {
    const given = Array.isArray(subscriptionDataSet) ? (subscriptionDataSet as Readonly<Record<string, string>>[]) : [];
    return given.map(({ topic = '', expression = '*', expressionType = 'TAG' }) => {
      return [topic, parseSubscription(topic, expression, expressionType)];
    });
  }
  const member = clients.consumers.get(groupName);
  if (member !== undefined) return [...member.subscriptions];
  // For a group that sends no heartbeats, use the subscriptions from its pull requests.
  return offsets.topicsOf(groupName).flatMap((topic): Subscription[] => {
    const subscription = clients.requested.get(groupName, topic);
    return subscription === undefined ? [] : [[topic, subscription]];
  });
}

function retryTopicOf(broker: Broker, group: string, topic: string): string | null {
  return retryTopicsToRead(broker.config, topic, group).find((name) => isOpen(broker, name)) ?? null;
}

function isOpen({ topics, config }: Broker, name: string): boolean {
  const perm = (topics.get(name)?.perm ?? 0) & config.brokerPermission;
  return (perm & (Perm.READ | Perm.WRITE)) !== 0;
}
