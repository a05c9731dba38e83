import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { choosePlan } from '../plan/choose-plan.ts';
import { confLinesAfterPlan } from '../plan/new-files.ts';
import { stepsOnMember } from '../plan/steps-on.ts';
import { casesFolder, runbookFor } from './cases.fixture.ts';
import { sampleServers } from './samples.fixture.ts';

const paths = ['two-hosts-with-accounts', 'new-controllers'];

test('a 4.x cluster with accounts has a plan into controller mode on every release that has one without accounts', () => {
  const servers = sampleServers(paths, { base: casesFolder });
  const planTo = (to: string) =>
    choosePlan({}, { servers, from: parseOneTarget('4.9.7'), to: parseOneTarget(to) }).plan.name;
  assert.deepEqual(['5.3.2', '5.3.3', '5.5.1'].map(planTo), [
    'cluster-to-controller-mode',
    'accounts-to-controller-mode',
    'accounts-to-controller-mode',
  ]);
});

test('the staged plan switches each broker once, and ends in controller mode with users and synchronous replication', async () => {
  const { files, runbook } = await runbookFor({ paths, plan: 'accounts-to-controller-mode', to: '5.5.1' });
  const { script, members, serverOf } = files;
  for (const member of members.filter(({ role }) => role === 'broker')) {
    assert.equal(stepsOnMember(script, member).filter(({ action }) => action.verb === 'upgrade').length, 1);
    const lines = confLinesAfterPlan(script, member, serverOf(member)!.file).map(({ key, value }) => `${key}=${value}`);
    for (const key of ['enableControllerMode', 'authenticationEnabled', 'authorizationEnabled', 'allAckInSyncStateSet'])
      assert.ok(lines.includes(`${key}=true`), key);
  }
  const entry = script.find(({ action }) => action.verb === 'set' && 'enableControllerMode' in action.of)!;
  assert.deepEqual(entry.before, ['stopped', 'aligned']);
  assert.deepEqual([runbook.dangers, runbook.outages.map(({ isUnconfirmed }) => isUnconfirmed)], [[], [false, false]]);
});
