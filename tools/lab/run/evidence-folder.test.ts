import assert from 'node:assert/strict';
import { test } from 'node:test';
import { scenarioEvidenceFolder } from './evidence-folder.ts';

test('features with the same name in different folders get different evidence folders', () => {
  const uris = ['orders/failover.feature', 'billing/failover.feature'];
  const [first, second] = uris.map((uri) => scenarioEvidenceFolder({ uri, line: 3, name: 'the master is killed' }));
  assert.match(first!, /^scenarios\/failover-3-the-master-is-killed-/);
  assert.notEqual(first, second);
});
