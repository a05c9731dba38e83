import assert from 'node:assert/strict';
import { test } from 'node:test';
import { folderWith, readDeploymentIn } from '../../../model/deployment/folder.fixture.ts';
import { diagnose } from '../diagnose.ts';

test('colour codes around a part of a key are reported, and are left out of the advice', async () => {
  const text = 'brokerName=broker-a\n'.replaceAll('broker', '\u001b[01;31m\u001b[K$&\u001b[m\u001b[K');
  await using folder = await folderWith({ 'broker.conf': text });
  const [first] = diagnose(...readDeploymentIn(folder.base, { paths: ['.'] }).clusters);
  assert.match(first!.text, /^a colour code .* before brokerName: the line has no effect/);
  assert.match(first!.about.remedy, /brokerName = broker-a /);
});
