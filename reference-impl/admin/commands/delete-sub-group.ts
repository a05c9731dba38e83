import { clusterMasters } from '../cluster.ts';
import { type AdminCommand, requiredValue, optionalValue } from '../command.ts';
import { option, requiredOption } from '../options.ts';
import { deleteTopicOfCluster, eraseTopic } from '../topic-deletion.ts';

/** Sends request 207 to one broker, or to all masters of a cluster, where it also deletes the retry and DLQ topics. */
export const deleteSubGroup: AdminCommand = {
  name: 'deleteSubGroup',
  description: 'Delete subscription group from broker.',
  javaClass: 'DeleteSubscriptionGroupCommand',
  releases: ['old', 'new'],
  anyOf: ['b', 'c'],
  options: () => [
    option('b', 'brokerAddr', 'delete subscription group from which broker'),
    option('c', 'clusterName', 'delete subscription group from which cluster'),
    requiredOption('g', 'groupName', 'subscription group name'),
    option('r', 'removeOffset', 'remove offset'),
  ],
  async run(context) {
    const { operator, release, print, warn } = context;
    const group = requiredValue(context, 'g');
    const withOffsets = optionalValue(context, 'r')?.toLowerCase() === 'true';
    const address = optionalValue(context, 'b');
    if (address !== null) {
      await operator.deleteSubscriptionGroup(address, group, withOffsets);
      return print(`delete subscription group [${group}] from broker [${address}] success.\n`);
    }
    const clusterName = requiredValue(context, 'c');
    for (const master of await clusterMasters(context, clusterName)) {
      await operator.deleteSubscriptionGroup(master, group, withOffsets);
      print(`delete subscription group [${group}] from broker [${master}] in cluster [${clusterName}] success.\n`);
    }
    // The group is already deleted, so a failure to delete its topics is only a warning.
    const remove = release === 'new' ? eraseTopic : deleteTopicOfCluster;
    try {
      for (const prefix of ['%RETRY%', '%DLQ%']) await remove(context, prefix + group, clusterName);
    } catch (thrown) {
      warn(thrown);
    }
  },
};
