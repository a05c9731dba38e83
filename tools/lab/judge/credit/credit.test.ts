import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ViolatedInvariant } from '../../../base/failure.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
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
