import { evaluateClusterCondition } from '../../model/cluster/conditions/conditions.ts';
import { electableReplicas, groupOf } from '../../model/cluster/groups.ts';
import { runsInControllerMode, isResponding, type Snapshot } from '../../model/cluster/snapshot.ts';
import type { Observer } from './observer.ts';

/**
 * The summary of a broker group in a snapshot, with brokers by name. `cluster status --json` prints it, so its fields
 * are public.
 */
export interface GroupState {
  readonly group: string;
  readonly brokers: readonly string[];
  /** The master according to the first NameServer, or null if it lists none. */
  readonly master: string | null;
  readonly slaves: readonly string[];
  /** The members of the SyncStateSet, or null if no controller knows the group. */
  readonly syncStateSet: readonly string[] | null;
  readonly masterEpoch: number | null;
  /** Whether the group is in controller mode. */
  readonly elected: boolean;
  readonly stopped: readonly string[];
  /** Whether the group satisfies the cluster condition `online`, which checks the NameServers' listings. */
  readonly isListed: boolean;
  /** Running brokers that belong in the SyncStateSet, and fail the condition `in the SyncStateSet`. */
  readonly outOfSync: readonly string[];
  /** Why the group is not listed or not in sync. */
  readonly missing: readonly string[];
  /** The kind of the problems listed in `missing`. Absent if there are none. */
  readonly lacks?: 'route' | 'controller' | 'sync-state-set';
}

export function isGroupHealthy({ stopped, missing }: GroupState): boolean {
  return stopped.length === 0 && missing.length === 0;
}

export async function fetchGroupState(observer: Observer, group: string): Promise<GroupState> {
  const hasRecords = observer.members(group).some(({ elected }) => elected);
  return groupStateInSnapshot(await observer.snapshot(hasRecords ? ['listings', 'records'] : ['listings']), group);
}

export function groupStateInSnapshot(snapshot: Snapshot, name: string): GroupState {
  const group = groupOf(snapshot, name);
  const { replicas, listings, record } = group;
  const nameOf = (address: string) => replicas.find((replica) => replica.address === address)?.name ?? address;
  const { master = null, brokers = [] } = listings[0] ?? {};
  const known = record?.masterAddress ? record : null;
  const online = evaluateClusterCondition('online', snapshot, { groups: [name] });
  const inSync = (...servers: string[]) => evaluateClusterCondition('in the SyncStateSet', snapshot, { servers });
  const outOfSync = electableReplicas(group)
    .map((replica) => replica.name)
    .filter((replicaName) => inSync(replicaName).value !== 'yes');
  // A broker that is not listed yet cannot be in sync, so only the cause is reported.
  const missing = online.value === 'yes' ? inSync(...outOfSync).reasons : online.reasons;
  const lacks = online.value !== 'yes' ? 'route' : snapshot.records === null ? 'controller' : 'sync-state-set';
  return {
    group: name,
    brokers: replicas.map((replica) => replica.name),
    master: master && nameOf(master),
    slaves: brokers
      .filter((address) => address !== master)
      .map(nameOf)
      .sort(),
    syncStateSet: known?.inSyncReplicas.map(({ brokerAddress }) => nameOf(brokerAddress)).sort() ?? null,
    masterEpoch: known?.masterEpoch ?? null,
    elected: replicas.some(runsInControllerMode),
    stopped: replicas.filter((replica) => !isResponding(replica)).map((replica) => replica.name),
    isListed: online.value === 'yes',
    outOfSync,
    missing,
    ...(missing.length === 0 ? {} : { lacks }),
  };
}
