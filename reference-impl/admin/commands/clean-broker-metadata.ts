import { type AdminCommand, requiredValue, optionalValue } from '../command.ts';
import { IllegalArgument } from '../failure.ts';
import { option, requiredOption, switchOption } from '../options.ts';

/** Finds the leader (request 1005) and sends it request 1011. Like Apache's mqadmin, does not validate the ids. */
export const cleanBrokerMetadata: AdminCommand = {
  name: 'cleanBrokerMetadata',
  description: 'Clean metadata of broker on controller.',
  javaClass: 'CleanControllerBrokerMetaSubCommand',
  releases: ['new'],
  options: () => [
    requiredOption('a', 'controllerAddress', 'The address of controller'),
    option(
      'b',
      'brokerControllerIdsToClean',
      'The brokerController id list which requires to clean metadata. eg: 1;2;3, means that clean broker-1, broker-2 and broker-3',
    ),
    requiredOption('bn', 'brokerName', 'The broker name of the replicas that require to be manipulated'),
    option('c', 'clusterName', 'The clusterName of broker'),
    switchOption('l', 'cleanLivingBroker', 'Whether clean up living brokers,default value is false'),
  ],
  async run(context) {
    const brokerName = requiredValue(context, 'bn');
    const clusterName = optionalValue(context, 'c');
    const cleanLivingBroker = context.options.has('l');
    if (!cleanLivingBroker && clusterName === null) {
      throw new IllegalArgument('cleanLivingBroker option is false, clusterName option can not be empty.');
    }
    await context.operator.cleanBrokers({
      controllerAddress: requiredValue(context, 'a').split(';')[0]!,
      clusterName,
      brokerName,
      brokerControllerIdsToClean: optionalValue(context, 'b'),
      cleanLivingBroker,
    });
    context.print(`clear broker ${brokerName} metadata from controller success! \n`);
  },
};
