import { type AdminCommand, requiredOptionValue, integerOptionValue } from '../command.ts';
import { requiredOption } from '../options.ts';

/**
 * Makes the given broker the master: finds the controller leader (request 1005) and sends it CONTROLLER_ELECT_MASTER
 * (1002) with `designateElect`.
 */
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
    const clusterName = requiredOptionValue(context, 'c');
    const brokerName = requiredOptionValue(context, 'bn');
    const elected = await context.operator.electMaster({
      controllerAddress: requiredOptionValue(context, 'a').split(';')[0]!,
      clusterName,
      brokerName,
      brokerId: integerOptionValue(context, 'b'),
    });
    // Print the same lines as Apache's mqadmin 5.3.3. Its source code also has a line for each broker of the group, but
    // that line is never printed.
    context.print(`\n#ClusterName\t${clusterName}`);
    context.print(`\n#BrokerName\t${brokerName}`);
    context.print(`\n#BrokerMasterAddr\t${elected.masterAddress}`);
    context.print(`\n#MasterEpoch\t${elected.masterEpoch}`);
    context.print(`\n#SyncStateSetEpoch\t${elected.syncStateSetEpoch}\n`);
  },
};
