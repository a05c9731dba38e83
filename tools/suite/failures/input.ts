import { isMap, parseDocument } from 'yaml';
import { SetupError } from '../../base/errors.ts';
import { readInputText } from '../../base/input/input-file.ts';
import { inputLimits } from '../../base/input/input-limits.ts';
import { isSettingTrue, type Settings } from '../../base/input/settings-file.ts';
import { resolveUserPath, userWorkingFolder } from '../../base/paths/user-folder.ts';
import type { HostsBySite } from '../../base/sites.ts';
import { placedProcesses } from '../../lab/settings/placement.ts';
import type { Profile } from '../../lab/settings/profile.ts';
import { readTopology, type Topology } from '../../lab/settings/topology.ts';
import { type CheckedCluster, readCheckedCluster } from '../user-cluster/checked-cluster.ts';

/** The values of `--cluster`, `--site`, `--host` and `--hosts-by-folder`. */
export interface ClusterInput {
  readonly path: string;
  readonly sites: HostsBySite;
  readonly hosts: readonly string[];
  readonly hostsByFolder?: boolean;
}

/** Reads a topology or configuration files. Throws `SetupError` unless the cluster can run. */
export async function readInputCluster(input: ClusterInput, release: string | null): Promise<CheckedCluster> {
  const { path, sites, hosts } = input;
  if (!isTopologyFile(path))
    return checked(path, await readCheckedCluster({ ...input, base: userWorkingFolder(), release }));
  if (Object.keys(sites).length > 0 || hosts.length > 0 || input.hostsByFolder)
    throw new SetupError(`--site and --host are for configuration files. Write the hosts and sites into ${path}.`);
  return checked(path, { topology: readTopology(path), notes: [], fixFirst: [] });
}

/**
 * Removes the cluster's own values of the keys that the profile sets. A mix of both sets of timeouts could time out a
 * healthy server.
 */
export function withProfileTimeouts(topology: Topology, { keys }: Profile): Topology {
  const without = (config: Settings, set: Settings) =>
    Object.fromEntries(Object.entries(config).filter(([key]) => !Object.hasOwn(set, key)));
  return {
    ...topology,
    namesrvs: topology.namesrvs.map((node) => ({
      ...node,
      config: without(node.config, { ...keys.controller, ...keys.namesrv }),
    })),
    controllers: topology.controllers.map((node) => ({ ...node, config: without(node.config, keys.controller) })),
    brokers: topology.brokers.map((group) => ({
      ...group,
      config: { ...group.config, ...keys.broker },
      ...(group.configs && { configs: group.configs.map((config) => without(config, keys.broker)) }),
    })),
  };
}

/**
 * Whether a file is a Switchlab topology. Compose files and Kubernetes manifests are YAML too, but have none of a
 * topology's keys at the top level.
 */
function isTopologyFile(path: string): boolean {
  if (!/\.ya?ml$/i.test(path)) return false;
  const text = readInputText(resolveUserPath(path), inputLimits.deploymentBytes);
  if (typeof text !== 'string') return false;
  // This parser tolerates syntax errors. They are reported later, with their line, when the topology is read.
  const { contents } = parseDocument(text, { uniqueKeys: false });
  return isMap(contents) && (contents.has('namesrvs') || contents.has('brokers'));
}

function checked(path: string, cluster: CheckedCluster): CheckedCluster {
  const { brokers } = cluster.topology;
  const processes = placedProcesses(cluster.topology);
  const controller = brokers.some(({ roles }) => roles === 'elected') ? (['controller'] as const) : [];
  const lacking = (['namesrv', ...controller, 'broker'] as const).find((role) =>
    processes.every(({ roles }) => !roles.includes(role)),
  );
  if (lacking !== undefined) throw new SetupError(`${path} has no ${lacking}. Add one.`);
  const leaderless = brokers.find(({ group }) =>
    processes.every((process) => process.group !== group || isSettingTrue(process.config.asyncLearner)),
  );
  if (leaderless !== undefined)
    throw new SetupError(`${path}: every replica of ${leaderless.group} has asyncLearner, so none can be master.`);
  return cluster;
}
