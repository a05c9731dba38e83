import type { ClusterBroker } from '../cluster.ts';
import { brokersOfNamedCluster } from '../cluster.ts';
import { type AdminCommand, type AdminContext, optionalValue } from '../command.ts';
import { configText } from '../config-text.ts';
import { option } from '../options.ts';

/** Sends request 26 to one broker, or to all brokers of a cluster, each master before its slaves. */
export const getBrokerConfig: AdminCommand = {
  name: 'getBrokerConfig',
  description: 'Get broker config by cluster or special broker.',
  javaClass: 'GetBrokerConfigCommand',
  releases: ['old', 'new'],
  options: () => [option('b', 'brokerAddr', 'get which broker'), option('c', 'clusterName', 'get which cluster')],
  async run(context) {
    const address = optionalValue(context, 'b');
    const clusterName = optionalValue(context, 'c');
    if (address !== null) return printConfig(context, address, address);
    if (clusterName === null) return;
    const brokers = await brokersOfNamedCluster(context, clusterName);
    for (const broker of brokers) await printConfig(context, broker.address, headingOf(broker, brokers));
  },
};

async function printConfig({ operator, print }: AdminContext, address: string, heading: string): Promise<void> {
  print(`${configText(heading, await operator.config('broker', address))}\n`);
}

/** Prints NO_MASTER for a slave whose group currently has no master. */
function headingOf({ brokerName, brokerId, address }: ClusterBroker, brokers: readonly ClusterBroker[]): string {
  if (brokerId === 0) return `Master: ${address}`;
  const master = brokers.find((broker) => broker.brokerName === brokerName && broker.brokerId === 0);
  return `My Master: ${master?.address ?? 'NO_MASTER'}=====Slave: ${address}`;
}
