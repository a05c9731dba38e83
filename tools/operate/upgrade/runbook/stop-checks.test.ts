import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { parse, stringify } from 'yaml';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readPlan } from '../../../lab/upgrade/plan-file.ts';
import { generalRunbookNotes } from '../rehearsal/notes.ts';
import { casesFolder, commandsAmong, runbookFor } from '../testing/cases.fixture.ts';
import { sampleServers } from '../testing/samples.fixture.ts';
import { instructionText } from './instruction-text.ts';
import type { Runbook } from './runbook.ts';

const stepOf = ({ steps }: Runbook, title: string) => steps.find((step) => step.title === title)!;

test('before a DLedger follower stops, the operator checks that it is not the leader', async () => {
  const { runbook } = await runbookFor({ paths: ['compose-release-variable'], plan: 'dledger-one-by-one' });
  const check = stepOf(runbook, 'Stop broker1').before.at(-1)!;
  assert.match(check.expected, /^broker1 is not the leader, .* swap it with broker0/);
  assert.match(commandsAmong(check.commands).join(), /mqadmin clusterList/);
  assert.doesNotMatch(JSON.stringify(stepOf(runbook, 'Stop broker0').before), /swap/);
});

test('a rolling upgrade assumes no particular master, before its steps or after them', async () => {
  const { runbook } = await runbookFor({ paths: ['elected-pods'], plan: 'elected-roles', from: '5.1.4', to: '5.5.1' });
  assert.deepEqual(
    runbook.verification.at(-1)!.hand.map((one) => /shows (\S+?)\.\S+ as MasterAddr/.exec(instructionText(one))?.[1]),
    ['broker-a-0', 'broker-a-1'],
  );
  const servers = sampleServers(['elected-pods'], { base: casesFolder });
  const advice = (plan: string) =>
    generalRunbookNotes(readPlan(plan), { servers })
      .join()
      .match(/swap|electMaster/g);
  assert.deepEqual(
    [advice('elected-roles'), advice('controller-mode-from-5.1.0-aligned')],
    [['swap'], ['electMaster']],
  );
});

const site = { paths: ['two-hosts-with-accounts', 'new-controllers'], to: '5.3.1' };

test('after the master has stopped, the operator checks its shutdown and the offsets of the slaves', async () => {
  const { runbook } = await runbookFor({ ...site, plan: 'cluster-to-controller-mode' });
  const stop = runbook.steps.indexOf(stepOf(runbook, 'Stop broker-a'));
  const [check] = runbook.steps[stop + 1]!.after;
  assert.match(check!.expected, /^broker-a has shut down cleanly .* at least the last one that broker-a showed/);
});

test('in a plan that stops the master last, its offset is compared just before that', async () => {
  await using folder = await temporaryFolder();
  const written = parse(
    readFileSync(new URL('../../../../matrix/plans/master-slave-aligned.yaml', import.meta.url), 'utf8'),
  );
  const { steps } = written.stages[0];
  const [master, aligned, slaves] = steps.splice(2, 3);
  steps.splice(2, 0, aligned, slaves, master);
  const plan = path.join(folder.path, 'master-last.yaml');
  writeFileSync(plan, stringify(written));
  const { runbook } = await runbookFor({ ...site, plan });
  const check = stepOf(runbook, 'Stop broker-a').before.at(-1);
  assert.match(check!.expected, /^commitLogMaxOffset of broker-a is still the value/);
  assert.match(commandsAmong(check!.commands).join(), /^[^,]* brokerStatus -b 127\.0\.77\.1:29911$/);
});

test('a broker with a proxy is not expected to log the end of its shutdown', async () => {
  const { runbook } = await runbookFor({ paths: ['compose-enable-proxy'], from: '5.1.4' });
  assert.match(stepOf(runbook, 'Stop broker-s').after[0]!.expected, /clean shutdown removes the file abort/);
});
