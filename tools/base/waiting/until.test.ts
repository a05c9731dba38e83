import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { throughout, until } from './until.ts';
import { ConditionFailure, Inconclusive, ProcessExit } from '../errors.ts';
import type { Machine } from './fair-deadline.ts';

const machine = (stretch: number): Machine => ({
  stretch: () => stretch,
  since: () => (stretch === 1 ? null : { delayMs: 1200, text: 'the machine was busy: timers were 1.2 s late' }),
});
const quiet = machine(1);

test('returns what was accepted, and polls again after an error', async () => {
  let polls = 0;
  const poll = () => {
    if (++polls === 1) throw new Error('not yet');
    return polls;
  };
  assert.equal(
    await until('three polls', poll, (seen) => seen === 3, { deadlineMs: 30_000, pollMs: 1, machine: quiet }),
    3,
  );
});

test('says at the deadline what was seen last', async () => {
  const deadline = { deadlineMs: 50, pollMs: 5, machine: quiet };
  await assert.rejects(
    until(
      'all well',
      () => new Map([['a', 1]]),
      () => false,
      deadline,
    ),
    new ConditionFailure('all well: not within 0.05 s. Last seen: {"a":1}'),
  );
  await assert.rejects(
    until(
      'all well',
      () => Promise.reject(new Error('no route')),
      () => true,
      deadline,
    ),
    /no route/,
  );
});

test('shows what a command printed as a whole, and of data the beginning', async () => {
  const refused = (seen: unknown) =>
    until(
      'all well',
      () => seen,
      () => false,
      { deadlineMs: 20, pollMs: 5, machine: quiet },
    );
  const printed = `${'wrong row\n'.repeat(100)}the end`;
  await assert.rejects(refused(printed), /the end$/);
  await assert.rejects(refused([printed]), / …$/);
});

test('a last poll that was cut off does not hide what was seen before it', async () => {
  let polls = 0;
  const poll = () => (++polls === 1 ? 'in sync: none' : new Promise<string>(() => undefined));
  await assert.rejects(
    until('all in sync', poll, (seen) => seen === 'in sync: all', { deadlineMs: 500, pollMs: 5, machine: quiet }),
    new ConditionFailure('all in sync: not within 0.5 s. Last seen: in sync: none (the last poll did not finish)'),
  );
});

test('a poll that never ends does not outlive the deadline', async () => {
  const hanging = until(
    'an end',
    () => new Promise(() => undefined),
    () => true,
    { deadlineMs: 50, machine: quiet },
  );
  await assert.rejects(
    hanging,
    new ConditionFailure('an end: not within 0.05 s. Last seen: the last poll did not finish'),
  );
});

test('a wait that has seen nothing by its deadline goes on, one that saw something does not', async () => {
  const deadline = { deadlineMs: 50, unseenDeadlineMs: 5000, pollMs: 5, machine: quiet };
  const hangsOnce = () => (++polls === 1 ? new Promise<string>(() => undefined) : 'aligned');
  let polls = 0;
  assert.equal(await until('aligned', hangsOnce, (seen) => seen === 'aligned', deadline), 'aligned');
  const behind = until(
    'aligned',
    () => 'behind',
    (seen) => seen === 'aligned',
    deadline,
  );
  await assert.rejects(behind, new ConditionFailure('aligned: not within 0.05 s. Last seen: behind'));
});

test('a fatal error ends the wait at once', async () => {
  let polls = 0;
  const dead = until(
    'life',
    () => Promise.reject(new ProcessExit(`gone at poll ${++polls}`)),
    () => true,
    { deadlineMs: 5000, machine: quiet },
  );
  await assert.rejects(dead, ProcessExit);
  assert.equal(polls, 1);
});

test('throughout ends at the first poll that does not hold', async () => {
  let polls = 0;
  await throughout(
    'fine',
    () => ++polls,
    () => true,
    { deadlineMs: 500, pollMs: 5, machine: quiet },
  );
  assert.ok(polls > 2);
  const broken = throughout(
    'fine',
    () => ++polls,
    (seen) => seen < 0,
    { deadlineMs: 5000, machine: quiet },
  );
  await assert.rejects(broken, /fine: no longer\. Seen: \d+/);
});

test('throughout proves nothing when no poll succeeds', async () => {
  const blind = throughout(
    'dark',
    () => Promise.reject(new Error('refused')),
    () => true,
    { deadlineMs: 50, pollMs: 5, machine: quiet },
  );
  await assert.rejects(
    blind,
    (thrown) => thrown instanceof Inconclusive && /poll for 0\.1 s.*refused/.test(thrown.message),
  );
  let polls = 0;
  const soonBlind = throughout(
    'dark',
    () => (polls++ === 0 ? 1 : Promise.reject(new Error('refused'))),
    () => true,
    { deadlineMs: 200, pollMs: 5, machine: quiet },
  );
  await assert.rejects(soonBlind, /could not poll for 0\.2 s.*refused/);
});

test('a deadline waits as much longer as the machine is busy', async () => {
  const startMs = performance.now();
  const after = (ms: number) => () => performance.now() - startMs >= ms;
  const deadline = { deadlineMs: 200, pollMs: 5, machine: machine(2) };
  assert.equal(await until('well in the end', after(300), (well) => well, deadline), true);
});

test('a condition that had its chance on a busy machine fails, and the message says what it was given', async () => {
  const never = until(
    'well',
    () => 'ill',
    (seen) => seen === 'well',
    { deadlineMs: 100, pollMs: 5, machine: machine(2) },
  );
  await assert.rejects(never, (thrown) => {
    assert.ok(thrown instanceof ConditionFailure, String(thrown));
    const text =
      /^well: not within 0\.1 s, stretched to 0\.\d s because the machine was busy: .*late\. Last seen: ill$/;
    assert.match(thrown.message, text);
    return true;
  });
});

test('a machine that is far too busy excuses what did not come, and what did not last', async () => {
  const startMs = performance.now();
  const deadline = { deadlineMs: 50, pollMs: 5, machine: machine(1000) };
  await assert.rejects(
    until(
      'well',
      () => 'ill',
      (seen) => seen === 'well',
      deadline,
    ),
    Inconclusive,
  );
  // Without its bound the wait would take 1000 times the deadline.
  assert.ok(performance.now() - startMs < (50 * 1000) / 2);
  const lasts = (needsHeartbeats: boolean) =>
    throughout(
      'well',
      () => 'ill',
      (seen) => seen === 'well',
      { ...deadline, needsHeartbeats },
    );
  const text = /^well: no longer, while the machine was busy: .*late\. Seen: ill$/;
  await assert.rejects(lasts(true), (thrown) => thrown instanceof Inconclusive && text.test(thrown.message));
  // No want of processors brings forth what must never be.
  await assert.rejects(lasts(false), (thrown) => thrown instanceof ConditionFailure && text.test(thrown.message));
});

test('a runner that stood still past the deadline polls once more', async () => {
  let polls = 0;
  const poll = async () => {
    if (++polls > 1) return await delay(50, 'well');
    // The first poll ends in time, and then nothing of this thread runs for longer than the deadline.
    setImmediate(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300));
    return 'ill';
  };
  assert.equal(
    await until('well', poll, (seen) => seen === 'well', { deadlineMs: 100, pollMs: 5, machine: quiet }),
    'well',
  );
});

test('a defect of the lab ends a wait at once, and is neither a pass nor a failure of the target', async () => {
  const deadline = { deadlineMs: 200, pollMs: 5 };
  const defect = () => (undefined as unknown as { readonly master: boolean }).master;
  const plainError = (): boolean => {
    throw new Error('no such column');
  };
  for (const wait of [until, throughout]) {
    await assert.rejects(wait('it holds', defect, Boolean, deadline), TypeError);
    await assert.rejects(
      wait('it holds', () => 1, defect, deadline),
      TypeError,
    );
    await assert.rejects(
      wait('it holds', () => 1, plainError, deadline),
      { name: 'Inconclusive' },
    );
  }
});
