// Removes evidence from real runs that passed. No such run may pass again.
import path from 'node:path';
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { fc } from '../../../reference-impl/base/fast-check.fixture.ts';
import { isSafetyViolation } from '../../lab/judge/checks.ts';
import { type PendingHistory, progressOf } from '../../lab/judge/invariants/pending.ts';
import type { PopStep } from '../../lab/judge/invariants/pop.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { PendingEvidence } from '../../lab/judge/pending.ts';
import { type StoredEvidence, vanishedDeliveries } from '../../lab/judge/stored.ts';
import { lossOf } from '../report/loss.ts';
import { type CheckEvidence, judgeCheck, readMessageRecord, withMessageVerdict } from '../report/message-verdict.ts';
import { identityOf } from '../report/scenarios/scenario-names.ts';
import { joined } from './confirm.ts';
import { exitCodeOf } from './exit-code.ts';
import { readRecording, recordingFiles, restore } from './fixture/recording.ts';

const folder = await temporaryFolder();
after(() => folder[Symbol.asyncDispose]());
const runs = [...recordingFiles().keys()]
  .filter((name) => name.startsWith('healthy-') || name === 'program-none' || name === 'program-warehouse')
  .map((name) => {
    const recording = readRecording(name);
    return {
      name,
      result: recording.result,
      record: readMessageRecord(restore(recording, path.join(folder.path, name))),
    };
  });
type Run = (typeof runs)[number];

const judged = ({ result, record }: Run, checks: readonly CheckEvidence[]) =>
  withMessageVerdict(result, { ...record, checks });
const exitCode = (run: Run, checks: readonly CheckEvidence[]) => exitCodeOf({ scenarios: [judged(run, checks)] });
const kindOf = (check: CheckEvidence) =>
  check.type === 'pending' ? check.history.kind : check.type === 'presence' ? `presence of ${check.kind}` : check.type;
const except = <Row extends { readonly key: string }>(rows: readonly Row[], key: string) =>
  rows.filter((row) => row.key !== key);

/** The evidence as it would be if the servers had lost this message. */
function withoutMessage(check: CheckEvidence, key: string): CheckEvidence {
  if (check.type === 'stored')
    return { ...check, master: { ...check.master, readable: except(check.master.readable, key) } };
  if (check.type === 'presence') return { ...check, found: check.found!.difference(new Set([key])) };
  if (check.type === 'program-traffic') return { ...check, log: except(check.log, key) };
  if (check.type === 'program') return { ...check, log: check.log.filter(({ names }) => !names.includes(key)) };
  const steps = check.history.steps.filter(
    (step) => step.key !== key || !['given', 'acknowledged', 'consumed'].includes(step.what),
  );
  return {
    ...check,
    history: { ...check.history, steps } as PendingHistory,
    read: { ...check.read!, log: except(check.read!.log, key) },
  };
}

function foundKeys(check: CheckEvidence): string[] {
  return [...judgeCheck(check).fates].flatMap(([key, fate]) => (fate.class === 'found' ? [key] : []));
}

const checks = runs.flatMap((run) => run.record.checks.map((check, index) => ({ run, check, index })));
const inEveryKind = (kind: string) =>
  checks.find(({ run, check }) => run.name === 'healthy-every-kind' && kindOf(check) === kind)!;
const stored = inEveryKind('stored') as { run: Run; check: StoredEvidence; index: number };
const pop = inEveryKind('pop') as { run: Run; check: PendingEvidence; index: number };

for (const kind of [
  'stored',
  'timer',
  'transaction',
  'pop',
  'retry',
  'presence of message',
  'presence of scheduled',
  'program',
  'program-traffic',
])
  test(`a missing message never passes, unless an observed event allows it: ${kind}`, () => {
    const cases = checks
      .filter(({ check }) => kindOf(check) === kind)
      .flatMap(({ run, check }) => foundKeys(check).map((key) => ({ run, key })));
    const property = fc.property(fc.nat(cases.length - 1), (n) => {
      const { run, key } = cases[n]!;
      const damaged = judged(
        run,
        run.record.checks.map((check) => withoutMessage(check, key)),
      );
      if (exitCodeOf({ scenarios: [damaged] }) !== 0) return;
      // Of these runs, only one has a failover with settings that allow a loss.
      assert.equal(run.name, 'healthy-surviving-copy', key);
      assert.equal(damaged.messages!.allowed, judged(run, run.record.checks).messages!.allowed + 1);
    });
    fc.assert(property, { numRuns: 12 });
  });

test('a stored message that no consumer got never passes', () => {
  const { run, check, index } = stored;
  const keys = check.ledger.attempts
    .filter(({ outcome, answeredMs }) => outcome === 'SEND_OK' && answeredMs < check.deliveredUntilMs!)
    .map(({ key }) => key);
  const property = fc.property(fc.constantFrom(...keys), (key) => {
    const ledger = { ...check.ledger, deliveries: except(check.ledger.deliveries, key) };
    assert.equal(exitCode(run, run.record.checks.with(index, { ...check, ledger })), 1);
  });
  fc.assert(property, { numRuns: 12 });
});

test('a delivered message without an acknowledgement is reported once when it vanishes', () => {
  const { key } = stored.check.ledger.deliveries[0]!;
  const lost = withoutMessage(stored.check, key) as StoredEvidence;
  const attempts = lost.ledger.attempts.map((one) =>
    one.key === key ? Object.assign({}, one, { outcome: 'unknown' }) : one,
  );
  const vanished = { ...lost, ledger: { ...lost.ledger, attempts, givesOutSafely: true } };
  const isReported = (evidence: StoredEvidence) =>
    judgeCheck(evidence).violations.some(({ check }) => check === 'given-out-stays');
  assert.deepEqual([lost, vanished].map(vanishedDeliveries), [[], [key]]);
  assert.deepEqual([vanished, { ...vanished, settled: new Set([key]) }].map(isReported), [true, false]);
});

test('a run never passes without the answer of a replica, or with that of a replaced master', () => {
  const { run, check, index } = stored;
  const { ledger, master } = check;
  const codeWith = (change: Partial<StoredEvidence>) =>
    exitCode(run, run.record.checks.with(index, { ...check, ...change }));
  assert.deepEqual(
    [0, 1].map((i) => codeWith({ ledger: { ...ledger, replicas: ledger.replicas.toSpliced(i, 1) } })),
    [2, 2],
  );
  assert.equal(codeWith({ master: { ...master, standing: 'replaced' } }), 2);
  assert.equal(codeWith({ master: { ...master, readable: [] } }), 1);
  assert.equal(codeWith({}), 0);
});

test('a run never passes without the checks of one kind of message, or if its counts do not add up', () => {
  for (const run of runs) {
    const { acknowledged, checks: all } = run.record;
    for (const kind of new Set(all.map(kindOf)))
      assert.equal(
        exitCode(
          run,
          all.filter((check) => kindOf(check) !== kind),
        ),
        2,
        `${run.name}: ${kind}`,
      );
    const fewer = withMessageVerdict(run.result, { acknowledged: new Set([...acknowledged].slice(1)), checks: all });
    assert.deepEqual([fewer.verdict, fewer.failureDetails?.id], ['inconclusive', 'message-account']);
    assert.equal(withMessageVerdict(judged(run, all), { acknowledged: new Set(), checks: [] }).verdict, 'inconclusive');
  }
});

test('a loss is not allowed if the failover was not observed', () => {
  const run = runs.find(({ name }) => name === 'healthy-surviving-copy')!;
  const unobserved = run.record.checks.map((check) => {
    const history = check.group!.history.filter((event) => !('masterEpoch' in event) || event.masterEpoch === 1);
    return Object.assign({}, check, { group: { ...check.group!, history } });
  });
  assert.equal(judged(run, unobserved).messages!.lost, judged(run, run.record.checks).messages!.allowed);
  assert.equal(exitCode(run, unobserved), 1);
});

test('a POP message that is not redelivered long after later ones is lost, even on an overloaded machine', () => {
  const { run, check, index } = pop;
  const all = check.history.steps as readonly PopStep[];
  const { key } = progressOf(check.history, [])
    .filter(({ wasHeld }) => wasHeld)
    .sort((a, b) => a.dueMs - b.dueMs)[0]!;
  const given = all.find((step) => step.key === key && step.what === 'given')!;
  const history = {
    kind: 'pop',
    steps: all.filter((step) => step.key !== key || step.what === 'sent' || step === given),
  } as const;
  const readAt = (atMs: number): PendingEvidence => ({
    ...check,
    history,
    wait: 'overloaded',
    read: { log: [], atMs },
  });
  assert.equal(judgeCheck(readAt(given.untilMs!)).fates.get(key)!.class, 'unchecked');
  const late = readAt(check.atMs + 30_000);
  assert.ok(judgeCheck(late).violations.some(isSafetyViolation));
  const retried = joined(judged(run, run.record.checks.with(index, late)), run.result);
  assert.deepEqual([retried.verdict, lossOf(retried).answer, retried.messages!.lost], ['fail', 'yes', 1]);
});

test('a run never passes without the result of a selected scenario', () => {
  const results = runs.map((run) => judged(run, run.record.checks));
  const selected = results.map(identityOf);
  assert.equal(exitCodeOf({ scenarios: results, selected, failOn: ['loss'] }), 0);
  const some = fc.subarray(results, { maxLength: results.length - 1 });
  fc.assert(fc.property(some, (scenarios) => exitCodeOf({ scenarios, selected }) === 2));
});
