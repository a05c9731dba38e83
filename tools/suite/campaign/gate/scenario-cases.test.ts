import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Runner } from '../simulated/runner.ts';
import { scenarioCases } from './scenario-cases.ts';

test("a scenario's finding has the settings in its tables, and both commands", async () => {
  const cases = await scenarioCases({ target: 'apache:5.5.1' }, (id, { simulated }) => `${id} ${simulated}`);
  const lines = await cases.get('timers-due-while-replication-stalls')!.show({} as Runner, 1, '');
  assert.match(lines.join('\n'), /\n {6}\| haHousekeepingInterval \| \d+ \|\n[^]*stalls true\n.*stalls undefined$/);
});
