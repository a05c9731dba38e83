import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { test } from 'node:test';
import { isGroupRunning } from './process-group.ts';

test('a group whose last zombie is reaped during the check is not running', async (t) => {
  const child = spawn('sleep', ['60'], { detached: true, stdio: 'ignore' });
  await once(child, 'spawn');
  const wasRunning = isGroupRunning(child.pid!);
  child.kill('SIGKILL');
  await once(child, 'exit');
  // The moment of reaping cannot be chosen, so the first signal gets the answer that a zombie gives.
  t.mock.method(process, 'kill', () => true, { times: 1 });
  assert.deepEqual([wasRunning, isGroupRunning(child.pid!)], [true, false]);
});
