import { siteOfHost } from '../../base/sites.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import type { Role } from './role.ts';
import type { Topology } from './topology-nodes.ts';

export interface PlacedProcess {
  /** The name that the process has in a running cluster. */
  readonly name: string;
  readonly roles: readonly Role[];
  /** The name of the broker group, or null if the process is not a broker. */
  readonly group: string | null;
  readonly config: Settings;
  /** Identifies interchangeable processes: those with the same roles, release and settings. */
  readonly kind: string;
  readonly host: string;
  /** Null if the topology has no sites. */
  readonly site: string | null;
}

/** The processes of a topology, each with its host and site. */
export function placedProcesses({ namesrvs, controllers, brokers, sites = {} }: Topology): PlacedProcess[] {
  const embedded = namesrvs.filter(({ controller }) => controller).length;
  const placed = (name: string, roles: Role[], { host = name, ...node }: ProcessNode, group: string | null = null) => {
    const { config, release, guest } = node;
    // Ignore `brokerId` when comparing settings, because it only identifies a replica.
    const settings = Object.entries(config).filter(([key]) => key !== 'brokerId');
    const kind = JSON.stringify([roles, release, guest, settings.sort(([a], [b]) => a.localeCompare(b))]);
    return { name, roles, group, config, kind, host, site: siteOfHost(sites, host) };
  };
  return [
    ...namesrvs.map((node, i) =>
      placed(`namesrv-${i}`, node.controller ? ['namesrv', 'controller'] : ['namesrv'], node),
    ),
    ...controllers.map((node, i) => placed(`controller-${embedded + i}`, ['controller'], node)),
    ...brokers.flatMap(({ group, replicas, release, guests, config, configs, hosts }) =>
      Array.from({ length: replicas }, (_, i) => {
        const node = { release, guest: guests.includes(i), config: { ...config, ...configs?.[i] }, host: hosts?.[i] };
        return placed(`${group}-${i}`, ['broker'], node, group);
      }),
    ),
  ];
}

interface ProcessNode {
  readonly release?: string;
  readonly guest: boolean;
  readonly config: Settings;
  readonly host?: string;
}

/** The hosts and sites on which the processes of a running cluster are placed. */
export class Placement {
  readonly sites: readonly string[];
  readonly #processes: Map<string, PlacedProcess>;

  constructor(topology: Topology) {
    this.sites = Object.keys(topology.sites ?? {});
    this.#processes = new Map(placedProcesses(topology).map((process) => [process.name, process]));
  }

  get hosts(): string[] {
    return [...new Set([...this.#processes.values()].map(({ host }) => host))];
  }

  of(process: string): PlacedProcess {
    return this.#processes.get(process)!;
  }

  /**
   * Swaps the hosts and sites of two processes of the same kind. Placement is only simulated, so the servers are
   * unaffected.
   */
  swap(oneServer: string, otherServer: string): void {
    const first = this.of(oneServer);
    const second = this.of(otherServer);
    this.#processes.set(oneServer, { ...second, name: oneServer });
    this.#processes.set(otherServer, { ...first, name: otherServer });
  }
}
