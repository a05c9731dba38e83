import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { isGroupRunning } from '../../lab/machine/process-group.ts';
import { until } from '../../base/waiting/until.ts';

test('SIGTERM to a test run also kills the processes that its tools started', async (t) => {
  await using folder = await temporaryFolder();
  const note = path.join(folder.path, 'pid');
  // Imitates a wrapper script whose child process does not receive the signal.
  const tool = `
    const { pid } = require('node:child_process').spawn('sleep', ['600'], { detached: true, stdio: 'ignore' });
    require('node:fs').writeFileSync(${JSON.stringify(note)}, String(pid));
    setInterval(() => undefined, 1000);`;
  const program = `
    import { commandPart } from ${JSON.stringify(new URL('part.ts', import.meta.url))};
    import { runTestCommand } from ${JSON.stringify(new URL('test-command.ts', import.meta.url))};
    const job = { command: process.execPath, args: () => ['-e', ${JSON.stringify(tool)}], weight: 1 };
    process.exitCode = await runTestCommand('interrupted', [commandPart('tool', 'a tool', job)], []);`;
  const args = ['--disable-warning=ExperimentalWarning', '--input-type=module', '--eval', program];
  const run = execa(process.execPath, args, { reject: false });
  t.after(() => run.kill('SIGKILL'));
  const noted = () => (existsSync(note) ? Number(readFileSync(note, 'utf8')) : 0);
  const pid = await until('the tool has started its program', noted, (seen) => seen > 0, { deadlineMs: 30_000 });
  run.kill('SIGTERM');
  const { exitCode, stdout } = await run;
  assert.equal(exitCode, 143, stdout);
  assert.match(stdout, / INTERRUPTED +tool$/m);
  assert.equal(isGroupRunning(pid), false);
});
