import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import type { TopicRouteData } from '../../../../reference-impl/remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { addressOf, controllerAt, stoppedServerFields, namesrvWith, replica } from '../snapshot.fixture.ts';
import {
  allServers,
  emptySnapshot,
  type ReplicasInfo,
  isResponding,
  type ServerSnapshot,
  type Snapshot,
} from '../snapshot.ts';
import type { UnreachableReason } from '../unreachable.ts';
import type { ConditionScope } from './answer.ts';
import { clusterConditions, evaluateClusterCondition } from './conditions.ts';

const atMs = 90_000;
/** Favours `usual`, so that generated snapshots often come close to satisfying each condition. */
const mostly = <T>(usual: T, ...others: T[]) => fc.constantFrom(usual, usual, usual, usual, ...others);
const three = <T>(arbitrary: fc.Arbitrary<T>) => fc.tuple(arbitrary, arbitrary, arbitrary);
const runs = mostly(true, false);

const broker = fc.record({
  runs,
  offset: mostly(20, 10, 5),
  sinceMs: mostly(0, atMs),
  release: mostly('5.3.3', '4.9.7'),
  enableControllerMode: mostly('true', 'false'),
  slaveReadEnable: mostly('true', 'false'),
  brokerPermission: mostly('4', '6'),
  brokerId: fc.constantFrom('0', '1'),
});
const namesrv = fc.record({ runs, lists: mostly([0, 1, 2], [0, 1], [1, 0], [0], []), perm: mostly(4, 6) });
const controller = fc.record({ runs, leader: mostly<number | null>(0, null, null, 1) });

const record = fc
  .record({
    master: mostly<number | null>(0, 1, null),
    epoch: mostly(1, 2),
    replicas: three(fc.record({ inSync: mostly(true, false, false), alive: mostly(true, false) })),
    hasFormerId: mostly(false, true),
  })
  .map(({ master, epoch, replicas, hasFormerId }): ReplicasInfo => {
    const identity = (i: number, brokerId: number, alive: boolean) => {
      return { brokerName: 'broker-a', brokerId, brokerAddress: addressOf(i), alive };
    };
    const those = (inSync: boolean) =>
      replicas.flatMap((replica, i) => (replica.inSync === inSync ? [identity(i, i + 2, replica.alive)] : []));
    return {
      masterBrokerId: master === null ? null : master + 2,
      masterAddress: master === null ? null : addressOf(master),
      masterEpoch: epoch,
      syncStateSetEpoch: epoch,
      inSyncReplicas: those(true),
      notInSyncReplicas: [...those(false), ...(hasFormerId ? [identity(1, 1, false)] : [])],
    };
  });

/** Snapshots in which every server has either answered all requests or stopped. The servers may disagree. */
const complete = fc
  .record({
    brokers: fc.array(broker, { minLength: 2, maxLength: 3 }),
    namesrvs: fc.array(namesrv, { minLength: 1, maxLength: 2 }),
    controllers: fc.oneof(three(controller), three(fc.record({ runs, leader: fc.constant<number | null>(null) }))),
    known: fc.option(record, { freq: 5 }),
    hasRoutes: mostly(true, false),
  })
  .map(({ brokers, namesrvs, controllers, known, hasRoutes }): Snapshot => {
    const peers = [0, 1, 2].map((i) => `n${i}:${controllerAt(i).address}`);
    const hasLeader = controllers.some((controller, i) => controller.runs && controller.leader === i);
    return {
      atMs,
      unchecked: [],
      records: hasLeader ? new Map(known === null ? [] : [['broker-a', known]]) : null,
      brokers: brokers.map(({ runs: isUp, offset, sinceMs, release, ...settings }, i) =>
        replica(i, {
          brokerId: null,
          release,
          settings: new Map(Object.entries(settings)),
          logEnd: { offset, sinceMs, atMs: isUp ? atMs : 0 },
          pending: isUp ? { delayed: Number(offset === 10), transactions: 0, timers: 0 } : null,
          ...(!isUp && { unreachable: stoppedServerFields.unreachable }),
        }),
      ),
      namesrvs: namesrvs.map(({ runs: isUp, lists, perm }, i) => {
        const server = namesrvWith(lists.map(addressOf), { address: `10.0.2.${i}:9876` });
        const route = { brokerDatas: [...server.groups!.values()], queueDatas: [{ brokerName: 'broker-a', perm }] };
        const routes = isUp ? new Map([['t', route as unknown as TopicRouteData]]) : null;
        return Object.assign(server, hasRoutes && { routes }, !isUp && { ...stoppedServerFields, groups: null });
      }),
      controllers: controllers.map(({ runs: isUp, leader }, i) => {
        const controllerLeaderAddress = leader === null ? null : controllerAt(leader).address;
        const metadata = {
          group: 'mq',
          controllerLeaderId: `n${leader}`,
          controllerLeaderAddress,
          isLeader: leader === i,
          peers,
        };
        return controllerAt(i, isUp ? { metadata } : { ...stoppedServerFields, metadata: null });
      }),
    };
  });

const scopes = fc.record({
  servers: fc.constantFrom([addressOf(0)], [addressOf(1)], [controllerAt(0).address], [controllerAt(2).address]),
  groups: fc.constant(['broker-a']),
  earlier: fc.constant({ ...emptySnapshot, brokers: [replica(0, { logEnd: { offset: 10, sinceMs: 0, atMs: 0 } })] }),
  earlierRecord: record,
  brokerId: fc.constant(3),
  quietMs: fc.constant(60_000),
});

/** Excludes a refused connection, which proves that the server has stopped. */
const unreachables: readonly UnreachableReason[] = [
  { kind: 'timeout' },
  { kind: 'unready' },
  { kind: 'closed' },
  { kind: 'wrong-protocol' },
  { kind: 'no-route', detail: 'EHOSTUNREACH' },
];

type Case = readonly [what: string, snapshot: Snapshot, scope: ConditionScope];

/** All variants of the snapshot that lack one piece of data. */
function lossesOf(now: Snapshot, scope: ConditionScope, unreachable: UnreachableReason): Case[] {
  const mapped = (change: <S extends ServerSnapshot>(servers: readonly S[]) => S[]): Snapshot => {
    return {
      ...now,
      namesrvs: change(now.namesrvs),
      controllers: change(now.controllers),
      brokers: change(now.brokers),
    };
  };
  const ofServer = (server: ServerSnapshot): Case[] => {
    const changed = (facts: object) =>
      mapped((all) => all.map((candidate) => (candidate === server ? { ...candidate, ...facts } : candidate)));
    const reduced: Record<string, unknown> = { ...server };
    const fields = ['settings', 'release', 'groups', 'routes', 'metadata', 'logEnd', 'pending'].filter(
      (key) => reduced[key],
    );
    const cases = fields.map((key): Case => [`${server.name} lacks ${key}`, changed({ [key]: null }), scope]);
    if (scope.servers!.includes(server.name))
      cases.push([
        `${server.name} is not discovered`,
        mapped((all) => all.filter((candidate) => candidate !== server)),
        scope,
      ]);
    if (!isResponding(server)) return cases;
    // The snapshot of an unreachable broker keeps the settings and log end of an earlier poll, so simulate a stale log
    // end.
    const answers = fields.filter((key) => ['groups', 'routes', 'metadata'].includes(key)).map((key) => [key, null]);
    const logEnd = reduced.logEnd ? { logEnd: { offset: 10, sinceMs: 0, atMs: 0 } } : {};
    const silent = changed({ unreachable, ...Object.fromEntries(answers), ...logEnd });
    // If a controller is unreachable, `records` can be empty instead of null, because the leaders of other clusters
    // still respond.
    const records = server.role === 'controller' && now.records !== null ? [now.records, new Map()] : [now.records];
    return [
      ...cases,
      ...records.map((record): Case => [`${server.name}: ${unreachable.kind}`, { ...silent, records: record }, scope]),
    ];
  };
  const [before] = scope.earlier?.brokers ?? [];
  const stale = before && { ...scope.earlier!, brokers: [{ ...before, logEnd: { offset: 5, sinceMs: -1, atMs: -1 } }] };
  return [
    ...allServers(now).flatMap(ofServer),
    ['no records', { ...now, records: null }, scope],
    ['an empty snapshot', { ...emptySnapshot, atMs }, scope],
    ['no earlier record', now, { ...scope, earlierRecord: undefined }],
    ['no earlier snapshot', now, { ...scope, earlier: undefined }],
    ['no log end in the earlier poll', now, { ...scope, earlier: stale }],
  ];
}

test('missing data and unreachable servers never turn an answer into yes', async () => {
  const held = new Set<string>();
  const turned = new Map<string, string>();
  const cases = fc.tuple(complete, scopes, fc.constantFrom(...unreachables), fc.nat());
  for (const [whole, wholeScope, unreachable, pick] of await fc.sample(cases, { seed: 1, numRuns: 200 })) {
    const first = lossesOf(whole, wholeScope, unreachable);
    const [, partial, partialScope] = first[pick % first.length]!;
    const second = lossesOf(partial, partialScope, unreachable);
    for (const condition of clusterConditions) {
      if (evaluateClusterCondition(condition, whole, wholeScope).value === 'yes') held.add(condition);
      else
        for (const [what, snapshot, scope] of [...first, ...second])
          if (evaluateClusterCondition(condition, snapshot, scope).value === 'yes') turned.set(condition, what);
    }
  }
  assert.deepEqual(Object.fromEntries(turned), {});
  assert.deepEqual(
    clusterConditions.filter((condition) => !held.has(condition)),
    [],
    'the generated snapshots never satisfy these conditions',
  );
});

test('no condition holds in an empty snapshot', () => {
  for (const scope of [{ servers: [addressOf(0)], groups: ['broker-a'] }, { groups: ['broker-a'], servers: [] }, {}])
    assert.deepEqual(
      clusterConditions.filter(
        (condition) => evaluateClusterCondition(condition, emptySnapshot, scope).value === 'yes',
      ),
      [],
    );
});
