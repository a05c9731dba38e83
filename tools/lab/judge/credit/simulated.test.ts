import assert from 'node:assert/strict';
import { test } from 'node:test';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { simulatedIssues } from '../../../model/known-issues/simulated-issues.ts';
import { type CheckName, checkClasses } from '../checks.ts';
import type { Violation } from '../history/ledger.ts';
import { attributeSimulatedViolations, passedCheckLine } from './simulated.ts';
import type { SimulatedSign } from '../../../model/known-issues/signature.ts';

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

test('a sign explains a violation only if all its conditions hold, for every lost message', () => {
  const processes = [server('a', `dropped k-1\n${passedCheckLine}\nlater`), server('b', 'other')];
  const explains = (overrides: Partial<SimulatedSign>) => {
    const sign = { failure: [{ check: [loss.check] }], log: ['dropped'], loses: { atMost: 2 }, ...overrides };
    return attributeSimulatedViolations([loss], [{ id: 'one', signs: [sign] }], processes).unexplained.length === 0;
  };
  for (const overrides of [{}, { checksBack: 2 }, { settings: { flushDiskType: 'SYNC_FLUSH' } }])
    assert.ok(explains(overrides));
  const unmet: Partial<SimulatedSign>[] = [
    { failure: [{ check: ['replica-log'] }] },
    { log: ['dropped', 'other'] },
    { loses: { traits: ['in-log'] } },
    { ofDamaged: true },
    { checksBack: 1 },
    { settings: { flushDiskType: null } },
    { loses: { namedBy: 'dropped.*' } },
  ];
  assert.deepEqual(unmet.filter(explains), []);
});

test('each simulated issue is known or unconfirmed, names real checks, and needs a log line', () => {
  for (const { id, unconfirmed, signs } of simulatedIssues()) {
    assert.equal(
      knownIssues().some((issue) => issue.id === id),
      unconfirmed === undefined,
      id,
    );
    for (const { failure, log } of signs) {
      for (const { check } of failure)
        assert.ok(
          check?.every((name) => checkClasses[name as CheckName]),
          id,
        );
      assert.ok(
        log.every((pattern) => !new RegExp(pattern).test('')),
        id,
      );
    }
  }
});

test('a log that is too long for a sign leaves the violation unexplained', () => {
  const pattern = '^(?:(?!over)[^])*dropped';
  const log = 'x'.repeat(40e6);
  assert.throws(() => new RegExp(pattern).test(log), RangeError);
  const sign = { failure: [{ check: [loss.check] }], log: [pattern], loses: { atMost: 2 } };
  assert.deepEqual(
    attributeSimulatedViolations([loss], [{ id: 'one', signs: [sign] }], [server('a', log)]).unexplained,
    [loss],
  );
});
