import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { test } from 'node:test';
import { until } from '../../base/waiting/until.ts';
import { skipWithout } from './needs.fixture.ts';
import { isGroupRunning } from './process-group.ts';
import { hasExited, processStat } from './process-stat.ts';
import { psStat } from './ps.ts';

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

const skip =
  process.platform === 'linux' ? await skipWithout('python3') : 'only Linux reports such a process as a zombie';

test('a group is running while a thread outlives the main thread', { skip }, async (t) => {
  const program = `import ctypes, threading, time
threading.Thread(target=time.sleep, args=[60]).start()
ctypes.CDLL(None).pthread_exit(None)`;
  const child = spawn('python3', ['-c', program], { detached: true, stdio: 'ignore' });
  t.after(() => child.kill('SIGKILL'));
  await once(child, 'spawn');
  const state = () => processStat(child.pid!)?.state;
  await until('the main thread has exited', state, (seen) => seen === 'Z', { deadlineMs: 30_000 });
  assert.equal(isGroupRunning(child.pid!), true);
  assert.equal(hasExited(psStat(child.pid!)!), false);
});
