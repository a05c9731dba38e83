import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ViolatedInvariant } from '../../../base/failure.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { slaveEnds } from '../../assertions/checks/index.ts';
import { attributeFailuresToIssues } from './credit.ts';

function isExplained(violations: readonly ViolatedInvariant[]): boolean {
  const details = { kind: 'violation', message: '', violations } as const;
  const scenario = { id: 'half-written-message', failed: [{ text: 'no acknowledged message is lost', details }] };
  const broker = {
    name: 'broker-a-1',
    settings: [{ enableControllerMode: true }],
    logs: () => ['last shutdown abnormally'],
  };
  return attributeFailuresToIssues(scenario, knownIssues(), [broker])[0]!.isComplete;
}

test('a violation that an issue causes only beside another is not explained alone', () => {
  assert.equal(isExplained([{ check: 'filter' }, { check: 'contents', id: 'keys-missing' }]), true);
  assert.equal(isExplained([{ check: 'filter' }]), false);
});

test('a replica that began at the last file is known to lack whole queues, but not all, or the last messages of one', () => {
  const isKnown = (...ends: number[]) => {
    const rows = ends.map((end, queueId) => ({ slave: 'b', queueId, end, wanted: 524 }));
    const violations = [{ check: 'slave-ends', fields: slaveEnds.fields!(slaveEnds.violations(rows) as typeof rows) }];
    const failed = [{ text: '', details: { kind: 'violation', message: '', violations } as const }];
    const broker = { name: 'b', settings: [{ enableControllerMode: true }], logs: () => [] };
    const scenario = { id: 'sync-from-last-file-after-events', failed };
    return attributeFailuresToIssues(scenario, knownIssues(), [broker])[0]?.isComplete === true;
  };
  assert.equal(isKnown(0, 524), true);
  assert.equal(isKnown(0, 0), false);
  assert.equal(isKnown(523, 524), false);
});
