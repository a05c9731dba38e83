import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { skipWithoutSimulator } from '../../lab/host/simulated/simulator.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { recordedEvents } from '../../model/comparison/records.ts';

test('a simulated partition loses messages on 5.5.1, and is recorded', {
  skip: await skipWithoutSimulator(),
  timeout: 600_000,
}, async () => {
  await using folder = await temporaryFolder();
  const args = 'simulated --minutes 0.05 --parallel 1 --only pair --events master-cut-off --records'.split(' ');
  await execa(process.execPath, [path.join(import.meta.dirname, 'measure.ts'), ...args, folder.path]);
  const [record] = recordedEvents(path.join(folder.path, 'events.ndjson'));
  assert.partialDeepStrictEqual(record, { seed: 1, event: 'master-cut-off', failedOver: true, recovered: true });
  assert.ok(record!.lost!.ordinary > 0);
});
