import type {
  ReplicasInfo,
  ServerSnapshot,
  BrokerSnapshot,
  Snapshot,
  ControllerSnapshot,
  NamesrvSnapshot,
} from './snapshot.ts';
import type { BrokerData } from '../../../reference-impl/remoting/bodies/broker-data.ts';
import { noBrokerState } from './snapshot.ts';

const release = '5.3.3';
const responding = (role: ServerSnapshot['role'], address: string): ServerSnapshot => {
  return { name: address, role, address, release, unreachable: null, settings: new Map() };
};
export const stoppedServerFields = { unreachable: { kind: 'stopped' }, release: null, settings: null } as const;

export const addressOf = (number: number) => `10.0.1.${number + 1}:10911`;

/** Replica of broker-a in controller mode on 10.0.1.1, 10.0.1.2 …; 0 is the master. */
export function replica(number: number, facts: Partial<BrokerSnapshot> = {}): BrokerSnapshot {
  const names = ['TopicTest', 'rmq_sys_wheel_timer'];
  const tables = { topics: new Set(names), groups: new Set(['billing']), offsets: new Set(['TopicTest@billing']) };
  return {
    ...noBrokerState,
    ...responding('broker', facts.address ?? addressOf(number)),
    settings: new Map([
      ['enableControllerMode', 'true'],
      ['namesrvAddr', '10.0.0.9:9876'],
    ]),
    cluster: 'production',
    brokerName: 'broker-a',
    brokerId: number,
    runtime: { commitLogDiskRatio: '0.4', commitLogMaxOffset: '1000', scheduleMessageOffset_1: '4,4' },
    unread: [{ group: 'billing', messages: 3, readUntilMs: 0 }],
    tables,
    settled: tables,
    ...facts,
  };
}

export function controllerAt(number: number, facts: Partial<ControllerSnapshot> = {}): ControllerSnapshot {
  const leader = { controllerLeaderId: 'n0', controllerLeaderAddress: '10.0.0.1:9878' };
  const metadata = { group: 'mq', ...leader, isLeader: number === 0, peers: [] };
  return { ...responding('controller', facts.address ?? `10.0.0.${number + 1}:9878`), metadata, ...facts };
}

/** A NameServer that lists these addresses, the master first. */
export function namesrvWith(addresses: readonly string[], facts: Partial<NamesrvSnapshot> = {}): NamesrvSnapshot {
  const brokerAddrs = new Map(addresses.map((address, id) => [id, address]));
  const group: BrokerData = {
    cluster: 'production',
    brokerName: 'broker-a',
    brokerAddrs,
    enableActingMaster: false,
    zoneName: null,
  };
  return {
    ...responding('namesrv', facts.address ?? '10.0.0.9:9876'),
    groups: new Map([['broker-a', group]]),
    ...facts,
  };
}

/** A controller leader's records, with these replicas in the SyncStateSet and the first as master. */
export function recordOf(...inSync: readonly number[]): ReadonlyMap<string, ReplicasInfo> {
  const inSyncReplicas = inSync.map((number) => {
    return { brokerName: 'broker-a', brokerId: number + 1, brokerAddress: addressOf(number), alive: true };
  });
  const record = { masterBrokerId: 1, masterAddress: addressOf(inSync[0]!), masterEpoch: 1, syncStateSetEpoch: 1 };
  return new Map([['broker-a', { ...record, inSyncReplicas, notInSyncReplicas: [] }]]);
}

/** The record of a group whose only in-sync replica has come back at its address with broker id 2. */
export function recordWithNewId(brokerAddress: string, alive = true): ReadonlyMap<string, ReplicasInfo> {
  const former = { brokerName: 'broker-a', brokerId: 1, brokerAddress, alive: false };
  const record = { masterBrokerId: null, masterAddress: null, masterEpoch: 2, syncStateSetEpoch: 1 };
  const notInSyncReplicas = [{ ...former, brokerId: 2, alive }];
  return new Map([['broker-a', { ...record, inSyncReplicas: [former], notInSyncReplicas }]]);
}

export function healthySnapshot(facts: Partial<Snapshot> = {}): Snapshot {
  return {
    atMs: 0,
    namesrvs: [namesrvWith([addressOf(0), addressOf(1)])],
    controllers: [0, 1, 2].map((number) => controllerAt(number)),
    brokers: [replica(0), replica(1)],
    records: recordOf(0, 1),
    unchecked: [],
    ...facts,
  };
}
