import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { withTimeLimit } from './interrupts.ts';

setFlagsFromString('--expose-gc');
const gc = runInNewContext('gc') as () => void;

test('a time limit still fires after a garbage collection', async (t) => {
  // Keep the process alive, because the timers of time limits are unreferenced.
  const alive = setInterval(() => undefined, 1000);
  t.after(() => clearInterval(alive));
  const stop = withTimeLimit(new AbortController().signal, 1);
  await once(withTimeLimit(new AbortController().signal, 20), 'abort');
  await setImmediate();
  gc();
  assert.ok(stop.aborted);
});

test('an interruption aborts before the time limit, even if it came before the limit was set', () => {
  const interrupted = new AbortController();
  const stop = withTimeLimit(interrupted.signal, 60_000);
  assert.ok(!stop.aborted);
  interrupted.abort();
  assert.ok(stop.aborted);
  assert.ok(withTimeLimit(interrupted.signal, 60_000).aborted);
});
