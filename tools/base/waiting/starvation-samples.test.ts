import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type LoadSample,
  samplesInTimeRange,
  detectStarvation,
  slowdownFactorMax,
  slowdownFactor,
  averagedSampleCount,
} from './starvation-samples.ts';

const quiet: LoadSample = {
  fromMs: 0,
  atMs: 250,
  lateMs: 0.4,
  crowd: 1,
  cpuStalled: 0.1,
  ioStalled: 0,
  startDelayMs: 0,
};
const span = (sample: Partial<LoadSample>, length = averagedSampleCount): LoadSample[] =>
  Array.from({ length }, (_, i) => ({ ...quiet, ...sample, fromMs: i * 250, atMs: (i + 1) * 250 }));

// As measured on two processors.
const fourLoops = span({ lateMs: 4, crowd: 3.9, cpuStalled: 1 });
const sixteenLoops = span({ lateMs: 25, crowd: 12, cpuStalled: 1 });
const fortyLoops = span({ lateMs: 90, crowd: 28, cpuStalled: 1, startDelayMs: 1150 });

test('deadlines are not stretched on an idle machine, and only slightly with four busy loops', () => {
  assert.equal(slowdownFactor([]), 1);
  assert.ok(slowdownFactor(span({})) < 1.05);
  assert.ok(slowdownFactor(fourLoops) < 1.2);
  assert.equal(detectStarvation(span({})), null);
  assert.equal(detectStarvation(fourLoops), null);
});

test('the stretch grows with the number of runnable threads, up to a limit', () => {
  assert.equal(slowdownFactor(sixteenLoops), 3);
  assert.equal(slowdownFactor(fortyLoops), 7);
  assert.equal(slowdownFactor(span({ lateMs: 60_000 })), slowdownFactorMax);
  assert.equal(slowdownFactor(span({ ioStalled: 1 })), slowdownFactorMax);
});

test('runnable threads without CPU pressure are ignored, because they belong to other containers', () => {
  assert.ok(slowdownFactor(span({ crowd: 30, cpuStalled: 0 })) < 1.05);
});

test('timer lateness alone measures load where the system reports nothing else', () => {
  const blind = { crowd: null, cpuStalled: null, ioStalled: null };
  assert.ok(slowdownFactor(span(blind)) < 1.05);
  assert.equal(slowdownFactor(span({ ...blind, lateMs: 75 })), 4);
  assert.deepEqual(detectStarvation(span({ ...blind, lateMs: 1234 })), {
    delayMs: 1234,
    text: "the machine was busy: Switchlab's timers were up to 1.2 s late",
  });
});

test('one long delay, a slow process start or a sustained run queue counts as starvation', () => {
  const once = [...span({}), { ...quiet, lateMs: 1200, cpuStalled: 0.5 }, ...span({})];
  assert.equal(detectStarvation(once)?.delayMs, 1200);
  const crowdOnce = [...span({}), { ...quiet, crowd: 20, cpuStalled: 1 }, ...span({})];
  assert.equal(detectStarvation(crowdOnce), null);
  assert.deepEqual(detectStarvation(fortyLoops), {
    delayMs: 1150,
    text:
      "the machine was busy: Switchlab's timers were up to 0.09 s late, a process started 1.1 s later than usual, " +
      'processes waited for a processor 100 % of the time',
  });
  assert.equal(detectStarvation(sixteenLoops)?.delayMs, 25);
});

test('a delay counts only as far as it overlaps the time range', () => {
  const long = { ...quiet, fromMs: 1000, atMs: 11_000, lateMs: 9_750 };
  const lateIn = (fromMs: number, toMs: number) => samplesInTimeRange([long], fromMs, toMs).map(({ lateMs }) => lateMs);
  assert.deepEqual(lateIn(0, 20_000), [9_750]);
  assert.deepEqual(lateIn(10_900, 20_000), [100]);
  assert.deepEqual(lateIn(0, 1_200), [200]);
  assert.deepEqual(lateIn(11_000, 20_000), []);
});
