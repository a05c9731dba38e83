import assert from 'node:assert/strict';
import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { DiscardedLogDetector } from './kept-logs.ts';
import { routeGaps, routeGapViolations } from './route-gaps.ts';
import type { TimedEvent } from '../judge/history/events.ts';
import { reusedBrokerIds } from '../judge/invariants/broker-ids.ts';
import {
  deadBrokersInSyncStateSet,
  checkMasterFlapping,
  checkSyncStateSetFlapping,
} from '../judge/invariants/elections.ts';
import { allowedMetadataValues, type MetadataChange } from '../judge/tables.ts';
import { judgeProbe } from '../judge/probes.ts';
import type { Trial } from '../trial/trial.ts';
import { changedTopicName } from '../assertions/checks/changed-topic.ts';
import type { ClusterServer } from '../cluster/cluster-server.ts';
import { routeQueues } from '../assertions/checks/route-queues.ts';

const group = 'broker-a';
const first = 'broker-a-0';
const second = 'broker-a-1';
const listed = (atMs: number, master: string | null, ...slaves: string[]): TimedEvent => ({
  kind: 'route' as const,
  atMs,
  namesrv: 'namesrv-0',
  group,
  master,
  slaves,
});
const killed = (atMs: number, process: string): TimedEvent => ({
  kind: 'process' as const,
  atMs,
  process,
  what: 'SIGKILL',
});
const recorded = (atMs: number, master: string, ids: Record<string, number> = {}): TimedEvent => {
  const record = { masterEpoch: 1, syncStateSetEpoch: 1, inSync: [first, second], ids };
  return { kind: 'record' as const, atMs, controller: 'controller-0', group, master, ...record };
};

test('a running broker missing from a route is a gap, but a killed broker is not', () => {
  const both = listed(1_000, first, second);
  assert.deepEqual(routeGaps([both, listed(50_000, first), listed(52_000, first, second)], 5_000), [
    { namesrv: 'namesrv-0', broker: second, fromMs: 50_000, untilMs: 52_000 },
  ]);
  assert.equal(routeGaps([both, listed(50_000, first)], 5_000)[0]!.untilMs, Infinity);
  assert.deepEqual(routeGaps([both, killed(49_000, second), listed(50_000, first)], 5_000), []);
  const until = (atMs: number) => routeGaps([both, listed(50_000, first), killed(atMs, first)], 5_000);
  assert.deepEqual([until(60_000)[0]?.untilMs, until(52_000)], [60_000, []]);
  const cut: TimedEvent = { kind: 'link' as const, atMs: 20_000, link: [second, 'namesrv-0'], what: 'blackholed' };
  assert.deepEqual(routeGaps([both, cut, listed(50_000, first)], 5_000), []);
  const healed: TimedEvent = { ...cut, atMs: 30_000, what: 'healed' };
  assert.equal(routeGaps([both, cut, healed, listed(50_000, first)], 5_000).length, 1);
  const replaced: TimedEvent = { kind: 'claim' as const, atMs: 49_000, broker: second, group, masterEpoch: 2 };
  assert.deepEqual(routeGaps([both, replaced, listed(50_000, second)], 5_000), []);
});

test('a NameServer that starts slowly has not dropped the brokers that it listed before its restart', () => {
  const gapsAfterStartOf = (process: string) => {
    const started: TimedEvent = { kind: 'process', atMs: 40_000, process, what: 'started' };
    return routeGaps([listed(1_000, first, second), started, listed(50_000, first)], 5_000).length;
  };
  assert.deepEqual(['namesrv-0', 'namesrv-1'].map(gapsAfterStartOf), [0, 1]);
});

test('a stall of the lab excuses only a gap that follows it, until the next registration', () => {
  const history = [listed(1_000, first, second), listed(50_000, first), listed(60_000, first, second)];
  const violationsWithStallAt = (atMs: number) =>
    routeGapViolations(history, 70_000, (fromMs, toMs) => (fromMs <= atMs && atMs <= toMs ? 3_000 : 0)).length;
  assert.deepEqual([49_000, 30_000, 55_000].map(violationsWithStallAt), [0, 1, 1]);
  assert.equal(routeGapViolations(history.slice(0, 2), 90_000, () => 3_000).length, 1);
});

test('a broker id held by two brokers is a violation, unless the controllers lost their data', () => {
  const history = [
    recorded(1, first, { [first]: 1, [second]: 2 }),
    recorded(2, first, { [first]: 1, 'broker-a-2': 2 }),
  ];
  const brokers = [first, second, 'broker-a-2'];
  assert.equal(reusedBrokerIds(history, brokers, group, 0).length, 1);
  assert.equal(reusedBrokerIds(history, brokers, group, 2).length, 0);
  assert.equal(reusedBrokerIds(history, [first, second], group, 0).length, 0);
  const asMasters = [recorded(1, first, { [first]: 0, [second]: 2 }), recorded(2, second, { [first]: 1, [second]: 0 })];
  assert.equal(reusedBrokerIds(asMasters, brokers, group, 0).length, 0);
});

test("an operator's change is required on brokers that had it when it was acknowledged, and later on all", () => {
  const change = (value: number, answeredMs: number, ...knownTo: string[]): MetadataChange => {
    return { entry: 'topic', value: String(value), master: first, answeredMs, knownTo };
  };
  const changes = [change(2, 10, first, second), change(5, 20, first)];
  const taken = [listed(0, first, second), killed(30, first), recorded(40, second)];
  assert.deepEqual(allowedMetadataValues(changes, second, taken, group, 50), ['2', '5']);
  assert.deepEqual(allowedMetadataValues(changes, first, taken.slice(0, 1), group, 50), ['5']);
  assert.equal(allowedMetadataValues([change(5, 20, first)], second, taken, group, 50), null);
  const offset: MetadataChange = { ...change(4, 20, first, second), entry: 'offset' };
  const told = [listed(0, first, second), listed(25, first, second), killed(30, first), recorded(40, second)];
  assert.deepEqual(allowedMetadataValues([offset], second, told, group, 50), ['4']);
  assert.equal(allowedMetadataValues([offset], first, told, group, 50), null);
  const started = [first, second].map(
    (process): TimedEvent => ({ kind: 'process' as const, atMs: 0, process, what: 'started' }),
  );
  const late = [...started, listed(0, first, second), killed(80_000, first), recorded(81_000, second)];
  assert.deepEqual(allowedMetadataValues(changes, second, late, group, 82_000), ['5']);
  const later = [...started, listed(0, first, second), recorded(80_000, second)];
  assert.deepEqual(allowedMetadataValues(changes, second, later, group, 82_000), ['5']);
  const thereAndBack = [...started, listed(0, first, second), recorded(30, second), recorded(40, first)];
  assert.equal(allowedMetadataValues([change(5, 20, first)], first, thereAndBack, group, 120_000), null);
});

test('a killed broker may lose a consumer offset only until its next flush', () => {
  const offset: MetadataChange = { entry: 'offset', value: '4', master: first, answeredMs: 20_000, knownTo: [first] };
  const started: TimedEvent[] = [
    { kind: 'process' as const, atMs: 0, process: first, what: 'started' },
    listed(1_000, first),
  ];
  const required = (change: MetadataChange, ...events: TimedEvent[]) =>
    allowedMetadataValues([change], first, [...started, ...events], group, 40_000, 5_000);
  assert.equal(required(offset, killed(24_000, first)), null);
  assert.deepEqual(required(offset, killed(27_000, first)), ['4']);
  // The first flush comes 10 s after the start.
  assert.equal(required({ ...offset, answeredMs: 2_000 }, killed(9_000, first)), null);
  assert.equal(
    required(
      offset,
      { kind: 'process' as const, atMs: 21_000, process: first, what: 'SIGSTOP' },
      killed(27_000, first),
    ),
    null,
  );
});

test('a commit log counts as discarded when its first file is recreated under the same name', async () => {
  await using scratch = await temporaryFolder();
  const owner = { name: first, commitLog: path.join(scratch.path, 'commitlog') };
  const file = path.join(owner.commitLog, '0'.repeat(20));
  mkdirSync(owner.commitLog);
  writeFileSync(file, 'a');
  const logs = new DiscardedLogDetector();
  logs.record([owner]);
  writeFileSync(file, 'ab');
  assert.deepEqual(judgeProbe(logs.replaced([owner])).violations, []);
  writeFileSync(`${file}-new`, 'ab');
  rmSync(file);
  renameSync(`${file}-new`, file);
  assert.equal(judgeProbe(logs.replaced([owner])).violations.length, 1);
  renameSync(file, path.join(owner.commitLog, '00000000000000001024'));
  assert.deepEqual(judgeProbe(logs.replaced([owner])).violations, []);
});

test('a commit log whose first file is being deleted is recorded at the next poll', async () => {
  await using scratch = await temporaryFolder();
  const file = path.join(scratch.path, '0'.repeat(20));
  const owner = { name: first, commitLog: scratch.path };
  const logs = new DiscardedLogDetector();
  // A dangling symlink is listed in the folder but cannot be opened, like a file that was just deleted.
  symlinkSync('gone', file);
  logs.record([owner]);
  rmSync(file);
  writeFileSync(file, 'a');
  logs.record([owner]);
  assert.deepEqual(judgeProbe(logs.replaced([owner])).violations, []);
});

test('an exited broker in the SyncStateSet after an election, and a flapping SyncStateSet, are violations', () => {
  const set = (atMs: number, masterEpoch: number, syncStateSetEpoch: number, ...inSync: string[]): TimedEvent => {
    return {
      kind: 'record' as const,
      atMs,
      controller: 'controller-0',
      group,
      master: second,
      masterEpoch,
      syncStateSetEpoch,
      inSync,
    };
  };
  const ended: TimedEvent = { kind: 'process' as const, atMs: 5, process: first, what: 'ended, SIGKILL', isExit: true };
  const before = set(0, 1, 2, first, second);
  assert.equal(deadBrokersInSyncStateSet([before, ended, set(6, 2, 3, first, second)], group).length, 1);
  assert.equal(deadBrokersInSyncStateSet([before, ended, set(6, 2, 3, second)], group).length, 0);
  // The broker joined after the election, and exited just before the controller was polled.
  assert.equal(deadBrokersInSyncStateSet([before, ended, set(6, 2, 4, first, second)], group).length, 0);
  assert.equal(deadBrokersInSyncStateSet([before, ended, set(9_000, 2, 4, first, second)], group).length, 1);
  assert.equal(checkSyncStateSetFlapping([set(0, 1, 3), set(600, 1, 104)], group).length, 1);
  assert.equal(checkSyncStateSetFlapping([set(0, 1, 3), set(9_000, 1, 104), set(9_100, 2, 300)], group).length, 0);
});

test('frequent elections count as flapping unless faults or operator requests explain them', () => {
  const elected = (everyMs: number) =>
    Array.from({ length: 12 }, (_, i): TimedEvent => {
      const record = { masterEpoch: i + 1, syncStateSetEpoch: i + 1, inSync: [first] };
      return {
        kind: 'record' as const,
        atMs: i * everyMs,
        controller: 'controller-0',
        group,
        master: first,
        ...record,
      };
    });
  assert.equal(checkMasterFlapping(elected(1_500), group).length, 1);
  assert.equal(checkMasterFlapping(elected(5_000), group).length, 0);
  const killed = { kind: 'fault' as const, server: first, fault: 'killed', what: 'begins' } as const;
  for (const cause of [killed, { kind: 'request' as const, operator: `electMaster ${first}`, group }]) {
    const explained = elected(1_500).flatMap((event): TimedEvent[] => [{ atMs: event.atMs - 1, ...cause }, event]);
    assert.equal(checkMasterFlapping(explained, group).length, 0);
  }
});

test('the route check fails if a NameServer has no route for a topic that the master has', async () => {
  const trial = {
    operator: { topicConfigs: () => Promise.resolve({ [changedTopicName]: { writeQueueNums: 5 } }) },
    observer: { routesOf: () => Promise.reject(new Error('No topic route info')) },
    deadlines: { switch: 20 },
  } as unknown as Trial;
  await assert.rejects(routeQueues.observe(trial, { address: 'a:1' } as ClusterServer), /No topic route info/);
});
