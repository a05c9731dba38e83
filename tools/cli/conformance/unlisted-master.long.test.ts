import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { conformanceIn, featureOf } from './own-features.fixture.ts';

test('the audit waits for the route of a running master while another fault lasts', async () => {
  await using folder = await temporaryFolder();
  const feature = featureOf({
    unlisted: `
      Given brokers with registerNameServerPeriod=20000
      And a group under one controller, with traffic
      When a slave is killed
      And producers stop
      And the NameServer restarts`,
  });
  const options = ['--json', '--no-endings', '--no-confirm'];
  const { exitCode, stdout, all } = await conformanceIn(
    folder.path,
    { 'own.feature': feature },
    'own.feature',
    ...options,
  );
  assert.equal(exitCode, 0, all);
  assert.doesNotMatch(stdout, /because no master is running/);
});
