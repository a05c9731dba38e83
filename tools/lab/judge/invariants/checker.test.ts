import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { correctRun } from './correct-run.fixture.ts';
import type { LossWindow } from '../history/reading.ts';
import { checkMessages } from './checker.ts';
import type { SendAttempt, Delivery } from '../history/ledger.ts';

const runs = fc.record({ seed: fc.integer(), messages: fc.integer({ min: 20, max: 100 }) });

/** The evidence of a correct run, in which the master and one in-sync slave hold the same messages. */
function run(seed: number, messages: number) {
  const { attempts, log } = correctRun(seed, messages);
  const keys = new Set(log.map(({ key }) => key));
  const slave = { brokerName: 'broker-a', brokerId: 2, address: '127.0.0.1:20911', startOffset: 0, keys };
  const stored = log.toSorted((a, b) => a.physicalOffset - b.physicalOffset);
  return { sends: attempts, deliveries: log, stored, replicas: [slave], givesOutSafely: true };
}

const tailLossWindow = (untilMs: number): LossWindow => ({ afterMs: untilMs - 2_000, untilMs });
const checks = (found: readonly { check: string }[]) => found.map(({ check }) => check);
const without = (rows: readonly Delivery[], { key }: SendAttempt) => rows.filter((row) => row.key !== key);
const lastAcknowledged = (attempts: readonly SendAttempt[]) =>
  attempts.findLast(({ outcome }) => outcome === 'SEND_OK')!;

test('a correct run has no violations, with or without loss windows', async () => {
  await fc.assert(
    fc.property(runs, fc.boolean(), ({ seed, messages }, lenient) => {
      const evidence = run(seed, messages);
      assert.deepEqual(checkMessages(evidence, lenient ? [{ afterMs: -Infinity, untilMs: Infinity }] : []), []);
    }),
  );
});

test('a message missing from an in-sync slave is a violation, even if the master has it', async () => {
  await fc.assert(
    fc.property(runs, ({ seed, messages }) => {
      const evidence = run(seed, messages);
      const { key } = lastAcknowledged(evidence.sends);
      const [slave] = evidence.replicas;
      const forgetful = { ...slave!, keys: new Set([...slave!.keys].filter((held) => held !== key)) };
      const violations = checkMessages({ ...evidence, replicas: [slave!, forgetful] });
      assert.deepEqual(checks(violations), ['acknowledged-in-sync-replicas']);
      assert.match(violations[0]!.text, new RegExp(`"${key}"`));
    }),
  );
});

test('the offset of a message lost within a loss window may be reused', () => {
  const evidence = run(2, 50);
  const last = lastAcknowledged(evidence.sends);
  const successor = { ...last, key: 'successor', sentMs: last.answeredMs + 10, answeredMs: last.answeredMs + 20 };
  const place = evidence.stored.find(({ key, queueOffset }) => key === last.key && queueOffset === last.queueOffset)!;
  const stored = without(
    evidence.stored.map((row) => (row === place ? { ...row, key: successor.key } : row)),
    last,
  );
  const switched = { ...evidence, sends: [...evidence.sends, successor], stored, replicas: [] };
  assert.deepEqual(checks(checkMessages(switched, [tailLossWindow(last.answeredMs)])), []);
});

test('the offset of a delivered but unacknowledged message may be reused only within a loss window', () => {
  const evidence = run(3, 50);
  const acknowledged = new Set(evidence.sends.filter(({ outcome }) => outcome === 'SEND_OK').map(({ key }) => key));
  const given = evidence.deliveries.find(({ key }) => !acknowledged.has(key))!;
  const successor = {
    ...evidence.sends.find(({ key }) => key === given.key)!,
    key: 'successor',
    outcome: 'unknown' as const,
  };
  const stored = evidence.stored.map((row) => (row === given ? { ...row, key: successor.key } : row));
  const sends = [...evidence.sends, successor];
  const switched = { ...evidence, sends, stored, replicas: [], givesOutSafely: false };
  assert.deepEqual(checks(checkMessages(switched)), ['one-value-per-place']);
  assert.deepEqual(checkMessages(switched, [tailLossWindow(given.readMs)]), []);
});

test('a delivered message that disappears is a violation, unless the settings allow its loss', () => {
  const evidence = run(3, 50);
  const acknowledged = new Set(evidence.sends.filter(({ outcome }) => outcome === 'SEND_OK').map(({ key }) => key));
  const given = evidence.deliveries.find(({ key }) => !acknowledged.has(key))!;
  const stored = evidence.stored.filter(({ key }) => key !== given.key);
  const switched = { ...evidence, stored, replicas: [] };
  const violations = checkMessages(switched);
  assert.deepEqual(checks(violations), ['given-out-stays']);
  assert.match(
    violations[0]!.text,
    /^master 127\.0\.0\.1:10911 of broker-a delivered 1 messages .* at 02:30:00\.000Z, and/,
  );
  const slave = { ...given, isFromSlave: true as const };
  const [told] = checkMessages({ ...switched, deliveries: [slave] });
  assert.match(told!.text, /^slave 127\.0\.0\.1:10911 of broker-a delivered /);
  assert.deepEqual(checkMessages(switched, [tailLossWindow(given.readMs)]), []);
  assert.deepEqual(checkMessages({ ...switched, givesOutSafely: false }), []);
});
