// Converts mqadmin output into the `Snapshot` that `doctor --live` would have read. Values that the output lacks stay
// null.
import {
  type BrokerSnapshot,
  type ControllerSnapshot,
  emptySnapshot,
  type NamesrvSnapshot,
  noBrokerState,
  type ReplicasInfo,
  type Snapshot,
} from '../../../model/cluster/snapshot.ts';
import { type AdminTables, parseVersionName } from '../input/admin-tables.ts';
import type { QuotedLine } from '../input/quote.ts';

export interface MqadminSnapshots {
  readonly snapshots: readonly Snapshot[];
  /** Maps each server's address in the snapshots to the line of mqadmin output that describes the server. */
  readonly places: ReadonlyMap<string, QuotedLine>;
}

/** A placeholder name, because mqadmin does not print which NameServer answered. */
const namesrvName = 'the NameServer';

const server = (address: string) => ({ name: address, address, release: null, unreachable: null, settings: null });

export function snapshotsFromAdminTables(tables: AdminTables): MqadminSnapshots {
  const places = new Map<string, QuotedLine>();
  const brokers = new Map<string, BrokerSnapshot>();
  const known = (address: string, brokerName: string, place: QuotedLine): BrokerSnapshot => {
    if (!places.has(address)) places.set(address, place);
    const blank = { ...server(address), ...noBrokerState, role: 'broker', cluster: '', brokerId: null } as const;
    return brokers.get(address) ?? { ...blank, brokerName };
  };
  for (const { address, space, isSilent, place, ...listed } of tables.clusterList?.brokers ?? []) {
    const runtime = space === null ? null : { commitLogDiskRatio: space };
    const unreachable = isSilent ? ({ kind: 'unready' } as const) : null;
    brokers.set(address, { ...known(address, listed.brokerName, place), ...listed, runtime, unreachable });
  }
  for (const [group, { values, replicas }] of tables.syncStateSets)
    for (const { address, isAlive, place } of replicas) {
      const listed = known(address, group, place);
      const broker = values.get('MasterAddr') === address ? { ...listed, brokerId: listed.brokerId ?? 0 } : listed;
      const dead = { kind: 'stopped', evidence: 'the controllers get no heartbeat from it' } as const;
      const settings = new Map([['enableControllerMode', 'true']]);
      brokers.set(address, { ...broker, settings, unreachable: isAlive ? broker.unreachable : dead });
      places.set(address, place);
    }
  const cluster = {
    ...emptySnapshot,
    namesrvs: namesrvsOf(tables, places),
    controllers: controllersOf(tables, places),
    brokers: [...brokers.values()],
    records: recordsOf(tables),
  };
  // The output of brokerStatus does not name the broker's group, so put each broker in a separate snapshot, as the
  // master of a group with one member.
  const alone = Array.from(tables.statuses, ([address, { values, place }]) => {
    const name = `brokerStatus of ${address}`;
    const release = parseVersionName(values.get('brokerVersionDesc'));
    return {
      ...emptySnapshot,
      brokers: [{ ...known(name, name, place), brokerId: 0, release, runtime: Object.fromEntries(values) }],
    };
  });
  return { snapshots: places.size === 0 ? [] : [cluster, ...alone], places };
}

function namesrvsOf({ clusterList }: AdminTables, places: Map<string, QuotedLine>): NamesrvSnapshot[] {
  if (clusterList === null) return [];
  places.set(namesrvName, clusterList.place);
  const groups = Array.from(
    Map.groupBy(clusterList.brokers, ({ brokerName }) => brokerName),
    ([brokerName, rows]) => {
      const brokerAddrs = new Map(rows.map(({ brokerId, address }) => [brokerId, address]));
      const data = { cluster: rows[0]!.cluster, brokerName, brokerAddrs, enableActingMaster: false, zoneName: null };
      return [brokerName, data] as const;
    },
  );
  return [{ ...server(namesrvName), role: 'namesrv', groups: new Map(groups) }];
}

/**
 * Returns a snapshot for each controller peer, all based on the one response that mqadmin printed. Returns none if the
 * output was truncated before the leader's address.
 */
function controllersOf({ controllers }: AdminTables, places: Map<string, QuotedLine>): ControllerSnapshot[] {
  if (controllers === null || !controllers.values.has('ControllerLeaderAddress')) return [];
  const { values, peers, place } = controllers;
  const leader = valueOf(values, 'ControllerLeaderAddress');
  const metadata = {
    group: values.get('ControllerGroup')!,
    controllerLeaderId: valueOf(values, 'ControllerLeaderId'),
    controllerLeaderAddress: leader,
    peers,
  };
  return Array.from(peers.length > 0 ? peers : ['the controller'], (peer, i) => {
    places.set(peer, place);
    return { ...server(peer), role: 'controller', metadata: { ...metadata, isLeader: leader !== null && i === 0 } };
  });
}

/**
 * Converts the output of getSyncStateSet into the controllers' group records. A record that lists fewer replicas than
 * its SyncStateSet has is ignored, because the output was truncated.
 */
function recordsOf({ syncStateSets }: AdminTables): Snapshot['records'] {
  const whole = [...syncStateSets].filter(
    ([, { values, replicas }]) => replicas.length >= Number(values.get('SyncStateSetNums')),
  );
  const records = whole.map(([brokerName, { values, replicas }]): [string, ReplicasInfo] => {
    const members = (isInSync: boolean) =>
      replicas
        .filter((replica) => replica.isInSync === isInSync)
        .map(({ brokerId, address, isAlive }) => ({ brokerName, brokerId, brokerAddress: address, alive: isAlive }));
    const masterId = valueOf(values, 'MasterBrokerId');
    const record = {
      masterBrokerId: masterId === null ? null : Number(masterId),
      masterAddress: valueOf(values, 'MasterAddr'),
      masterEpoch: Number(values.get('MasterEpoch')),
      syncStateSetEpoch: Number(values.get('SyncStateSetEpoch')),
      inSyncReplicas: members(true),
      notInSyncReplicas: members(false),
    };
    return [brokerName, record];
  });
  return records.length === 0 ? null : new Map(records);
}

function valueOf(values: ReadonlyMap<string, string>, name: string): string | null {
  const value = values.get(name) ?? 'null';
  return value === 'null' ? null : value;
}
