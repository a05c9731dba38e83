import { type AdminCommand, requiredValue, integerValue } from '../command.ts';
import { requiredOption } from '../options.ts';

/** Finds the controller leader (request 1005) and sends it request 1002 with `designateElect`. */
export const electMaster: AdminCommand = {
  name: 'electMaster',
  description: 'Re-elect the specified broker as master.',
  javaClass: 'ReElectMasterSubCommand',
  releases: ['new'],
  options: () => [
    requiredOption('a', 'controllerAddress', 'The address of controller'),
    requiredOption('b', 'brokerId', 'The id of the broker which requires to become master'),
    requiredOption('bn', 'brokerName', 'The broker name of the replicas that require to be manipulated'),
    requiredOption('c', 'clusterName', 'the clusterName of broker'),
  ],
  async run(context) {
    const clusterName = requiredValue(context, 'c');
    const brokerName = requiredValue(context, 'bn');
    const elected = await context.operator.electMaster({
      controllerAddress: requiredValue(context, 'a').split(';')[0]!,
      clusterName,
      brokerName,
      brokerId: integerValue(context, 'b'),
    });
    // The source of 5.3.3 has a line for each broker of the group, but never prints it.
    context.print(`\n#ClusterName\t${clusterName}`);
    context.print(`\n#BrokerName\t${brokerName}`);
    context.print(`\n#BrokerMasterAddr\t${elected.masterAddress}`);
    context.print(`\n#MasterEpoch\t${elected.masterEpoch}`);
    context.print(`\n#SyncStateSetEpoch\t${elected.syncStateSetEpoch}\n`);
  },
};
