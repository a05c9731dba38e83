import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { RunReport } from '../../suite/report/types.ts';
import { conformanceIn, featureOf } from './own-features.fixture.ts';

/** The producers lose nothing. Two direct messages are lost, as the settings allow. */
const directLoss = `
  Given brokers that wait for every in-sync replica
  And controllers with enableElectUncleanMaster=true
  And a group under one controller, with traffic
  When the master is sent 1 direct message
  And producers stop
  And every replica has the same epochs and the same log
  And a slave is killed
  And only the master is in the SyncStateSet
  And the master is sent 2 direct messages
  And the master is killed
  And the slave comes back
  And producers start again
  Then another replica becomes master and accepts writes`;

test('the steps that forbid a loss also cover direct messages', async () => {
  await using folder = await temporaryFolder();
  const feature = featureOf({
    strict: `${directLoss}\nAnd no acknowledged message is lost`,
    lenient: `${directLoss}\nAnd no message is lost that the settings protect`,
  });
  const options = ['--json', '--no-endings', '--no-confirm'];
  const { stdout, stderr } = await conformanceIn(folder.path, { 'own.feature': feature }, 'own.feature', ...options);
  assert.notEqual(stdout, '', stderr);
  const [strict, lenient] = (JSON.parse(stdout) as RunReport).scenarios;
  const failed = strict!.steps.find(({ status }) => status === 'FAILED');
  assert.deepEqual([failed?.text, strict!.messages?.lost], ['no acknowledged message is lost', 2], stderr);
  assert.deepEqual([lenient!.verdict, lenient!.messages?.allowed], ['pass', 2], stderr);
});
