import { MASTER_ID } from '../../../reference-impl/remoting/bodies/broker-data.ts';
import {
  type BrokerSnapshot,
  runsInControllerMode,
  isSettingEnabled,
  type ReplicasInfo,
  isResponding,
  type Snapshot,
} from './snapshot.ts';

export interface BrokerGroup {
  readonly name: string;
  readonly replicas: readonly BrokerSnapshot[];
  /** The master according to the controllers, else the NameServers, else the brokers themselves. It may be dead. */
  readonly master: BrokerSnapshot | undefined;
  readonly record: ReplicasInfo | undefined;
  /** The group's entry from each NameServer that returned its list of brokers. */
  readonly listings: readonly NamesrvGroupListing[];
}

/** One NameServer's entry for a broker group. All servers are given by address. */
export interface NamesrvGroupListing {
  readonly namesrv: string;
  readonly master: string | null;
  /** Addresses listed under a non-master broker id, sorted. */
  readonly slaves: readonly string[];
  /** All addresses, including the master's. */
  readonly brokers: readonly string[];
}

export function groupsOf(snapshot: Snapshot): BrokerGroup[] {
  const byName = Map.groupBy(snapshot.brokers, ({ brokerName }) => brokerName);
  return Array.from(byName, ([name, replicas]) => groupWith(snapshot, name, replicas));
}

export function groupOf(snapshot: Snapshot, name: string): BrokerGroup {
  return groupWith(
    snapshot,
    name,
    snapshot.brokers.filter(({ brokerName }) => brokerName === name),
  );
}

function groupWith({ namesrvs, records }: Snapshot, name: string, replicas: readonly BrokerSnapshot[]): BrokerGroup {
  const record = records?.get(name);
  const listings = namesrvs.flatMap(({ address, groups }): NamesrvGroupListing[] => {
    if (groups === null) return [];
    return [listingOf(address, groups.get(name)?.brokerAddrs)];
  });
  const named = record?.masterAddress || listings.find(({ master }) => master !== null)?.master;
  // If no controller or NameServer names a master, ask the brokers themselves. A NameServer that has just restarted
  // lists only some brokers, or none, while clients still use the master.
  const master = named
    ? replicas.find(({ address }) => address === named)
    : replicas.find(
        (broker) =>
          record === undefined && (broker.brokerId === null ? claimsMaster(broker) : broker.brokerId === MASTER_ID),
      );
  return { name, replicas, master, record, listings };
}

export function listingOf(namesrv: string, addresses: ReadonlyMap<number, string> = new Map()): NamesrvGroupListing {
  const slaves = [...addresses].flatMap(([id, address]) => (id === MASTER_ID ? [] : [address])).sort();
  return { namesrv, master: addresses.get(MASTER_ID) ?? null, slaves, brokers: [...addresses.values()] };
}

function claimsMaster(broker: BrokerSnapshot): boolean {
  return isResponding(broker) && (broker.ha?.master ?? broker.settings?.get('brokerId') === String(MASTER_ID));
}

/** The replicas that belong in the SyncStateSet: running, in controller mode, and not learners. */
export function electableReplicas({ replicas }: BrokerGroup): BrokerSnapshot[] {
  return replicas.filter(
    (broker) => isResponding(broker) && runsInControllerMode(broker) && !isSettingEnabled(broker, 'asyncLearner'),
  );
}

/** Bytes of the master's commit log that a replica lacks; null unless both reported their offset in this snapshot. */
export function replicationLagBytes(
  { atMs }: Snapshot,
  { master }: BrokerGroup,
  { logEnd }: BrokerSnapshot,
): number | null {
  if (master?.logEnd?.atMs !== atMs || logEnd?.atMs !== atMs) return null;
  return Math.max(0, master.logEnd.offset - logEnd.offset);
}

/**
 * Merges the records of several controller leaders. If two leaders know the same group, one of them has been deposed,
 * so the newer record wins.
 */
export function newestRecords(all: readonly ReadonlyMap<string, ReplicasInfo>[]): Snapshot['records'] {
  const oldestFirst = all
    .flatMap((records) => Array.from(records))
    .sort(([, a], [, b]) => a.masterEpoch - b.masterEpoch || a.syncStateSetEpoch - b.syncStateSetEpoch);
  return all.length === 0 ? null : new Map(oldestFirst);
}
