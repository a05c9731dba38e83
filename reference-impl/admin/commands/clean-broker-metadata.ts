import { type AdminCommand, requiredOptionValue, optionValueOrNull } from '../command.ts';
import { IllegalArgument } from '../failure.ts';
import { valueOption, requiredOption, flagOption } from '../options.ts';

/**
 * Removes brokers from the controller's metadata: finds the controller leader (request 1005) and sends it
 * CLEAN_BROKER_DATA (1011). Like Apache's mqadmin, it does not validate the broker ids.
 */
export const cleanBrokerMetadata: AdminCommand = {
  name: 'cleanBrokerMetadata',
  description: 'Clean metadata of broker on controller.',
  javaClass: 'CleanControllerBrokerMetaSubCommand',
  releases: ['new'],
  options: () => [
    requiredOption('a', 'controllerAddress', 'The address of controller'),
    valueOption(
      'b',
      'brokerControllerIdsToClean',
      'The brokerController id list which requires to clean metadata. eg: 1;2;3, means that clean broker-1, broker-2 and broker-3',
    ),
    requiredOption('bn', 'brokerName', 'The broker name of the replicas that require to be manipulated'),
    valueOption('c', 'clusterName', 'The clusterName of broker'),
    flagOption('l', 'cleanLivingBroker', 'Whether clean up living brokers,default value is false'),
  ],
  async run(context) {
    const brokerName = requiredOptionValue(context, 'bn');
    const clusterName = optionValueOrNull(context, 'c');
    const cleanLivingBroker = context.options.has('l');
    if (!cleanLivingBroker && clusterName === null) {
      throw new IllegalArgument('cleanLivingBroker option is false, clusterName option can not be empty.');
    }
    await context.operator.cleanBrokers({
      controllerAddress: requiredOptionValue(context, 'a').split(';')[0]!,
      clusterName,
      brokerName,
      brokerControllerIdsToClean: optionValueOrNull(context, 'b'),
      cleanLivingBroker,
    });
    context.print(`clear broker ${brokerName} metadata from controller success! \n`);
  },
};
