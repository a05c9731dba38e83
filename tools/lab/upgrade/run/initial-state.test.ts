import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Settings } from '../../../base/input/settings-file.ts';
import { InitialState } from './initial-state.ts';
import type { SiteMember } from '../site.ts';

const original: Settings = { flushDiskType: 'SYNC_FLUSH' };

function runningBroker() {
  const process = { state: 'running' };
  const prepared = { target: { name: 'apache:4.9.7' }, config: original, process };
  const member = { name: 'a', labels: {}, prepared } as unknown as SiteMember;
  return { member, prepared, process, state: new InitialState([member]) };
}

test('a restored release and file count only after the next start', () => {
  const { member, prepared, state } = runningBroker();
  const before = { ...prepared };
  Object.assign(prepared, { target: { name: 'apache:5.5.1' }, config: { secretKey: 'hidden' } });
  state.recordStart(member);
  Object.assign(prepared, before);
  assert.deepEqual(state.differences(), [
    'a is on apache:5.5.1 instead of apache:4.9.7',
    'a still has changed settings (flushDiskType, secretKey)',
  ]);
  state.recordStart(member);
  assert.deepEqual(state.differences(), []);
});

test('a live change must be undone in the process, and not only in its file', () => {
  const { member, prepared, state } = runningBroker();
  const changed = { flushDiskType: 'ASYNC_FLUSH' };
  prepared.config = changed;
  state.recordLiveChange(member, original);
  prepared.config = original;
  assert.deepEqual(state.differences(), ['a still has changed settings (flushDiskType)']);
  state.recordLiveChange(member, changed);
  assert.deepEqual(state.differences(), []);
});

test('the default permission may stay in the file, but a read-only or stopped broker is a difference', () => {
  const { prepared, process, state } = runningBroker();
  prepared.config = { ...original, brokerPermission: 6 };
  assert.deepEqual(state.differences(), []);
  prepared.config = { ...original, brokerPermission: 4 };
  assert.deepEqual(state.differences(), ['a still has changed settings (brokerPermission)']);
  process.state = 'stopped';
  assert.deepEqual(state.differences(), ['a is not running']);
});
