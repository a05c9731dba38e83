import { RefusedError } from '../../client/refused.ts';
import { clusterBrokers } from '../cluster.ts';
import { padCell } from '../columns.ts';
import type { AdminCommand, AdminContext } from '../command.ts';
import { flagOption } from '../options.ts';

/**
 * Lists all topics (request 206). With -c, it also looks up each topic's cluster (requests 106 and 105) and consumer
 * groups (300).
 */
export const topicList: AdminCommand = {
  name: 'topicList',
  description: 'Fetch all topic list from name server.',
  javaClass: 'TopicListSubCommand',
  releases: ['old', 'new'],
  options: () => [flagOption('c', 'clusterModel', 'clusterModel')],
  async run(context) {
    const { operator, options, print } = context;
    if (options.has('c')) return listWithGroups(context);
    for (const topic of await operator.topicList()) print(`${topic}\n`);
  },
};

async function listWithGroups(context: AdminContext): Promise<void> {
  const { operator, print } = context;
  const clusterOf = new Map(
    (await clusterBrokers(context, null)).map((broker) => [broker.brokerName, broker.clusterName]),
  );
  print(`${padCell('#Cluster Name', -20)}  ${padCell('#Topic', -48)}  ${padCell('#Consumer Group', -48)}\n`);
  for (const topic of await operator.topicList()) {
    if (topic.startsWith('%RETRY%') || topic.startsWith('%DLQ%')) continue;
    const { cluster, groups } = await clusterAndConsumerGroups(context, topic, clusterOf);
    for (const group of groups.length === 0 ? [''] : groups) {
      print(`${padCell(cluster, -20)}  ${padCell(topic, -64)}  ${padCell(group, -64)}\n`);
    }
  }
}

async function clusterAndConsumerGroups(
  { operator }: AdminContext,
  topic: string,
  clusterOf: ReadonlyMap<string, string>,
): Promise<{ cluster: string; groups: readonly string[] }> {
  try {
    const route = await operator.topicRoute(topic);
    const set = route.brokerDatas[0];
    const address = set?.brokerAddrs.values().next().value;
    return {
      cluster: clusterOf.get(set?.brokerName ?? '') ?? '',
      groups: address === undefined ? [] : await operator.consumerGroupsOf(address, topic),
    };
  } catch (thrown) {
    // As in Apache's mqadmin, a topic without a route still gets a row.
    if (thrown instanceof RefusedError) return { cluster: '', groups: [] };
    throw thrown;
  }
}
