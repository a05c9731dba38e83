import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { correctRun } from './correct-run.fixture.ts';
import { unboundedLossWindow, checkHistory, type LossWindow } from './checker.ts';
import type { SendAttempt, Delivery } from '../history/ledger.ts';

const runs = fc.record({ seed: fc.integer(), messages: fc.integer({ min: 20, max: 100 }) });

/** The evidence of a correct run, in which the master and one in-sync slave hold the same messages. */
function run(seed: number, messages: number) {
  const { attempts, log } = correctRun(seed, messages);
  const keys = new Set(log.map(({ key }) => key));
  const slave = { brokerName: 'broker-a', brokerId: 2, address: '127.0.0.1:20911', startOffset: 0, keys };
  const rest = { mayLose: [] as LossWindow[], givesOutSafely: true, filtered: [], progress: [], calm: [] };
  return { attempts, deliveries: log, readable: log, replicas: [slave], ...rest };
}

const tailLossWindow = (untilMs: number): LossWindow => ({ afterMs: untilMs - 2_000, untilMs });
const checks = (found: readonly { check: string }[]) => found.map(({ check }) => check);
const without = (rows: readonly Delivery[], { key }: SendAttempt) => rows.filter((row) => row.key !== key);
const lastAcknowledged = (attempts: readonly SendAttempt[]) =>
  attempts.findLast(({ outcome }) => outcome === 'SEND_OK')!;

test('a correct run has no violations, with or without loss windows', () => {
  fc.assert(
    fc.property(runs, fc.boolean(), ({ seed, messages }, lenient) => {
      const evidence = run(seed, messages);
      assert.deepEqual(checkHistory({ ...evidence, mayLose: lenient ? [unboundedLossWindow] : [] }), {
        lost: [],
        violations: [],
      });
    }),
  );
});

test('a message missing from an in-sync slave is a violation, even if the master has it', () => {
  fc.assert(
    fc.property(runs, ({ seed, messages }) => {
      const evidence = run(seed, messages);
      const { key } = lastAcknowledged(evidence.attempts);
      const [slave] = evidence.replicas;
      const forgetful = { ...slave!, keys: new Set([...slave!.keys].filter((held) => held !== key)) };
      const { lost, violations } = checkHistory({ ...evidence, replicas: [slave!, forgetful] });
      assert.deepEqual([lost, checks(violations)], [[], ['acknowledged-in-sync-replicas']]);
      assert.match(violations[0]!.text, new RegExp(`"${key}"`));
    }),
  );
});

test('the offset of a message lost within a loss window may be reused', () => {
  const evidence = run(2, 50);
  const last = lastAcknowledged(evidence.attempts);
  const successor = { ...last, key: 'successor', sentMs: last.answeredMs + 10, answeredMs: last.answeredMs + 20 };
  const place = evidence.readable.find(({ key, queueOffset }) => key === last.key && queueOffset === last.queueOffset)!;
  const readable = [...without(evidence.readable, last), { ...place, key: successor.key }];
  const switched = { ...evidence, attempts: [...evidence.attempts, successor], readable, replicas: [] };
  assert.deepEqual(checks(checkHistory({ ...switched, mayLose: [tailLossWindow(last.answeredMs)] }).violations), []);
});

test('the offset of a delivered but unacknowledged message may be reused only within a loss window', () => {
  const evidence = run(3, 50);
  const acknowledged = new Set(evidence.attempts.filter(({ outcome }) => outcome === 'SEND_OK').map(({ key }) => key));
  const given = evidence.deliveries.find(({ key }) => !acknowledged.has(key))!;
  const successor = {
    ...evidence.attempts.find(({ key }) => key === given.key)!,
    key: 'successor',
    outcome: 'unknown' as const,
  };
  const readable = evidence.readable.map((row) => (row === given ? { ...row, key: successor.key } : row));
  const attempts = [...evidence.attempts, successor];
  const switched = { ...evidence, attempts, readable, replicas: [], givesOutSafely: false };
  assert.deepEqual(checks(checkHistory(switched).violations), ['one-value-per-place']);
  assert.deepEqual(checkHistory({ ...switched, mayLose: [tailLossWindow(given.readMs)] }).violations, []);
});

test('a delivered message that disappears is a violation, unless the settings allow its loss', () => {
  const evidence = run(3, 50);
  const acknowledged = new Set(evidence.attempts.filter(({ outcome }) => outcome === 'SEND_OK').map(({ key }) => key));
  const given = evidence.deliveries.find(({ key }) => !acknowledged.has(key))!;
  const readable = evidence.readable.filter(({ key }) => key !== given.key);
  const switched = { ...evidence, readable, replicas: [] };
  const { violations } = checkHistory(switched);
  assert.deepEqual(checks(violations), ['given-out-stays']);
  assert.match(
    violations[0]!.text,
    /^master 127\.0\.0\.1:10911 of broker-a delivered 1 messages .* at 02:30:00\.000Z, and/,
  );
  const slave = { ...given, isFromSlave: true as const };
  const [told] = checkHistory({ ...switched, deliveries: [slave] }).violations;
  assert.match(told!.text, /^slave 127\.0\.0\.1:10911 of broker-a delivered /);
  assert.deepEqual(checkHistory({ ...switched, mayLose: [tailLossWindow(given.readMs)] }).violations, []);
  assert.deepEqual(checkHistory({ ...switched, givesOutSafely: false }).violations, []);
});
