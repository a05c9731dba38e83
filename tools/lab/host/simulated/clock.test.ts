import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { epochMs, SimulatedClock } from './clock.ts';

/** `work` must be synchronous, because other tests share this process and its timers. */
function inSimulatedTime<T>(work: (runUntil: (ms: number) => void, clock: SimulatedClock) => T): T {
  const clock = new SimulatedClock();
  using stack = new DisposableStack();
  for (const restore of clock.install()) stack.defer(restore);
  return work((ms) => {
    while (clock.nextTimerMs <= ms) {
      clock.elapsedMs = clock.nextTimerMs;
      clock.runDueTimers();
    }
    clock.elapsedMs = ms;
  }, clock);
}

test('a timer expires once, at the first point of its grid that is not early', () => {
  const expired: [delayMs: number, atMs: number][] = [];
  inSimulatedTime((runUntil) => {
    for (const ms of [101, 12, 3, 0])
      setTimeout((label: number) => expired.push([label, performance.now()]), ms, ms).unref();
    runUntil(1000);
  });
  assert.deepEqual(expired, [
    [0, 1],
    [3, 3],
    [12, 20],
    [101, 150],
  ]);
});

test('an interval keeps its rate although each expiry is rounded up', () => {
  let count = 0;
  inSimulatedTime((runUntil) => {
    const interval = setInterval(() => count++, 60);
    runUntil(6000);
    clearInterval(interval);
    runUntil(9000);
  });
  assert.equal(count, 100);
});

test('a refreshed timer starts again, and a cleared or disposed one never expires', () => {
  const expiredMs: number[] = [];
  inSimulatedTime((runUntil) => {
    const start = () => setTimeout(() => expiredMs.push(performance.now()), 100);
    const refreshed = start();
    clearTimeout(start());
    start()[Symbol.dispose]();
    runUntil(50);
    refreshed.refresh();
    runUntil(1000);
  });
  assert.deepEqual(expiredMs, [150]);
});

test('a sleep ends exactly on time', async () => {
  await inSimulatedTime((runUntil, clock) => {
    const slept = clock.sleep(101);
    assert.equal(clock.nextTimerMs, 101);
    runUntil(101);
    return slept;
  });
});

test('a delay resolves with its value, and an aborted one rejects and leaves no timer', async () => {
  const results = inSimulatedTime((runUntil, clock) => {
    const controller = new AbortController();
    const delays = [undefined, controller.signal, AbortSignal.abort()].map((signal) =>
      delay(3_600_000, 'done', { signal }),
    );
    controller.abort();
    assert.equal(clock.timers.size, 1);
    runUntil(3_600_000);
    return delays.map((delay) => delay.catch((error: Error) => error.name));
  });
  assert.deepEqual(await Promise.all(results), ['done', 'AbortError', 'AbortError']);
});

test('the wall clock follows the simulation, and real time returns afterwards', () => {
  const real = setTimeout;
  const beforeMs = Date.now();
  inSimulatedTime((runUntil) => {
    runUntil(1234);
    assert.equal(Date.now(), epochMs + 1234);
  });
  assert.equal(setTimeout, real);
  assert.ok(Date.now() >= beforeMs);
});
