import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { until } from '../../base/waiting/until.ts';
import { temporaryFolder } from '../machine/folders.ts';
import { startTimeOf } from '../machine/process-registry.ts';
import { startProgram } from './client-program.ts';

/**
 * Runs a script that first starts a child process. Waits until the child has exited, and returns the script's error
 * message.
 */
async function failureOf(script: string, hangs = false): Promise<string | undefined> {
  await using folder = await temporaryFolder();
  const args = ['-c', `sleep 600 & echo $!; ${script}`];
  const run = {
    title: 'The program',
    command: 'sh',
    args,
    env: {},
    folder: folder.path,
    logFile: path.join(folder.path, 'log'),
  };
  let pid = 0;
  await using program = await startProgram(run, (line) => (pid ||= Number(line)));
  const deadline = { deadlineMs: 20_000 };
  await until('the child has started', () => pid, Boolean, deadline);
  await (hangs ? program[Symbol.asyncDispose]() : program.ended);
  await until(
    'the child is gone',
    () => startTimeOf(pid),
    (start) => start === null,
    deadline,
  );
  return program.failure?.message;
}

test('a program that crashes, hangs or floods its output leaves no process behind', async () => {
  assert.match((await failureOf('echo broken >&2; exit 7'))!, /exited with exit code 7:\nbroken/);
  assert.match((await failureOf('wait', true))!, /SIGKILL/);
  assert.match((await failureOf('cat /dev/zero'))!, /more than 64.0 KiB without a line break/);
  assert.match((await failureOf('cat /dev/zero >&2'))!, /more than 64.0 MiB to standard error/);
});
