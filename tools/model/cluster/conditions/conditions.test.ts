import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ReplicaIdentity } from '../../../../reference-impl/client/controller-calls.ts';
import type { TopicRouteData } from '../../../../reference-impl/remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import type { ConditionScope } from './answer.ts';
import { type ClusterCondition, evaluateClusterCondition } from './conditions.ts';
import {
  addressOf,
  controllerAt,
  stoppedServerFields,
  healthySnapshot,
  namesrvWith,
  recordOf,
  replica,
} from '../snapshot.fixture.ts';
import type { ReplicasInfo, Snapshot } from '../snapshot.ts';

const master = addressOf(0);
const slave = addressOf(1);
const now = 90_000;
const endingAt = (offset: number, atMs = now, sinceMs = atMs) => ({ logEnd: { offset, atMs, sinceMs } });
const brokers = (...facts: Parameters<typeof replica>[1][]) => ({ brokers: facts.map((fact, i) => replica(i, fact)) });
const refusing = { namesrvs: [namesrvWith([], { groups: null })] };
const deadLeader = [controllerAt(0, { ...stoppedServerFields, metadata: null }), controllerAt(1), controllerAt(2)];
const earlier = healthySnapshot(brokers(endingAt(10, 0), endingAt(5, 0)));
const listing = (...addresses: string[]) => ({ namesrvs: [namesrvWith(addresses)] });
const ofMaster = { servers: [master] };
const record = healthySnapshot().records!.get('broker-a')!;
const [first, second] = record.inSyncReplicas as [ReplicaIdentity, ReplicaIdentity];
const recording = (facts: Partial<ReplicasInfo>) => ({ records: new Map([['broker-a', { ...record, ...facts }]]) });
const deadSlave = recording({ inSyncReplicas: [first], notInSyncReplicas: [{ ...second, alive: false }] });
const deadMaster = recording({ inSyncReplicas: [{ ...first, alive: false }, second] });
const secondId = (alive: boolean) =>
  recording({ inSyncReplicas: [first, { ...second, brokerId: 3 }], notInSyncReplicas: [{ ...second, alive }] });
const failedOver = recording({ masterBrokerId: 2, masterAddress: slave, masterEpoch: 2 });
const since = { earlierRecord: record };
/** One NameServer per argument, whose route has that queue permission. Null means no route for the topic. */
const routing = (...perms: (number | null)[]) => ({
  namesrvs: perms.map((perm, i) => {
    const brokerDatas = [...namesrvWith([master, slave]).groups!.values()];
    const route = { brokerDatas, queueDatas: [{ brokerName: 'broker-a', perm }] } as unknown as TopicRouteData;
    return namesrvWith([], {
      address: `10.0.0.${i}:9876`,
      routes: new Map([['t', perm === null ? undefined : route]]),
    });
  }),
});
/** One controller per argument, which reports the controller with that index as leader. */
const naming = (...leaders: (number | null)[]) => ({
  controllers: leaders.map((leader, i) => {
    const controllerLeaderAddress = leader === null ? null : controllerAt(leader).address;
    const peers = [0, 1, 2].map((peer) => `n${peer}:${controllerAt(peer).address}`);
    return controllerAt(i, {
      metadata: { ...controllerAt(i).metadata!, controllerLeaderId: `n${leader}`, controllerLeaderAddress, peers },
    });
  }),
});
const addresses = [0, 1, 2].map((i) => controllerAt(i).address);
const jraftMetadata = { ...naming(0).controllers[0]!.metadata!, peers: addresses };
const underJraft = { controllers: [0, 1, 2].map((i) => controllerAt(i, { metadata: jraftMetadata })) };
const third = { servers: [controllerAt(2).address] };

const rows: readonly [ClusterCondition, string, expected: string, Partial<Snapshot>, ConditionScope?][] = [
  ['online', 'a healthy group', 'yes', {}],
  ['online', 'a slave that is not listed', 'no', { namesrvs: [namesrvWith([master])] }],
  ['online', 'dead brokers that are still listed', 'no', brokers(stoppedServerFields, stoppedServerFields)],
  ['online', 'a NameServer that refuses', 'unknown', refusing],
  ['not online', 'a NameServer that refuses', 'unknown', refusing],
  ['not online', 'a listed group', 'no', {}],
  ['stopped', 'a frozen server', 'no', brokers({}, { unreachable: { kind: 'timeout' } })],
  ['stopped', 'a refused connection', 'yes', brokers({}, stoppedServerFields)],
  ['in the SyncStateSet', 'a member', 'yes', {}],
  ['in the SyncStateSet', 'a replica outside', 'no', { records: recordOf(0) }],
  ['in the SyncStateSet', 'no leading controller', 'unknown', { records: null }],
  ['elected', 'another master', 'no', {}],
  [
    'has successor',
    'a dead slave that is still in the set',
    'no',
    brokers({}, stoppedServerFields),
    { servers: [master] },
  ],
  [
    'stopped',
    'an unreachable host',
    'unknown',
    brokers({}, { unreachable: { kind: 'no-route', detail: 'EHOSTUNREACH' } }),
  ],
  ['stopped', 'a closed connection', 'unknown', brokers({}, { unreachable: { kind: 'closed' } })],
  ['stopped', 'a server that was not discovered', 'unknown', brokers({})],
  ['has successor', 'a slave in the set', 'yes', {}, ofMaster],
  [
    'has successor',
    'dead controllers',
    'no',
    { records: null, controllers: [controllerAt(0, { ...stoppedServerFields, metadata: null })] },
    ofMaster,
  ],
  ['has successor', 'controllers without a leader', 'no', { records: null, ...naming(null, null, null) }, ofMaster],
  ['has successor', 'a leader that returns no records', 'unknown', { records: null }, ofMaster],
  ['has successor', 'a leader without a record of the group', 'unknown', { records: new Map() }, ofMaster],
  ['has successor', 'a slave that only the record has', 'no', brokers({}), ofMaster],
  [
    'has successor',
    'fixed roles and an old record',
    'yes',
    { ...deadSlave, ...brokers({ settings: new Map() }, {}) },
    ofMaster,
  ],
  ['led', 'a leader', 'yes', {}],
  ['led', 'a dead leader that is still named', 'no', { controllers: deadLeader }],
  ['listed', 'a slave', 'yes', {}],
  ['listed', 'only the master', 'no', listing(master)],
  ['listed with a master', 'a NameServer that refuses', 'unknown', refusing],
  ['listed as master', 'a slave', 'no', {}],
  ['listed as master', 'a master', 'yes', {}, ofMaster],
  ['listed as slave', 'a master', 'no', {}, ofMaster],
  ['listed as slave', 'a slave', 'yes', {}],
  ['listed as only slave', 'a second slave', 'no', listing(master, slave, addressOf(2))],
  ['routed as master', 'a master', 'yes', routing(6), ofMaster],
  ['routed as master', 'a NameServer without the route', 'no', routing(6, null), ofMaster],
  ['same routes', 'equal routes', 'yes', routing(6, 6)],
  ['same routes', 'different permissions', 'no', routing(6, 4)],
  ['writes forbidden', 'read-only routes', 'yes', routing(4, 4)],
  ['writes forbidden', 'one writable route', 'no', routing(4, 6)],
  ['writes forbidden', 'a writable route of another group', 'yes', routing(6), { groups: ['broker-b'] }],
  ['writes forbidden', 'a NameServer without the route', 'unknown', routing(4, null)],
  [
    'writes forbidden',
    'only a read-only broker',
    'yes',
    brokers({}, { settings: new Map([['brokerPermission', '4']]) }),
  ],
  ['outside the SyncStateSet', 'a member', 'no', {}],
  ['outside the SyncStateSet', 'a replica outside', 'yes', deadSlave],
  ['outside the SyncStateSet', 'a group without a record', 'unknown', { records: new Map() }],
  ['counts as alive', 'a dead slave', 'no', deadSlave],
  ['counts as dead', 'a dead master', 'yes', deadMaster, ofMaster],
  ['dead and not master', 'a dead master', 'no', deadMaster, ofMaster],
  ['another elected', 'a failover', 'yes', failedOver, ofMaster],
  ['another elected', 'no master', 'no', recording({ masterAddress: null }), ofMaster],
  ['same master', 'a new epoch', 'no', recording({ masterEpoch: 2 }), since],
  ['master changed', 'a failover', 'yes', failedOver, since],
  ['master changed', 'no master', 'no', recording({ masterBrokerId: null }), since],
  ['SyncStateSet changed', 'the same epoch', 'no', {}, since],
  ['record kept', 'another set in the same epoch', 'no', deadSlave, since],
  [
    'record kept',
    'another set in a later epoch',
    'yes',
    recording({ inSyncReplicas: [first], syncStateSetEpoch: 2 }),
    since,
  ],
  ['one broker id', 'two ids', 'no', secondId(false)],
  ['new broker id', 'a dead former id', 'yes', secondId(false)],
  ['new broker id', 'a former id that is alive', 'no', secondId(true)],
  ['same broker id', 'its id', 'yes', {}, { brokerId: 2 }],
  ['same broker id', 'a new id', 'no', secondId(false), { brokerId: 2 }],
  ['one group', 'one leader', 'yes', naming(0, 0, 0)],
  ['one group', 'one jRaft leader', 'yes', underJraft],
  ['one group', 'two leaders', 'no', naming(0, 0, 2)],
  ['no leader', 'one that still names a leader', 'no', naming(null, null, 0)],
  ['no leader', 'one that has not reported', 'unknown', { controllers: [controllerAt(0, { metadata: null })] }],
  ['outside the group', 'a controller without a leader', 'yes', naming(0, 0, null), third],
  ['outside the group', 'a follower', 'no', naming(0, 0, 0), third],
  ['aligned', 'equal logs', 'yes', brokers(endingAt(7), endingAt(7))],
  ['aligned', 'an offset from an earlier poll', 'unknown', brokers(endingAt(7, 0), endingAt(7))],
  ['aligned', 'a running slave that is behind', 'no', brokers(endingAt(9), endingAt(7))],
  [
    'aligned',
    'a stopped slave that is behind',
    'no for good',
    brokers(endingAt(9), { ...stoppedServerFields, ...endingAt(7, 0) }),
  ],
  ['aligned', 'a stopped slave that never reported', 'unknown for good', brokers(endingAt(9), stoppedServerFields)],
  ['caught up', "a slave at the master's earlier offset", 'yes', brokers(endingAt(20), endingAt(10)), { earlier }],
  ['caught up', 'a slave before it', 'no', brokers(endingAt(20), endingAt(9)), { earlier }],
  ['caught up', 'a slave that has not reported', 'unknown', brokers(endingAt(20), {}), { earlier }],
  ['not written', 'a quiet minute', 'yes', brokers(endingAt(7, now, 30_000), {}), { quietMs: 60_000 }],
  ['not written', 'less than that', 'no', brokers(endingAt(7, now, 30_001)), { quietMs: 60_000 }],
];

for (const [condition, situation, expected, facts, scope] of rows)
  test(`${condition} is ${expected} with ${situation}`, () => {
    const snapshot = healthySnapshot({ atMs: now, ...facts });
    const { value, reasons, isFinal } = evaluateClusterCondition(condition, snapshot, {
      servers: [slave],
      groups: ['broker-a'],
      ...scope,
    });
    assert.equal(`${value}${isFinal ? ' for good' : ''}`, expected);
    assert.equal(reasons.length === 0, value === 'yes');
  });
