import type { ClusterBroker } from '../cluster.ts';
import { brokersOfNamedCluster } from '../cluster.ts';
import { type AdminCommand, type AdminContext, optionValueOrNull } from '../command.ts';
import { configText } from '../config-text.ts';
import { valueOption } from '../options.ts';

/**
 * Prints the configuration (request 26) of one broker, or of all brokers of a cluster, each master before its slaves.
 */
export const getBrokerConfig: AdminCommand = {
  name: 'getBrokerConfig',
  description: 'Get broker config by cluster or special broker.',
  javaClass: 'GetBrokerConfigCommand',
  releases: ['old', 'new'],
  options: () => [
    valueOption('b', 'brokerAddr', 'get which broker'),
    valueOption('c', 'clusterName', 'get which cluster'),
  ],
  async run(context) {
    const address = optionValueOrNull(context, 'b');
    const clusterName = optionValueOrNull(context, 'c');
    if (address !== null) return printConfig(context, address, address);
    if (clusterName === null) return;
    const brokers = await brokersOfNamedCluster(context, clusterName);
    for (const broker of brokers) await printConfig(context, broker.address, headingOf(broker, brokers));
  },
};

async function printConfig({ operator, print }: AdminContext, address: string, heading: string): Promise<void> {
  print(`${configText(heading, await operator.config('broker', address))}\n`);
}

/**
 * Returns the heading above a broker's configuration. A slave's heading names its master, or NO_MASTER if its group
 * currently has none.
 */
function headingOf({ brokerName, brokerId, address }: ClusterBroker, brokers: readonly ClusterBroker[]): string {
  if (brokerId === 0) return `Master: ${address}`;
  const master = brokers.find((broker) => broker.brokerName === brokerName && broker.brokerId === 0);
  return `My Master: ${master?.address ?? 'NO_MASTER'}=====Slave: ${address}`;
}
