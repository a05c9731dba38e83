import assert from 'node:assert/strict';
import { test } from 'node:test';
import { throughPowerFailures } from '../../../simulation/power-failure.fixture.ts';
import { RocksDbFolder } from './key-value-folder.ts';

test('a write to a new database survives a power failure', async () => {
  await throughPowerFailures(
    ({ disk }) => new RocksDbFolder('/store/config/users', disk).write(new Map([['key', 'value']])),
    ({ disk }) => assert.equal(new RocksDbFolder('/store/config/users', disk).get('key'), 'value'),
  );
});
