import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  stoppedServerFields,
  healthySnapshot,
  namesrvWith,
  replica,
} from '../../../../model/cluster/snapshot.fixture.ts';
import type { BrokerSnapshot } from '../../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { ServerNameMatcher } from './server-names.ts';
import { storedRunbook } from '../stored.fixture.ts';

/** Replaces the runbook's host names with loopback addresses, to avoid DNS lookups. */
const onLoopback = (runbook: StepsFile): StepsFile => ({
  ...runbook,
  servers: runbook.servers.map((server, i) => ({ ...server, address: `127.0.9.${i + 1}:10911` })),
});

const pod = (host: number, id: number, facts: Partial<BrokerSnapshot> = {}) =>
  replica(id, { address: `127.0.1.${host}:10911`, ...facts, settings: new Map([['brokerId', String(id)]]) });

async function namesOf(names: ServerNameMatcher, done: number, ...brokers: BrokerSnapshot[]): Promise<string[]> {
  const namesrvs = [
    namesrvWith(
      brokers.map(({ address }) => address),
      { address: '127.0.0.1:9876' },
    ),
  ];
  const named = await names.apply(healthySnapshot({ namesrvs, controllers: [], records: null, brokers }), done);
  return [...named.namesrvs, ...named.brokers].map(({ name }) => name);
}

test('pods are matched by group and broker id, even when they restart with other addresses', async () => {
  const names = new ServerNameMatcher(onLoopback(storedRunbook('kubernetes')), () => undefined);
  const all = ['namesrv', 'broker-a-master-0', 'broker-a-slave-0'];
  assert.deepEqual(await namesOf(names, 0, pod(7, 0), pod(3, 1)), all);
  assert.deepEqual(await namesOf(names, 4, pod(7, 0), pod(3, 1, stoppedServerFields)), all);
  assert.deepEqual(await namesOf(names, 4, pod(7, 0), pod(9, 1), pod(3, 1, stoppedServerFields)), [
    ...all,
    '127.0.1.3:10911',
  ]);
  assert.deepEqual(await namesOf(names, 10, pod(9, 0), pod(7, 1)), all);
});

test("after an interruption, a group's only running pod is matched to the server that should be running", async () => {
  const names = new ServerNameMatcher(onLoopback(storedRunbook('kubernetes')), () => undefined);
  assert.deepEqual(await namesOf(names, 3, pod(7, 0)), ['namesrv', 'broker-a-master-0']);
  const later = new ServerNameMatcher(onLoopback(storedRunbook('kubernetes')), () => undefined);
  assert.deepEqual(await namesOf(later, 4, pod(7, 0)), ['namesrv', 'broker-a-master-0']);
});

test('servers on hosts are matched by address alone', async () => {
  const names = new ServerNameMatcher(storedRunbook('fixed-roles'), () => undefined);
  assert.deepEqual(await namesOf(names, 0, pod(7, 0)), ['127.0.0.1:9876', '127.0.1.7:10911']);
});
