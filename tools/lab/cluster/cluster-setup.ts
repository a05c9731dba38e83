import type { Settings } from '../../base/input/settings-file.ts';
import { overriddenSettings } from '../settings/overridden-settings.ts';
import type { Profile } from '../settings/profile.ts';
import type { Role } from '../settings/role.ts';
import type { Topology } from '../settings/topology.ts';
import type { Target } from '../targets/target.ts';
import type { Targets } from '../targets/targets.ts';
import type { ClusterPlan } from './plan.ts';
import type { Host } from '../host/host.ts';

export interface ClusterOptions {
  /** The RocketMQ releases or builds that the servers run, already installed. */
  readonly targets: Targets;
  readonly profile: Profile;
  readonly seed: number;
  /**
   * Provides the processes and their network links. The default is real processes with direct connections, which cannot
   * be cut.
   */
  readonly host?: Host;
  /** The folder that receives configuration files, logs and the timeline. It is created if missing. */
  readonly evidenceFolder: string;
  /** Settings by role, which override the profile and the topology. A key is omitted for a release that lacks it. */
  readonly config?: Partial<Record<Role, Settings>>;
  /** Settings by process name, which override all others. */
  readonly configOf?: Readonly<Record<string, Settings>>;
  /** Processes that `start` prepares but does not start. */
  readonly heldBack?: readonly string[];
  /**
   * Whether any broker may switch to controller mode later. If so, all brokers get links to the controllers from the
   * start.
   */
  readonly mayEnter?: boolean;
  /**
   * An installed target that the processes planned for the new release run until they are upgraded. Their configuration
   * is nevertheless written for the new release.
   */
  readonly beginsOn?: Target | null;
  /** If true, servers start with their failpoints enabled. A JVM then loads Byteman, which slows its start. */
  readonly failpoints?: boolean;
  /** The address on which the servers listen. Default: loopback. */
  readonly listen?: string;
  /** If true, the requests between brokers and controllers pass through a relay that records them. */
  readonly recordsRequests?: boolean;
}

/** Returns the content of `cluster.json` in the evidence folder. Secrets are not masked yet. */
export function describeSetup(topology: Topology, options: ClusterOptions, plan: ClusterPlan): string {
  const { targets, profile, seed } = options;
  const links = [...plan.links, ...plan.clientLinks].map(({ from, to, proxies, unbreakable }) => ({
    from: from.name,
    to: to.name,
    proxies: proxies.map(
      ({ announced, proxy, listens, relay }) =>
        `${announced}: ${proxy} ${relay === null ? '' : `by the relay ${relay.listens} `}to ${listens}`,
    ),
    unbreakable,
  }));
  const servers = plan.servers.map(({ name, process, target, ports }) => ({
    name,
    process,
    target: target.name,
    ports,
  }));
  const asked = overriddenSettings(options);
  return JSON.stringify({ seed, versions: targets.versions, profile, asked, topology, servers, links }, null, 1);
}
