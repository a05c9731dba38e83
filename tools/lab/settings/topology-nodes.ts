import type { Release } from '../../../reference-impl/base/release.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import type { HostsBySite } from '../../base/sites.ts';

interface OnHost {
  /** Servers on the same host fail together. By default, each process has its own host, named after the process. */
  readonly host?: string;
}

export interface NamesrvNode extends OnHost {
  readonly release: Release;
  /** Whether the NameServer has an embedded controller (`enableControllerInNamesrv`). */
  readonly controller: boolean;
  /** If true, this NameServer and its controller run the second target (`--guest`) instead of the main target. */
  readonly guest: boolean;
  readonly config: Settings;
}

/** A standalone controller, which always runs the new release. */
export interface ControllerNode extends OnHost {
  readonly guest: boolean;
  readonly config: Settings;
}

/**
 * The brokers that share one broker name. With `fixed` roles, the first is configured as master and the others as
 * slaves. `elected` is controller mode. `dledger` is Raft on the commit log.
 */
export interface TopologyGroup {
  readonly group: string;
  readonly release: Release;
  readonly roles: 'fixed' | 'elected' | 'dledger';
  readonly replicas: number;
  /** If true, brokers with fixed roles are given the controller addresses anyway, which must have no effect. */
  readonly toldControllers?: boolean;
  /** The positions in the group, starting at 0, of the replicas that run the second target (`--guest`). */
  readonly guests: readonly number[];
  readonly config: Settings;
  /** The host of each replica, by position. */
  readonly hosts?: readonly string[];
  /** The settings of each replica, by position. They override `config`. */
  readonly configs?: readonly Settings[];
}

/** The processes of a cluster. They are named `namesrv-0`, `controller-0`, `broker-a-0` and so on, in order. */
export interface Topology {
  readonly namesrvs: readonly NamesrvNode[];
  readonly controllers: readonly ControllerNode[];
  readonly brokers: readonly TopologyGroup[];
  /** Apache's Proxy, which is started by the steps whose clients need it. */
  readonly proxy?: { readonly config: Settings };
  /** The hosts of each site. If sites are defined, each host belongs to exactly one. */
  readonly sites?: HostsBySite;
}

export function hasOldRelease({ namesrvs, brokers }: Topology): boolean {
  return [...namesrvs, ...brokers].some(({ release }) => release === 'old');
}

export function onNewRelease(topology: Topology): Topology {
  const renewed = <Node extends object>(node: Node) => ({ ...node, release: 'new' as const });
  return { ...topology, namesrvs: topology.namesrvs.map(renewed), brokers: topology.brokers.map(renewed) };
}
