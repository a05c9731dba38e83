import assert from 'node:assert/strict';
import { test } from 'node:test';
import { groupReplacedBy, noAddedServers } from './joining.ts';

const { files } = noAddedServers;

test('an added group replaces the only running group, or the one that it is named after', () => {
  assert.equal(groupReplacedBy('other', ['broker-a'], noAddedServers), 'broker-a');
  assert.equal(groupReplacedBy('broker-ab-new', ['broker-a', 'broker-ab', 'broker-b'], noAddedServers), 'broker-ab');
});

test('if the names do not show which group is replaced, --replaces is required', () => {
  const running = ['broker-a', 'broker-b'];
  const replaces = new Map([['other', 'broker-b']]);
  assert.equal(groupReplacedBy('other', running, { files, replaces }), 'broker-b');
  assert.throws(
    () => groupReplacedBy('other', running, noAddedServers),
    /Add --replaces other=<group>, one of broker-a, /,
  );
});

test('an added replica replaces nothing, and an added group cannot replace one that does not run', () => {
  assert.equal(groupReplacedBy('broker-a', ['broker-a'], noAddedServers), null);
  const replaces = new Map([['other', 'broker-c']]);
  assert.throws(
    () => groupReplacedBy('other', ['broker-a'], { files, replaces }),
    /--replaces other=broker-c: no broker/,
  );
});
