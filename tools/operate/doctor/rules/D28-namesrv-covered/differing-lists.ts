import { connectedComponents } from '../../../../model/deployment/connected-components.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { isIpAddress, isLoopback } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Diagnostic } from '../../rule.ts';
import { namesrvsListedBy, namesrvAddressText } from './dialled.ts';

/** Reports brokers that omit a NameServer that most others in their cluster list. */
export function differingNamesrvListDiagnostics(deployment: Deployment): Diagnostic[] {
  const lists = deployment.brokers.flatMap((broker) => {
    const list = namesrvsListedBy(broker, deployment);
    // Compare only non-loopback IP addresses: a host name or loopback address could be any machine.
    const isClear = list.length > 0 && list.every(({ host }) => isIpAddress(host) && !isLoopback(host));
    return isClear ? [{ broker, list: new Set(list.map(namesrvAddressText)) }] : [];
  });
  const byCluster = Map.groupBy(lists, ({ broker }) => broker.text('brokerClusterName'));
  // Separate environments can share a cluster name, so compare only lists that overlap.
  return [...byCluster.values()].flatMap((same) => connectedComponents(same, ({ list }) => list).flatMap(lacking));
}

function lacking(lists: readonly { readonly broker: ConfFile; readonly list: ReadonlySet<string> }[]): Diagnostic[] {
  const counts = new Map<string, number>();
  for (const { list } of lists) for (const address of list) counts.set(address, (counts.get(address) ?? 0) + 1);
  const usual = [...counts].filter(([, count]) => count * 2 >= lists.length).map(([address]) => address);
  return lists.flatMap(({ broker, list }) => {
    const missing = usual.filter((address) => !list.has(address));
    if (missing.length === 0) return [];
    return [
      diagnosticAt(
        'lacks',
        broker,
        'namesrvAddr',
        `namesrvAddr does not include ${missing.join(' and ')}, which other brokers list`,
      ),
    ];
  });
}
