import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose } from '../diagnose.ts';
import { broker } from './cluster.fixture.ts';

for (const [count, keys, severity] of [
  [1, { minInSyncReplicas: 2 }, 'warning'],
  [2, { minInSyncReplicas: 3, totalReplicas: 4 }, 'warning'],
  [2, { minInSyncReplicas: 3 }, 'error'],
] as const)
  test(`too few replicas in ${count} files with ${JSON.stringify(keys)}: ${severity}`, () => {
    const files = Array.from({ length: count }, (_, i) => broker(i, keys));
    const finding = diagnose(new Deployment(files)).find(({ caseName }) => caseName === 'min-above')!;
    assert.equal(finding.severity, severity);
    assert.equal(finding.text.includes('assuming that'), severity === 'warning');
  });
