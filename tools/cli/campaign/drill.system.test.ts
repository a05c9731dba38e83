import assert from 'node:assert/strict';
import { globSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { until } from '../../base/waiting/until.ts';

test('an interrupted drill removes its temporary stores', async (t) => {
  await using folder = await temporaryFolder();
  const target = path.join(folder.path, 'silent.yaml');
  // This target never becomes ready, so the drill is still waiting when the signal arrives.
  writeFileSync(target, 'name: silent\nrelease: new\ncommands: { namesrv: [sleep, 600], broker: [sleep, 600] }\n');
  const args = ['tools/cli/drill.ts', '--target', target];
  const run = startCommand(args);
  t.after(() => run.kill('SIGKILL'));
  const below = (pattern: string) => globSync(path.join(tmpdir(), `switchlab-${run.pid}-*`, pattern));
  await until(
    'a process has its home',
    () => below('**/namesrv-0').length,
    (count) => count > 0,
    { deadlineMs: 60_000 },
  );
  run.kill('SIGINT');
  const { exitCode, all } = await run;
  assert.equal(exitCode, 130, all);
  await until(
    'nothing is left',
    () => below(''),
    (left) => left.length === 0,
    { deadlineMs: 10_000 },
  );
});
