import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import { failureOf, shortDeadline } from './failed-wait.fixture.ts';
import { assertHoldsThroughout, until } from './until.ts';
import { ConditionFailure, Inconclusive, ProcessExit } from '../errors.ts';
import type { MachineLoad } from './load-aware-deadline.ts';

const machine = (stretch: number): MachineLoad => ({
  stretch: () => stretch,
  since: () => (stretch === 1 ? null : { delayMs: 1200, text: 'the machine was busy: timers were 1.2 s late' }),
});
const quiet = machine(1);

test('until returns the accepted value, and polls again after an error', async () => {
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

test("a timeout's message includes the last value or error", async () => {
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

test("a timeout's message shows command output in full, and truncates structured data", async () => {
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

test('an unfinished last poll does not hide the previous value', async () => {
  let polls = 0;
  const poll = () => (++polls === 1 ? 'in sync: none' : new Promise<string>(() => undefined));
  await assert.rejects(
    until('all in sync', poll, (seen) => seen === 'in sync: all', { deadlineMs: 500, pollMs: 5, machine: quiet }),
    new ConditionFailure('all in sync: not within 0.5 s. Last seen: in sync: none (the last poll did not finish)'),
  );
});

test('a hanging poll does not delay the timeout', async () => {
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

test('unseenDeadlineMs extends a wait only if no poll has returned', async () => {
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

test('throughout fails at the first poll whose value is not accepted', async () => {
  let polls = 0;
  await assertHoldsThroughout(
    'fine',
    () => ++polls,
    () => true,
    { deadlineMs: 500, pollMs: 5, machine: quiet },
  );
  assert.ok(polls > 2);
  const broken = assertHoldsThroughout(
    'fine',
    () => ++polls,
    (seen) => seen < 0,
    { deadlineMs: 5000, machine: quiet },
  );
  await assert.rejects(broken, /fine: no longer\. Seen: \d+/);
});

test('throughout is inconclusive if no poll succeeds near the end', async () => {
  const blind = assertHoldsThroughout(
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
  const soonBlind = assertHoldsThroughout(
    'dark',
    () => (polls++ === 0 ? 1 : Promise.reject(new Error('refused'))),
    () => true,
    { deadlineMs: 200, pollMs: 5, machine: quiet },
  );
  await assert.rejects(soonBlind, /could not poll for 0\.2 s.*refused/);
});

test('a deadline is extended in proportion to machine load', async () => {
  const startMs = performance.now();
  const after = (ms: number) => () => performance.now() - startMs >= ms;
  const deadline = { deadlineMs: 200, pollMs: 5, machine: machine(2) };
  assert.equal(await until('well in the end', after(300), (well) => well, deadline), true);
});

test('a condition that misses the extended deadline fails, and the message states the extension', async () => {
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

test('severe load makes a timeout inconclusive, and a lapse too if it depends on heartbeats', async () => {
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
    assertHoldsThroughout(
      'well',
      () => 'ill',
      (seen) => seen === 'well',
      { ...deadline, needsHeartbeats },
    );
  const text = /^well: no longer, while the machine was busy: .*late\. Seen: ill$/;
  await assert.rejects(lasts(true), (thrown) => thrown instanceof Inconclusive && text.test(thrown.message));
  // Lack of CPU time cannot excuse a condition that does not depend on heartbeats.
  await assert.rejects(lasts(false), (thrown) => thrown instanceof ConditionFailure && text.test(thrown.message));
});

test('a wait polls once more if its thread was stalled past the deadline', async () => {
  let polls = 0;
  const poll = async () => {
    if (++polls > 1) return await delay(50, 'well');
    // The first poll returns in time, and then the thread blocks for longer than the deadline.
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
  for (const wait of [until, assertHoldsThroughout]) {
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

test('a timeout records the code of the error that ended the last poll', async () => {
  const refuse = () => Promise.reject(new SwitchlabError('BODY_MALFORMED', 'The queue ends early.'));
  const failure = await failureOf(until('the queue is readable', refuse, () => true, shortDeadline));
  assert.deepEqual(failure.kind === 'timeout' && failure.fields, { lastError: 'BODY_MALFORMED' });
});
