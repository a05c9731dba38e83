import { clusterAddresses, clusterMasters } from '../cluster.ts';
import { type AdminCommand, requiredOptionValue, optionValueOrNull } from '../command.ts';
import { valueOption, requiredOption } from '../options.ts';

/** Changes a setting (request 25) on one broker, or on all masters of a cluster. With -a, the slaves are included. */
export const updateBrokerConfig: AdminCommand = {
  name: 'updateBrokerConfig',
  description: "Update broker's config.",
  javaClass: 'UpdateBrokerConfigSubCommand',
  releases: ['old', 'new'],
  anyOf: ['b', 'c'],
  options: (release) => [
    valueOption('b', 'brokerAddr', 'update which broker'),
    valueOption('c', 'clusterName', 'update which cluster'),
    ...(release === 'new' ? [valueOption('a', 'updateAllBroker', 'update all brokers include slave')] : []),
    requiredOption('k', 'key', 'config key'),
    requiredOption('v', 'value', 'config value'),
  ],
  async run(context) {
    const { operator, options, print, warn } = context;
    const update = async (address: string) => {
      await operator.updateConfig(
        'broker',
        address,
        requiredOptionValue(context, 'k'),
        requiredOptionValue(context, 'v'),
      );
      print(`update broker config success, ${address}\n`);
    };
    const address = optionValueOrNull(context, 'b');
    if (address !== null) return update(address);
    const addresses = options.has('a') ? clusterAddresses : clusterMasters;
    for (const each of await addresses(context, requiredOptionValue(context, 'c'))) await update(each).catch(warn);
  },
};
