import { subscriptionGroupDefaults } from '../../assertions/metadata/copied-tables.ts';
import type { Profile } from '../../settings/profile.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Site } from '../site.ts';
import { readerConsumerGroup } from '../../traffic/traffic.ts';

export const topic = 'SwitchlabUpgrade';
export const delayedTopic = 'SwitchlabUpgradeDelayed';
export const retryingGroup = 'SwitchlabRetrying';
const retryTopic = `%RETRY%${retryingGroup}`;
export const delayedConsumers = [delayedTopic, retryTopic].map((name) => ({
  topic: name,
  consumerGroup: retryingGroup,
}));
const topicQueues = 4;

/**
 * Creates the load's topics and consumer groups in one broker group, since auto-creation may be disabled. Resolves when
 * every NameServer has the route.
 */
export async function createLoadTopic(site: Site, group: string, profile: Profile): Promise<void> {
  const config = { topicName: topic, readQueueNums: topicQueues, writeQueueNums: topicQueues, perm: 6 };
  const deadline = { deadlineMs: profile.deadlines.online };
  // Retry, because a newly elected master is listed before it accepts topics, and may be replaced again.
  const create = async () => {
    const { address } = await site.servingMaster(group);
    await site.cluster.operator.createTopic(address, { ...config, topicName: delayedTopic });
    await site.cluster.operator.createTopic(address, {
      ...config,
      topicName: retryTopic,
      readQueueNums: 1,
      writeQueueNums: 1,
    });
    await site.cluster.operator.createTopic(address, config);
    for (const groupName of [retryingGroup, readerConsumerGroup])
      await site.cluster.operator.createSubscriptionGroup(address, { ...subscriptionGroupDefaults, groupName });
  };
  await until(`${group} has the topic ${topic}`, create, () => true, deadline);
  const poll = async () =>
    (await site.cluster.observer.routesOf(topic)).map(({ queueDatas }) =>
      queueDatas.map(({ brokerName }) => brokerName),
    );
  const routed = (names: readonly (readonly string[])[]) => names.every((known) => known.includes(group));
  await until(`${group} has a route`, poll, routed, deadline);
}
