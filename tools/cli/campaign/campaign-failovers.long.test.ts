import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { readMeasuredClusters } from '../../suite/campaign/failovers/journal.ts';
import { runFolderOf } from '../../suite/conformance/finish.ts';

test('failovers follow each other on one cluster, and a resumed campaign runs only the lacking ones', async (t) => {
  const folder = runFolderOf(`test-failovers-${process.pid}`);
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const options = ['--failovers', 'pair', '--events', '1', '--profile', 'compressed', '--name', path.basename(folder)];
  const rows = ['master killed', 'rolling restart'];
  for (const wanted of [rows, [...rows, 'master loses power']]) {
    const { exitCode, all } = await startCommand([
      'tools/cli/switchlab.ts',
      'campaign',
      ...options,
      '--row',
      ...wanted,
    ]);
    assert.equal(exitCode, 0, all);
  }
  assert.deepEqual(
    readMeasuredClusters(folder).map(({ events }) =>
      events.map((event) => [event.failure, event.lost, event.longLived!.lostTopics]),
    ),
    [rows.map((name) => [name, 0, 0]), [['master loses power', 0, 0]]],
  );
});
