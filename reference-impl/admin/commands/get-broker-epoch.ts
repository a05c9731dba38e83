import type { BrokerEpochs } from '../../client/broker-calls.ts';
import { clusterAddresses, clusterBrokers } from '../cluster.ts';
import { type AdminCommand, type AdminContext, requiredValue, optionalValue } from '../command.ts';
import { javaHashOrder } from '../../base/java-order.ts';
import { option } from '../options.ts';

/** Sends request 1007 to every broker of a group or cluster. */
export const getBrokerEpoch: AdminCommand = {
  name: 'getBrokerEpoch',
  description: 'Fetch broker epoch entries.',
  javaClass: 'GetBrokerEpochSubCommand',
  releases: ['new'],
  repeats: true,
  anyOf: ['b', 'c'],
  options: () => [
    option('c', 'clusterName', 'which cluster'),
    option('b', 'brokerName', 'which broker to fetch'),
    option('i', 'interval', 'the interval(second) of get info'),
  ],
  async run(context) {
    const brokerName = optionalValue(context, 'b');
    const addresses =
      brokerName === null ? clusterAddresses(context, requiredValue(context, 'c')) : setAddresses(context, brokerName);
    for (const address of await addresses) {
      context.print(epochText(address, await context.operator.brokerEpoch(address)));
    }
  },
};

async function setAddresses(context: AdminContext, brokerName: string): Promise<string[]> {
  const brokers = await clusterBrokers(context, null);
  return javaHashOrder(brokers.filter((broker) => broker.brokerName === brokerName).map(({ address }) => address));
}

/** The current epoch has no end yet, so it is shown as ending at the log's max offset. */
function epochText(address: string, { clusterName, brokerName, brokerId, epochList, maxOffset }: BrokerEpochs): string {
  const head = `\n#clusterName\t${clusterName}\n#brokerName\t${brokerName}\n#brokerAddr\t${address}\n#brokerId\t${brokerId}`;
  const entries = epochList.map(({ epoch, startOffset, endOffset }, i) => {
    const end = i === epochList.length - 1 ? maxOffset : endOffset;
    return `\n#Epoch: EpochEntry{epoch=${epoch}, startOffset=${startOffset}, endOffset=${end}}`;
  });
  return `${head}${entries.join('')}\n`;
}
