import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstMasterUnlisting } from './master-listing.ts';
import type { TimedEvent } from '../judge/history/events.ts';

const route = (atMs: number, master: string | null, group = 'a'): TimedEvent => ({
  atMs,
  kind: 'route',
  namesrv: 'n',
  group,
  master,
  slaves: [],
});

test('a gap in the routes is found after it has closed, unless it began before the given time', () => {
  const history = [route(1, 'new'), route(5, null), route(8, 'new')];
  assert.equal(firstMasterUnlisting(history, 'new', 4), history[1]);
  assert.equal(firstMasterUnlisting(history, 'new', 6), undefined);
});

test('routes before the broker was first listed, and those of other groups, are no gap', () => {
  assert.equal(
    firstMasterUnlisting([route(1, 'old'), route(5, null), route(8, 'new'), route(9, null, 'b')], 'new', 0),
    undefined,
  );
});
