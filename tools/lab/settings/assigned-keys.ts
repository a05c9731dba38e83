// The keys that the lab writes itself. A user's value for one of them would never reach a server, so it is refused.
import { isSettingTrue, type Settings } from '../../base/input/settings-file.ts';
import type { Role } from './role.ts';
import type { Topology, TopologyGroup } from './topology-nodes.ts';

const ofControllers = [
  'bindAddress',
  'controllerDLegerGroup',
  'controllerDLegerPeers',
  'controllerDLegerSelfId',
  'controllerStorePath',
  'jRaftControllerRPCAddr',
  'jRaftGroupId',
  'jRaftInitConf',
  'jRaftServerId',
];

/** The names, addresses and folders from which the lab builds its cluster and links. */
const assignedKeys: Readonly<Record<Role, readonly string[]>> = {
  controller: ofControllers,
  namesrv: [...ofControllers, 'kvConfigPath', 'listenPort'],
  broker: [
    'bindAddress',
    'brokerClusterName',
    'brokerIP1',
    'brokerIP2',
    'brokerName',
    'controllerAddr',
    'dLegerGroup',
    'dLegerPeers',
    'dLegerSelfId',
    'listenPort',
    'namesrvAddr',
    'storePathCommitLog',
    'storePathRootDir',
  ],
};

export function whyKeyIsAssigned(role: Role, key: string): string | null {
  return assignedKeys[role].includes(key)
    ? 'the lab assigns this key, so its value would have no effect. Remove it.'
    : null;
}

/**
 * Returns why one of these settings, given to every server of a role, would not reach the servers of a topology. Null
 * if all would.
 */
export function whySettingIsReplaced(role: Role, settings: Settings, topology: Topology | undefined): string | null {
  for (const [key, value] of Object.entries(settings)) {
    const why = whyKeyIsAssigned(role, key) ?? (topology ? conflictWithLayout(role, key, value, topology) : null);
    if (why !== null) return `${key}=${value}: ${why}`;
  }
  return null;
}

/** Like `whySettingIsReplaced`, for the settings in the topology itself. */
export function whyOwnSettingIsReplaced(topology: Topology): string | null {
  const ofNamesrvs = topology.namesrvs.map((node) =>
    whySettingIsReplaced('namesrv', node.config, { ...topology, namesrvs: [node] }),
  );
  const ofBrokers = topology.brokers.flatMap((group) =>
    // A replica's own role and id only say which replica is the master, and the lab keeps that order.
    [group.config, ...(group.configs ?? []).map(({ brokerRole: _role, brokerId: _id, ...others }) => others)].map(
      (settings) => whySettingIsReplaced('broker', settings, { ...topology, brokers: [group] }),
    ),
  );
  return [...ofNamesrvs, ...ofBrokers].find((why) => why !== null) ?? null;
}

function conflictWithLayout(role: Role, key: string, value: Settings[string], topology: Topology): string | null {
  if (role === 'namesrv' && key === 'enableControllerInNamesrv' && !isSettingTrue(value))
    return topology.namesrvs.some(({ controller }) => controller)
      ? 'the cluster has an embedded controller. Start one without, or remove the setting.'
      : null;
  const group = role === 'broker' ? topology.brokers.find((group) => isReplacedIn(group, key, value)) : undefined;
  if (group === undefined) return null;
  return `the lab gives ${group.group} ${group.roles} roles, and would replace this value. Start another kind of group, or remove the setting.`;
}

function isReplacedIn({ roles }: TopologyGroup, key: string, value: Settings[string]): boolean {
  if (key === 'enableControllerMode') return roles === 'elected' && !isSettingTrue(value);
  if (key === 'enableDLegerCommitLog') return roles === 'dledger' && !isSettingTrue(value);
  return roles === 'fixed' && (key === 'brokerId' || (key === 'brokerRole' && value === 'SLAVE'));
}
