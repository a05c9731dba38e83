import path from 'node:path';
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { temporaryFolder } from '../../reference-impl/store/store.fixture.ts';
import { startCommand, startProgram } from './command.fixture.ts';
import { Inconclusive } from './errors.ts';

test('a failure is returned to the test, and exit code 2 is inconclusive unless the test expects it', async () => {
  for (const code of [0, 1, 3]) assert.equal((await startProgram('sh', ['-c', `exit ${code}`])).exitCode, code);
  await assert.rejects(startProgram('sh', ['-c', 'exit 2']), Inconclusive);
  assert.equal((await startProgram('sh', ['-c', 'exit 2'], { expectsInconclusive: true })).exitCode, 2);
});

test('a crash is neither a failure of the command nor inconclusive', async () => {
  const crash = { name: 'Error', message: /crashed/ };
  await assert.rejects(startCommand(['no-such-script.ts']), crash);
  await assert.rejects(startCommand(['-e', 'throw 1']), crash);
  const caughtBug = `(await import('./tools/cli/program.ts')).runWithExitCode(() => null.length)`;
  await assert.rejects(startCommand(['--input-type=module', '-e', caughtBug]), crash);
  await assert.rejects(startProgram('no-such-program', []), /ENOENT/);
});

test('a command that the test kills reports the signal', async () => {
  const run = startProgram('sleep', ['600']);
  run.kill('SIGKILL');
  assert.equal((await run).signal, 'SIGKILL');
});

test('exit code 2 earns no second attempt if a scenario failed before it passed', async (t) => {
  const cwd = temporaryFolder(t);
  mkdirSync(path.join(cwd, 'run'));
  for (const [verdict, name] of [
    ['fail', 'Error'],
    ['inconclusive', 'Inconclusive'],
  ]) {
    const scenarios = [{ verdict: 'inconclusive', runs: [{ verdict }, { verdict: 'pass' }] }];
    writeFileSync(path.join(cwd, 'run/report.json'), JSON.stringify({ scenarios }));
    await assert.rejects(startProgram('sh', ['-c', 'echo report: run/report.html; exit 2'], { cwd }), { name });
  }
});
