import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Trial } from '../trial/trial.ts';
import { awaitEvent, hasEventOccurred } from './awaited-events.ts';
import type { TimedEvent } from '../judge/history/events.ts';

const group = 'broker-a';
const record = (atMs: number, master: string | null, ...inSync: string[]): TimedEvent => ({
  kind: 'record',
  atMs,
  controller: 'controller-0',
  group,
  master,
  masterEpoch: 1,
  syncStateSetEpoch: 1,
  inSync,
});
const listing = (atMs: number, namesrv: string, master: string | null): TimedEvent => ({
  kind: 'route',
  atMs,
  namesrv,
  group,
  master,
  slaves: [],
});

test('an event is a change since the given time between two reports of the same server', () => {
  const history = [record(1, 'a-0', 'a-0', 'a-1'), record(5, 'a-0', 'a-0'), record(9, 'a-1', 'a-1', 'a-0')];
  assert.ok(hasEventOccurred(history, group, 'a replica leaves the SyncStateSet', 5));
  assert.ok(!hasEventOccurred(history, group, 'a replica leaves the SyncStateSet', 6));
  assert.ok(hasEventOccurred(history, group, 'a replica joins the SyncStateSet', 6));
  assert.ok(hasEventOccurred(history, group, 'another replica is elected', 6));
  assert.ok(!hasEventOccurred(history.slice(0, 2), group, 'another replica is elected', 0));
  assert.ok(!hasEventOccurred(history, 'broker-b', 'another replica is elected', 0));
  const two = [listing(1, 'namesrv-0', 'a-0'), listing(2, 'namesrv-1', 'a-1'), listing(3, 'namesrv-0', null)];
  assert.ok(!hasEventOccurred(two, group, 'NameServers list another master', 0));
  assert.ok(hasEventOccurred([...two, listing(4, 'namesrv-0', 'a-1')], group, 'NameServers list another master', 4));
});

test('an election begins when the master is not alive, and a missed event is noted instead of failing', async () => {
  const notes: string[] = [];
  const trialWith = (alive: boolean) =>
    ({
      group,
      cluster: { observer: { pollAll: () => Promise.resolve(), history: [] } },
      within: () => ({ deadlineMs: 150 }),
      observe: (_what: string, _value: boolean, text: string) => notes.push(text),
      record: () =>
        Promise.resolve({ masterAddress: 'a:1', inSyncReplicas: [{ brokerAddress: 'a:1', alive }, { alive: true }] }),
    }) as unknown as Trial;
  await awaitEvent(trialWith(false), 'an election begins', 0);
  assert.deepEqual(notes, []);
  await awaitEvent(trialWith(true), 'an election begins', 0);
  assert.match(notes.join(), /^stopped waiting and ran the next step: an election begins: not within/);
});
