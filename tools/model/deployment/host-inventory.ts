// The machines of a cluster. One machine can have several names, such as its folder's and the address that it announces.
import { connectedComponents } from './connected-components.ts';
import { isIpAddress, isLoopback, normalizedHost } from './host.ts';

/** What one file says about its machine. */
export interface HostClaim {
  /** The host that the user gave for the file. */
  readonly given: string;
  /** The host in the address at which other servers reach the file's server. */
  readonly announced: string;
}

export interface Machine {
  /** The name that the user knows it by. */
  readonly name: string;
  /** A name or an address that other hosts can reach. */
  readonly address: string;
  readonly names: readonly string[];
}

export class HostInventory {
  readonly #byName = new Map<string, Machine>();

  constructor(claims: readonly HostClaim[]) {
    const pairs = claims
      .map(({ given, announced }) => [normalizedHost(given), normalizedHost(announced)] as const)
      .filter(([given, announced]) => given !== announced && !isLoopback(given) && !isLoopback(announced));
    for (const linked of connectedComponents(pairs, (pair) => pair)) {
      const names = [...new Set(linked.flat())];
      const machine = { name: names.find((name) => !isIpAddress(name)) ?? names[0]!, address: linked[0]![1], names };
      for (const name of names) this.#byName.set(name, machine);
    }
  }

  machineOf(host: string): Machine {
    return this.#byName.get(normalizedHost(host)) ?? { name: normalizedHost(host), address: host, names: [host] };
  }

  /**
   * Returns those of the hosts that the files cannot tell from another: one that is known only by name from one that is
   * known only by address, and a short name from the same name with a domain.
   */
  ambiguous(hosts: readonly string[]): string[] {
    const isOnly = (host: string, isAddress: boolean) =>
      this.machineOf(host).names.every((name) => isIpAddress(name) === isAddress);
    const byAddress = hosts.filter((host) => isOnly(host, true));
    const byName = hosts.filter((host) => isOnly(host, false));
    if (byAddress.length > 0 && byName.length > 0) return [...byName, ...byAddress];
    const byFirstLabel = Map.groupBy(byName, (host) => host.split('.')[0]!);
    return [...byFirstLabel].flatMap(([label, same]) => (same.length > 1 && same.includes(label) ? same : []));
  }
}
