import { clusterAddresses, clusterMasters } from '../../cluster.ts';
import { type AdminContext, requiredValue, optionalValue } from '../../command.ts';
import { option, type OptionSpec } from '../../options.ts';

export function clusterOrBrokerOptions(cluster: string, broker: string): OptionSpec[] {
  return [
    { ...option('c', 'clusterName', cluster), group: 'where' },
    { ...option('b', 'brokerAddr', broker), group: 'where' },
  ];
}

/** Users and ACLs are not replicated, so a change also goes to the slaves, which may become masters. */
export async function changeOnSelectedBrokers(
  context: AdminContext,
  what: string,
  change: (address: string) => Promise<void>,
): Promise<void> {
  const broker = optionalValue(context, 'b');
  const addresses = broker === null ? await clusterAddresses(context, requiredValue(context, 'c')) : [broker];
  for (const address of addresses) {
    await change(address);
    context.print(`${what} to ${address} success.\n`);
  }
}

/** The broker given by -b, or the masters of the cluster given by -c. */
export async function brokersToQuery(context: AdminContext): Promise<string[]> {
  const broker = optionalValue(context, 'b');
  if (broker !== null) return [broker];
  const masters = await clusterMasters(context, requiredValue(context, 'c'));
  if (masters.length === 0) throw new Error('There is no broker in the cluster.');
  return masters;
}

export function splitCommaList(text: string): string[] {
  return text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');
}
