// Describes the servers that a failed wait observed, by name, as the clause after "Expected that …, but".
import type { ReplicasInfoResponse } from '../../../reference-impl/client/controller-calls.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { NamesrvGroupView } from '../cluster/observer.ts';

interface HasCluster {
  readonly cluster: Pick<Cluster, 'plan' | 'addressOf'>;
}

/** The name of the server at an address. An address that no server has now is returned as it is. */
export function serverNameAtAddress({ cluster }: HasCluster, address: string): string {
  return cluster.plan.servers.find((server) => cluster.addressOf(server) === address)?.name ?? address;
}

export function replaceAddressesWithNames(trial: HasCluster, text: string): string {
  return text.replaceAll(/[\w.-]+:\d+/g, (address) => serverNameAtAddress(trial, address));
}

/**
 * Returns a function that describes what the NameServers list for a group, for example
 * `namesrv-0 listed broker-a-0 as master and no slave`.
 */
export function describeNamesrvViews(trial: HasCluster): (views: readonly NamesrvGroupView[]) => string {
  const roles = ({ master, slaves }: NamesrvGroupView) => {
    const others = slaves.length === 0 ? 'no slave' : `${slaves.join(', ')} as slave${slaves.length === 1 ? '' : 's'}`;
    return `${master === null ? 'no master' : `${master} as master`} and ${others}`;
  };
  return (views) =>
    replaceAddressesWithNames(
      trial,
      byAnswer(
        views,
        ({ namesrv }) => namesrv,
        (view) => `listed ${roles(view)}`,
      ),
    );
}

/**
 * Returns a function that describes the controllers' record of a group, for example
 * `the controllers had master broker-a-0 in epoch 2 and the SyncStateSet {broker-a-0} in epoch 3`.
 */
export function describeControllerRecord(trial: HasCluster): (info: ReplicasInfoResponse | undefined) => string {
  return (info) => {
    if (info === undefined) return 'the controller did not know the group';
    const master = info.masterAddress ? `master ${serverNameAtAddress(trial, info.masterAddress)}` : 'no master';
    const members = info.inSyncReplicas.map(({ brokerAddress }) => serverNameAtAddress(trial, brokerAddress)).sort();
    const set = `the SyncStateSet {${members.join(', ')}} in epoch ${info.syncStateSetEpoch}`;
    return `the controllers had ${master} in epoch ${info.masterEpoch} and ${set}`;
  };
}

function byAnswer<T>(views: readonly T[], server: (view: T) => string, answer: (view: T) => string): string {
  return [...Map.groupBy(views, answer)].map(([text, same]) => `${same.map(server).join(', ')} ${text}`).join('; ');
}
