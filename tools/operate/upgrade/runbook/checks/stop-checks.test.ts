import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readPlan } from '../../../../lab/upgrade/plan-file.ts';
import { generalRunbookNotes } from '../../rehearsal/notes/notes.ts';
import { casesFolder, runbookFor } from '../../testing/cases.fixture.ts';
import { sampleServers } from '../../testing/samples.fixture.ts';
import { instructionText } from '../instruction-text.ts';
import type { Runbook } from '../runbook.ts';

const stepOf = ({ steps }: Runbook, title: string) => steps.find((step) => step.title === title)!;

test('before a DLedger follower stops, the operator checks that it is not the leader', async () => {
  const { runbook } = await runbookFor({ paths: ['compose-release-variable'], plan: 'dledger-one-by-one' });
  const check = stepOf(runbook, 'Stop broker1').before.at(-1)!;
  assert.match(check.expected, /^broker1 is not the leader, .* swap it with broker0/);
  assert.match(JSON.stringify(check.commands), /mqadmin clusterList/);
  assert.doesNotMatch(JSON.stringify(stepOf(runbook, 'Stop broker0').before), /swap/);
});

test('a rolling upgrade assumes no particular master, before its steps or after them', async () => {
  const { runbook } = await runbookFor({ paths: ['elected-pods'], plan: 'elected-roles', from: '5.1.4', to: '5.5.1' });
  assert.deepEqual(
    runbook.verification
      .at(-1)!
      .hand.map((instruction) => /shows (\S+?)\.\S+ as MasterAddr/.exec(instructionText(instruction))?.[1]),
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

test("the master's offset is compared before it stops, since the next step needs equal logs", async () => {
  const paths = ['two-hosts-with-accounts', 'new-controllers'];
  const { runbook } = await runbookFor({ paths, plan: 'cluster-to-controller-mode', to: '5.3.1' });
  const [check] = stepOf(runbook, 'Stop broker-a').before;
  assert.match(check!.expected, /^The commitLogMaxOffset of broker-a is still the one/);
  assert.deepEqual(JSON.stringify(check!.commands).match(/(?<=brokerStatus -b )\S+/g), ['127.0.77.1:29911']);
});

test('a broker with a proxy is not expected to log the end of its shutdown', async () => {
  const { runbook } = await runbookFor({ paths: ['compose-enable-proxy'], from: '5.1.4' });
  assert.match(stepOf(runbook, 'Stop broker-s').after[0]!.expected, /clean shutdown removes the file abort/);
});
