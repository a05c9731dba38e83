import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../base/fast-check.fixture.ts';
import { testTopicConfig } from './test-namesrv.fixture.ts';
import { type Registration, registerBroker } from './registration.ts';
import { buildTopicRoute } from './route.ts';
import { createRouteTable, liveKey, type RouteTable } from './route-table.ts';
import {
  type BrokerUnregistration,
  toBrokerUnregistration,
  expiredBrokers,
  unregisterBrokers,
} from './unregistration.ts';

type Step =
  | { readonly kind: 'register'; readonly registration: Registration }
  | { readonly kind: 'leave'; readonly leaving: BrokerUnregistration }
  | { readonly kind: 'scan' };

/** Generates a broker in one of two groups. Each group stays in its own cluster, as RocketMQ requires. */
const broker = fc.record({
  set: fc.constantFrom('a', 'b'),
  id: fc.integer({ min: 0, max: 2 }),
  port: fc.integer({ min: 1, max: 4 }),
});

const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.tuple(broker, fc.subarray(['t1', 't2', 't3']), fc.nat(3), fc.option(fc.boolean())).map(registering),
  },
  { weight: 3, arbitrary: broker.map(leaving) },
  { weight: 1, arbitrary: fc.constant<Step>({ kind: 'scan' }) },
);

type Broker = { set: string; id: number; port: number };

const fields = ({ set, id, port }: Broker) => ({
  clusterName: `cluster-${set}`,
  brokerName: set,
  brokerAddr: `${set}:${port}`,
  brokerId: id,
});

function registering([broker, topics, version, enableActingMaster]: [Broker, string[], number, boolean | null]): Step {
  const registration = {
    ...fields(broker),
    haServerAddr: `${broker.set}:ha`,
    zoneName: null,
    enableActingMaster,
    heartbeatTimeoutMillis: 500,
    connectionId: broker.port,
    body: {
      dataVersion: { counter: version, stateVersion: version, timestamp: 0 },
      topicConfigTable: new Map(topics.map((topic) => [topic, testTopicConfig(topic)])),
      filterServerList: [],
      topicQueueMappingInfoMap: new Map(),
    },
  };
  return { kind: 'register', registration };
}

function leaving(broker: Broker): Step {
  return { kind: 'leave', leaving: fields(broker) };
}

function apply(table: RouteTable, step: Step, nowMs: number): void {
  if (step.kind === 'register') registerBroker(table, step.registration, nowMs, false);
  else if (step.kind === 'leave') unregisterBrokers(table, [step.leaving]);
  else
    unregisterBrokers(
      table,
      expiredBrokers(table, nowMs).map((live) => toBrokerUnregistration(table, live)),
    );
}

function checkInvariants(table: RouteTable): void {
  for (const [name, { cluster, brokerAddrs }] of table.brokerAddrTable) {
    assert.ok(table.clusterAddrTable.get(cluster)?.has(name), 'every set is in its cluster');
    const addrs = [...brokerAddrs.values()];
    assert.equal(new Set(addrs).size, addrs.length, 'an address has one id');
    for (const addr of addrs) {
      assert.ok(
        table.release === 'old' || table.brokerLiveTable.has(liveKey(table, cluster, addr)),
        'a listed broker lives',
      );
    }
  }
  for (const [cluster, names] of table.clusterAddrTable) {
    assert.ok(names.size > 0, 'no cluster is empty');
    for (const name of names) assert.equal(table.brokerAddrTable.get(name)?.cluster, cluster);
  }
  for (const [topic, queues] of table.topicQueueTable) {
    assert.ok(queues.size > 0, 'no topic is without queues');
    for (const name of queues.keys()) assert.ok(table.brokerAddrTable.has(name), 'queues belong to a set');
    assert.notEqual(buildTopicRoute(table, topic, true), null);
  }
}

for (const release of ['old', 'new'] as const) {
  test(`${release}: the route tables stay consistent under random registrations, departures and scans`, async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const table = createRouteTable(release);
        steps.forEach((step, i) => {
          apply(table, step, i * 100);
          checkInvariants(table);
        });
      }),
      { numRuns: 300 },
    );
  });

  test(`${release}: no broker remains after all heartbeats have timed out`, async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const table = createRouteTable(release);
        // Release 4.9 trusts the id in UNREGISTER_BROKER, so a wrong id leaves an address that never expires.
        const honest = steps.filter(({ kind }) => release === 'new' || kind !== 'leave');
        honest.forEach((registration, i) => apply(table, registration, i * 100));
        apply(table, { kind: 'scan' }, 10_000_000);
        assert.equal(table.brokerLiveTable.size, 0);
        for (const { brokerAddrs } of table.brokerAddrTable.values()) assert.equal(brokerAddrs.size, 0);
      }),
    );
  });
}
