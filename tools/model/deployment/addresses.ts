// Determines which server an address refers to.
import type { ConfFile } from './conf-file.ts';
import { normalizedAddress } from './host.ts';
import { haPort } from './ports.ts';

/**
 * The addresses at which another server reaches a broker's replication port: with the host that the broker announces
 * for it, and with each name that its container has in its network. Empty if the files name no host.
 */
export function replicationAddressesOf(broker: ConfFile): string[] {
  const announced = (broker.given('brokerIP2') ?? broker.given('brokerIP1'))?.value.trim();
  const hosts = [announced ?? [], containerNamesOf(broker)].flat();
  return [...new Set(hosts.map((host) => normalizedAddress(`${host}:${haPort(broker)}`)))];
}

/** The broker among `brokers` whose replication port an address reaches. */
export function brokerReplicatingAt(address: string, brokers: readonly ConfFile[]): ConfFile | undefined {
  return brokers.find((broker) => replicationAddressesOf(broker).includes(normalizedAddress(address)));
}

function containerNamesOf({ facts: { workload } }: ConfFile): readonly string[] {
  if (workload?.docker === undefined || workload.onHostNetwork) return [];
  return [workload.name, ...workload.docker.names];
}
