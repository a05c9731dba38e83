import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';

test('a benchmark ends with its table, its result and the next step', async () => {
  const args = ['failover', '--runs', '1', '--profile', 'compressed'];
  const { exitCode, stdout, all } = await startCommand(['tools/cli/bench.ts', ...args]);
  assert.equal(exitCode, 0, all);
  assert.match(
    stdout,
    /median ms[^]*\n\nResult: The failover .*\nMeasured: reference, .*\nNot tested: .*\nNext: .*--beside\.$/,
  );
});
