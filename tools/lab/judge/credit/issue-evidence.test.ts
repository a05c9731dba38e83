import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Settings } from '../../../base/input/settings-file.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { hasIssueSettings } from './issue-evidence.ts';

test('the condition "changed" holds only for a value other than the default', () => {
  const issue = knownIssues().find(({ id }) => id === 'pop-lag-metric-is-negative')!;
  const appliesWith = (brokerSettings: Settings) =>
    hasIssueSettings(issue, {}, [{ name: 'broker-a-0', settings: [brokerSettings], logs: () => [] }]);
  assert.equal(appliesWith({ metricsExporterType: 'PROM' }), true);
  assert.equal(appliesWith({ metricsExporterType: 'DISABLE' }), false);
  assert.equal(appliesWith({}), false);
});
