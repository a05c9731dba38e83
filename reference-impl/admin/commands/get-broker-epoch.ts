import type { BrokerEpochs } from '../../client/broker-calls.ts';
import { clusterAddresses, clusterBrokers } from '../cluster.ts';
import { type AdminCommand, type AdminContext, requiredOptionValue, optionValueOrNull } from '../command.ts';
import { javaHashOrder } from '../../base/java-order.ts';
import { valueOption } from '../options.ts';

/** Prints the epoch entries (request 1007) of every broker of a group or cluster. */
export const getBrokerEpoch: AdminCommand = {
  name: 'getBrokerEpoch',
  description: 'Fetch broker epoch entries.',
  javaClass: 'GetBrokerEpochSubCommand',
  releases: ['new'],
  repeats: true,
  anyOf: ['b', 'c'],
  options: () => [
    valueOption('c', 'clusterName', 'which cluster'),
    valueOption('b', 'brokerName', 'which broker to fetch'),
    valueOption('i', 'interval', 'the interval(second) of get info'),
  ],
  async run(context) {
    const brokerName = optionValueOrNull(context, 'b');
    const addresses =
      brokerName === null
        ? clusterAddresses(context, requiredOptionValue(context, 'c'))
        : brokerGroupAddresses(context, brokerName);
    for (const address of await addresses) {
      context.print(epochText(address, await context.operator.brokerEpoch(address)));
    }
  },
};

async function brokerGroupAddresses(context: AdminContext, brokerName: string): Promise<string[]> {
  const brokers = await clusterBrokers(context, null);
  return javaHashOrder(brokers.filter((broker) => broker.brokerName === brokerName).map(({ address }) => address));
}

/**
 * Formats a broker's epoch entries. The current epoch has no end yet, so it is shown as ending at the log's max offset.
 */
function epochText(address: string, { clusterName, brokerName, brokerId, epochList, maxOffset }: BrokerEpochs): string {
  const head = `\n#clusterName\t${clusterName}\n#brokerName\t${brokerName}\n#brokerAddr\t${address}\n#brokerId\t${brokerId}`;
  const entries = epochList.map(({ epoch, startOffset, endOffset }, i) => {
    const end = i === epochList.length - 1 ? maxOffset : endOffset;
    return `\n#Epoch: EpochEntry{epoch=${epoch}, startOffset=${startOffset}, endOffset=${end}}`;
  });
  return `${head}${entries.join('')}\n`;
}
