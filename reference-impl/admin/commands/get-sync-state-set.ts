import type { ReplicaIdentity, ReplicasInfoResponse } from '../../client/controller-calls.ts';
import { clusterBrokerNames } from '../cluster.ts';
import { type AdminCommand, requiredOptionValue, optionValueOrNull } from '../command.ts';
import { valueOption, requiredOption } from '../options.ts';

/**
 * Prints the SyncStateSet of one broker group, or of all groups of a cluster. It finds the controller leader (request
 * 1005) and asks it for the sets (1006).
 */
export const getSyncStateSet: AdminCommand = {
  name: 'getSyncStateSet',
  description: 'Fetch syncStateSet for target brokers.',
  javaClass: 'GetSyncStateSetSubCommand',
  releases: ['new'],
  repeats: true,
  anyOf: ['b', 'c'],
  options: () => [
    requiredOption('a', 'controllerAddress', 'the address of controller'),
    valueOption('c', 'clusterName', 'which cluster'),
    valueOption('b', 'brokerName', 'which broker to fetch'),
    valueOption('i', 'interval', 'the interval(second) of get info'),
  ],
  async run(context) {
    const brokerName = optionValueOrNull(context, 'b');
    const names =
      brokerName === null ? await clusterBrokerNames(context, requiredOptionValue(context, 'c')) : [brokerName];
    const controller = requiredOptionValue(context, 'a').split(';')[0]!;
    const sets = await context.operator.syncStateSet(controller, names);
    for (const [name, info] of sets) context.print(setText(name, info));
  },
};

function setText(brokerName: string, info: ReplicasInfoResponse): string {
  return [
    `\n#brokerName\t${brokerName}`,
    `\n#MasterBrokerId\t${info.masterBrokerId}`,
    `\n#MasterAddr\t${info.masterAddress}`,
    `\n#MasterEpoch\t${info.masterEpoch}`,
    `\n#SyncStateSetEpoch\t${info.syncStateSetEpoch}`,
    `\n#SyncStateSetNums\t${info.inSyncReplicas.length}\n`,
    ...info.inSyncReplicas.map((replica) => `\nInSyncReplica:\t${replicaText(replica)}\n`),
    ...info.notInSyncReplicas.map((replica) => `\nNotInSyncReplica:\t${replicaText(replica)}\n`),
  ].join('');
}

/** Mimics `ReplicaIdentity.toString`. */
function replicaText({ brokerName, brokerId, brokerAddress, alive }: ReplicaIdentity): string {
  return `ReplicaIdentity{brokerName='${brokerName}', brokerId=${brokerId}, brokerAddress='${brokerAddress}', alive=${alive}}`;
}
