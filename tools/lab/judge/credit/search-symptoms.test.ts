import assert from 'node:assert/strict';
import { test } from 'node:test';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { simulatedIssues } from '../../../model/known-issues/simulated-issues.ts';
import type { Violation } from '../history/ledger.ts';
import { type ProcessEvidence, passedCheckLine } from './issue-evidence.ts';
import { attributeViolations } from './credit.ts';
import { invariants } from '../invariant-table.ts';
import { symptomSchema, symptomsIn } from '../../../model/known-issues/symptom.ts';

const server = (name: string, log: string) => ({
  name,
  settings: [{ flushDiskType: 'SYNC_FLUSH' }],
  logs: () => [log],
});
const loss: Violation = {
  check: 'timer-delivered',
  text: '',
  rows: [],
  keys: ['k-1', 'k-2'],
  count: 2,
  fields: { process: 'b' },
};

function isExplained(symptom: object, processes: readonly ProcessEvidence[]): boolean {
  const shows = [
    symptomSchema.parse({ in: 'search', failure: [{ check: [loss.check] }], loses: { atMost: 2 }, ...symptom }),
  ];
  const issue = { id: 'one', affected: '*', fixed: null, shows };
  return attributeViolations([loss], { in: 'search' }, [issue], processes)[0]!.isComplete;
}

test('a sign explains a violation only if all its conditions hold, for every lost message', () => {
  const processes = [server('a', `dropped k-1\n${passedCheckLine}\nlater`), server('b', 'other')];
  const explains = (overrides: object) => isExplained({ logs: ['dropped'], ...overrides }, processes);
  for (const overrides of [{}, { checksBack: 2 }, { serverSettings: { flushDiskType: 'SYNC_FLUSH' } }])
    assert.ok(explains(overrides));
  const unmet = [
    { failure: [{ check: ['replica-log'] }] },
    { logs: ['dropped', 'other'] },
    { in: 'scenario' },
    { loses: { traits: ['in-log'] } },
    { ofDamaged: true },
    { checksBack: 1 },
    { serverSettings: { flushDiskType: null } },
    { loses: { namedBy: 'dropped.*' } },
  ];
  assert.deepEqual(unmet.filter(explains), []);
});

test('each simulated issue is known or unconfirmed, names real checks, and needs a log line', () => {
  for (const simulated of simulatedIssues()) {
    const { id, unconfirmed } = simulated;
    assert.equal(
      knownIssues().some((issue) => issue.id === id),
      unconfirmed === undefined,
      id,
    );
    for (const { failure, logs } of symptomsIn(simulated, 'search')) {
      for (const { check } of failure)
        assert.ok(
          check?.every((name) => name in invariants),
          id,
        );
      assert.ok(
        logs?.every((pattern) => !new RegExp(pattern).test('')),
        id,
      );
    }
  }
});

test('a log that is too long for a sign leaves the violation unexplained', () => {
  const pattern = '^(?:(?!over)[^])*dropped';
  const log = 'x'.repeat(40e6);
  assert.throws(() => new RegExp(pattern).test(log), RangeError);
  assert.equal(isExplained({ logs: [pattern] }, [server('a', log)]), false);
});
