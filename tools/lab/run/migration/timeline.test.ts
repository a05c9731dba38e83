import assert from 'node:assert/strict';
import { test } from 'node:test';
import { migrateEvent } from './timeline.ts';

test('the kind of an event is inferred for timelines of released versions', () => {
  const lines = [
    { atMs: 1, server: 'broker-a-0', fault: 'killed', what: 'begins' },
    { atMs: 2, process: 'broker-a-0', what: 'SIGKILL' },
    { atMs: 3, link: ['broker-a-1', 'broker-a-0'], what: 'refused' },
    { atMs: 4, namesrv: 'namesrv-0', group: 'broker-a', master: null, slaves: [] },
    { atMs: 5, controller: 'controller-0', group: 'broker-a', master: null, masterEpoch: 1, inSync: [] },
    { atMs: 6, broker: 'broker-a-1', group: 'broker-a', masterEpoch: 2 },
    { atMs: 7, operator: 'electMaster broker-a-1', group: 'broker-a' },
  ];
  assert.deepEqual(
    lines.map((line) => migrateEvent(line).kind),
    ['fault', 'process', 'link', 'route', 'record', 'claim', 'request'],
  );
});

test('an exit in an old timeline is marked as one', () => {
  const event = (what: string) => ({ kind: 'process', process: 'broker-a-0', what, atMs: 1 }) as const;
  assert.deepEqual(migrateEvent(event('ended, SIGKILL')), { ...event('ended, SIGKILL'), isExit: true });
  assert.deepEqual(migrateEvent(event('SIGKILL')), event('SIGKILL'));
});
