import { clusterAddresses, clusterMasters } from '../../cluster.ts';
import { type AdminContext, requiredOptionValue, optionValueOrNull } from '../../command.ts';
import { valueOption, type OptionSpec } from '../../options.ts';

export function clusterOrBrokerOptions(cluster: string, broker: string): OptionSpec[] {
  return [
    { ...valueOption('c', 'clusterName', cluster), group: 'where' },
    { ...valueOption('b', 'brokerAddr', broker), group: 'where' },
  ];
}

/**
 * Applies a change to the broker given by -b, or to all brokers of the cluster given by -c. Users and ACLs are not
 * replicated, so the change must also reach the slaves, which may become masters.
 */
export async function changeOnSelectedBrokers(
  context: AdminContext,
  what: string,
  change: (address: string) => Promise<void>,
): Promise<void> {
  const broker = optionValueOrNull(context, 'b');
  const addresses = broker === null ? await clusterAddresses(context, requiredOptionValue(context, 'c')) : [broker];
  for (const address of addresses) {
    await change(address);
    context.print(`${what} to ${address} success.\n`);
  }
}

/** The broker given by -b, or the masters of the cluster given by -c. */
export async function brokersToQuery(context: AdminContext): Promise<string[]> {
  const broker = optionValueOrNull(context, 'b');
  if (broker !== null) return [broker];
  const masters = await clusterMasters(context, requiredOptionValue(context, 'c'));
  if (masters.length === 0) throw new Error('There is no broker in the cluster.');
  return masters;
}

export function splitCommaList(text: string): string[] {
  return text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');
}
