import { clusterMasters } from '../cluster.ts';
import { type AdminCommand, requiredOptionValue, optionValueOrNull } from '../command.ts';
import { valueOption, requiredOption } from '../options.ts';
import { deleteTopicOfCluster, deleteTopicSilently } from '../topic-deletion.ts';

/**
 * Deletes a subscription group (request 207) on one broker, or on all masters of a cluster. For a cluster, it also
 * deletes the group's retry and DLQ topics.
 */
export const deleteSubGroup: AdminCommand = {
  name: 'deleteSubGroup',
  description: 'Delete subscription group from broker.',
  javaClass: 'DeleteSubscriptionGroupCommand',
  releases: ['old', 'new'],
  anyOf: ['b', 'c'],
  options: () => [
    valueOption('b', 'brokerAddr', 'delete subscription group from which broker'),
    valueOption('c', 'clusterName', 'delete subscription group from which cluster'),
    requiredOption('g', 'groupName', 'subscription group name'),
    valueOption('r', 'removeOffset', 'remove offset'),
  ],
  async run(context) {
    const { operator, release, print, warn } = context;
    const group = requiredOptionValue(context, 'g');
    const withOffsets = optionValueOrNull(context, 'r')?.toLowerCase() === 'true';
    const address = optionValueOrNull(context, 'b');
    if (address !== null) {
      await operator.deleteSubscriptionGroup(address, group, withOffsets);
      return print(`delete subscription group [${group}] from broker [${address}] success.\n`);
    }
    const clusterName = requiredOptionValue(context, 'c');
    for (const master of await clusterMasters(context, clusterName)) {
      await operator.deleteSubscriptionGroup(master, group, withOffsets);
      print(`delete subscription group [${group}] from broker [${master}] in cluster [${clusterName}] success.\n`);
    }
    // The group is already deleted, so a failure to delete its topics is only a warning.
    const remove = release === 'new' ? deleteTopicSilently : deleteTopicOfCluster;
    try {
      for (const prefix of ['%RETRY%', '%DLQ%']) await remove(context, prefix + group, clusterName);
    } catch (thrown) {
      warn(thrown);
    }
  },
};
