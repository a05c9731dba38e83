import { clusterAddresses } from '../cluster.ts';
import { padCell } from '../columns.ts';
import { type AdminCommand, type AdminContext, optionValueOrNull } from '../command.ts';
import { valueOption, type OptionSpec } from '../options.ts';

/** Prints the runtime statistics (request 28) of one broker, or of all brokers of a cluster. */
export const brokerStatus: AdminCommand = {
  name: 'brokerStatus',
  description: 'Fetch broker runtime status data.',
  javaClass: 'BrokerStatusSubCommand',
  releases: ['old', 'new'],
  options(release) {
    const where: OptionSpec[] = [
      valueOption('b', 'brokerAddr', 'Broker address'),
      valueOption('c', 'clusterName', 'which cluster'),
    ];
    return release === 'new' ? where.map((spec) => Object.assign(spec, { group: 'where' })) : where;
  },
  async run(context) {
    const address = optionValueOrNull(context, 'b');
    const clusterName = optionValueOrNull(context, 'c');
    if (address !== null) return printStatus(context, address, false);
    if (clusterName === null) return;
    for (const each of await clusterAddresses(context, clusterName)) {
      await printStatus(context, each, true).catch(context.warn);
    }
  },
};

async function printStatus({ operator, print }: AdminContext, address: string, withAddress: boolean): Promise<void> {
  const table = await operator.brokerRuntimeInfo(address);
  const prefix = withAddress ? `${padCell(address, -24)} ` : '';
  for (const key of Object.keys(table).sort()) print(`${prefix}${padCell(key, -32)}: ${table[key]}\n`);
}
