import assert from 'node:assert/strict';
import { globSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { until } from '../../base/waiting/until.ts';
import { processesMentioning } from '../testing/live-processes.fixture.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

function conformance(t: TestContext, name: string) {
  const args = ['tools/cli/conformance.ts', 'features/compatibility', '--tags', '@CTL-CMP-06'];
  const run = startCommand([...args, '--name', name]);
  t.after(async () => {
    run.kill('SIGKILL');
    await run.exited;
    rmSync(path.join(projectRoot, 'test-results', name), { recursive: true, force: true });
  });
  return run;
}

/** Returns the temporary home and store folders of the run with this pid. */
const foldersOf = (pid: number) => globSync(path.join(tmpdir(), `switchlab-${pid}-*`));

async function serversOf(name: string): Promise<void> {
  const poll = () => processesMentioning(path.join('test-results', name, 'scenarios')).length;
  await until('NameServer, controller and brokers run', poll, (count) => count >= 4, { deadlineMs: 60_000 });
}

test('an interrupted run stops all its processes and removes its temporary folders, and can be shown', async (t) => {
  const name = `test-abort-${process.pid}`;
  const run = conformance(t, name);
  await serversOf(name);
  run.kill('SIGINT');
  const { exitCode, all } = await run;
  assert.equal(exitCode, 130, all);
  assert.deepEqual(processesMentioning(path.join('test-results', name)), []);
  assert.deepEqual(foldersOf(run.pid!), []);
  const shown = await startCommand(['tools/cli/report.ts', 'show', name]);
  assert.equal(shown.exitCode, 0, shown.all);
  assert.match(readFileSync(shown.stdout, 'utf8'), new RegExp(name));
});

test('a run killed with SIGKILL leaves no processes or temporary folders behind', async (t) => {
  const name = `test-killed-${process.pid}`;
  const run = conformance(t, name);
  await serversOf(name);
  assert.equal(foldersOf(run.pid!).length, 1);
  run.kill('SIGKILL');
  await run;
  const poll = () => [...processesMentioning(path.join('test-results', name)), ...foldersOf(run.pid!)];
  await until('nothing is left', poll, (left) => left.length === 0, { deadlineMs: 10_000 });
});
