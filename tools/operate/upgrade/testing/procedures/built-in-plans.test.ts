// The built-in plans follow the advice that Switchlab gives to others.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { planNames, readPlan, demonstratesHarm } from '../../../../lab/upgrade/plan-file.ts';
import { warningsOf } from '../../../../lab/upgrade/rules/order-rule.ts';
import { siteFor } from '../../follow/simulation/sites.fixture.ts';
import { review, reviewSteps } from './procedures.fixture.ts';
import { onlyInFullRun } from '../../../../../reference-impl/base/full-run.fixture.ts';

test('the recommended plan goes group by group, and uses the units of each host', async () => {
  const { steps, notes, written } = await review('two groups');
  const order = (group: string) => [
    `forbid writes ${group}`,
    `stop ${group}-s`,
    `stop ${group}`,
    `allow writes ${group}`,
  ];
  assert.deepEqual(
    steps.filter((step) => /^(stop|\w+ writes) broker/.test(step)),
    [...order('broker-a'), ...order('broker-b')],
  );
  assert.doesNotMatch(notes, /stop a slave while|not among these files|matched with namesrvAddr/);
  assert.doesNotMatch(String(written.get('window.md')), /mqshutdown/);
});

test('no built-in plan gets a warning, other than those that show a mistake', onlyInFullRun, async () => {
  const warned = [];
  for (const plan of planNames()
    .map(readPlan)
    .filter((builtIn) => !demonstratesHarm(builtIn)))
    for (const size of [
      { groups: 1, replicas: 2 },
      { groups: 2, replicas: 3 },
    ])
      warned.push(...warningsOf((await siteFor(plan, size)).script).map(({ rule }) => `${plan.name}: ${rule}`));
  assert.deepEqual(warned, []);
});

test('a step that avoids a known issue is left out for a release without it, and a wrong id is refused', async () => {
  const restart = (avoids: string) =>
    reviewSteps('embedded, same release', [`restart: slaves, avoids: ${avoids}`, 'wait: online']);
  assert.equal((await restart('late-slave-never-joins-after-upgrade')).steps.length, 3);
  assert.equal((await restart('accounts-outlive-their-file')).steps.length, 1);
  await assert.rejects(restart('late-slave'), /plan\.yaml:1 "late-slave" is not a known issue/);
});
