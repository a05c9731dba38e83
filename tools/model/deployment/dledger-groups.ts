import { connectedComponents } from './connected-components.ts';
import { type Deployment, inControllerMode } from './deployment.ts';
import type { ConfFile } from './conf-file.ts';
import { isLoopback, normalizedAddress } from './host.ts';
import { raftMembersOf } from './raft-members.ts';

/** Whether the broker's commit log is a DLedger log. With controller mode enabled too, the broker does not start. */
export function inDLedgerMode(broker: ConfFile): boolean {
  return broker.role === 'broker' && broker.flag('enableDLegerCommitLog') && !inControllerMode(broker);
}

/** Groups DLedger brokers that share a member address, or have the same cluster, broker and group names. */
export function dledgerGroups(deployment: Deployment): ConfFile[][] {
  return connectedComponents(deployment.brokers.filter(inDLedgerMode), (file) => groupingKeysOf(file, deployment));
}

function groupingKeysOf(file: ConfFile, deployment: Deployment): string[] {
  // Qualify a loopback address with its machine, since every machine has one.
  const machine = deployment.hostOf(file) ?? '';
  const addresses = raftMembersOf(file).map(({ host, address }) =>
    isLoopback(host) ? `${machine} ${normalizedAddress(address)}` : normalizedAddress(address),
  );
  if (file.given('brokerName') === undefined) return addresses;
  return [...addresses, ['brokerClusterName', 'brokerName', 'dLegerGroup'].map((key) => file.text(key)).join('#')];
}
