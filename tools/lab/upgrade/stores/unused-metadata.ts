// A topic and a consumer group that no client uses, so that no broker can create them again by itself.
import { type Deadline, until } from '../../../base/waiting/until.ts';
import { subscriptionGroupDefaults } from '../../assertions/metadata/copied-tables.ts';
import { awaitGroupMaster, type Site } from '../site.ts';

const topic = { topicName: 'SwitchlabUnused', readQueueNums: 3, writeQueueNums: 3, perm: 6 };
const consumerGroup = { ...subscriptionGroupDefaults, groupName: 'SwitchlabUnusedGroup', retryMaxTimes: 5 };

export async function createUnusedMetadata(site: Site, deadline: Deadline): Promise<void> {
  for (const group of site.groups(false)) {
    const { address } = await awaitGroupMaster(site, group, deadline);
    await site.cluster.operator.createTopic(address, topic);
    await site.cluster.operator.createSubscriptionGroup(address, consumerGroup);
  }
  await awaitUnusedMetadata(site, deadline);
}

export async function awaitUnusedMetadata({ brokers, cluster: { operator } }: Site, deadline: Deadline): Promise<void> {
  for (const { name, address } of brokers)
    await until(
      `${name} has the topic ${topic.topicName} and the consumer group ${consumerGroup.groupName}, with their settings`,
      async () => ({
        queues: (await operator.topicConfigs(address))[topic.topicName]?.writeQueueNums,
        retries: (await operator.subscriptionGroups(address))[consumerGroup.groupName]?.retryMaxTimes,
      }),
      ({ queues, retries }) => queues === topic.writeQueueNums && retries === consumerGroup.retryMaxTimes,
      deadline,
    );
}
