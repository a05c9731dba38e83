import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose } from '../diagnose.ts';
import { broker } from '../testing/cluster.fixture.ts';

test('the doctor still reports an issue whose workaround is in the files, if that only reduces the harm', () => {
  const keys = { allAckInSyncStateSet: true, minInSyncReplicas: 2 };
  const cluster = new Deployment([0, 1, 2].map((i) => broker(i, keys, { version: '5.5.1' })));
  const found = diagnose(cluster).find(({ caseName }) => caseName === 'lone-master-acknowledges');
  assert.equal(found?.severity, 'warning');
  assert.match(found.about.remedy, /^No setting is known to prevent the loss/);
});
