import type { ReplicaIdentity, ReplicasInfoResponse } from '../../client/controller-calls.ts';
import { clusterBrokerNames } from '../cluster.ts';
import { type AdminCommand, requiredValue, optionalValue } from '../command.ts';
import { option, requiredOption } from '../options.ts';

/** Finds the controller leader (request 1005) and sends it request 1006 for one group or all groups of a cluster. */
export const getSyncStateSet: AdminCommand = {
  name: 'getSyncStateSet',
  description: 'Fetch syncStateSet for target brokers.',
  javaClass: 'GetSyncStateSetSubCommand',
  releases: ['new'],
  repeats: true,
  anyOf: ['b', 'c'],
  options: () => [
    requiredOption('a', 'controllerAddress', 'the address of controller'),
    option('c', 'clusterName', 'which cluster'),
    option('b', 'brokerName', 'which broker to fetch'),
    option('i', 'interval', 'the interval(second) of get info'),
  ],
  async run(context) {
    const brokerName = optionalValue(context, 'b');
    const names = brokerName === null ? await clusterBrokerNames(context, requiredValue(context, 'c')) : [brokerName];
    const controller = requiredValue(context, 'a').split(';')[0]!;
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
