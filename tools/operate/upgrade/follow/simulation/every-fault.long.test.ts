// A simulated operator obeys `follow` on a model of Apache's servers, for every plan. Each run injects one failure or
// operator mistake at one step. The upgrade must complete with every replica in sync, and no action of `follow` may
// lose a message or cause a harmful state that the plan avoids. Containers are not modelled, nor are mistakes that no
// poll can reveal in time.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { planNames, readPlan } from '../../../../lab/upgrade/plan-file.ts';
import { assertNoFailure, simulate } from './cases.fixture.ts';
import { siteFor } from './sites.fixture.ts';

for (const plan of planNames()) {
  test(`${plan}: obeying follow completes the upgrade after any fault at any step`, async (t) => {
    const outcome = simulate(await siteFor(plan, { groups: 1, replicas: 2 }));
    t.diagnostic(
      `${outcome.cases} cases; in ${outcome.destructive.length}, the mistake itself takes messages from the group`,
    );
    assertNoFailure(outcome);
    if (readPlan(plan).rank === 1) assert.deepEqual(outcome.destructive, []);
  });

  if (readPlan(plan).rank === 1)
    test(`${plan}: the same holds for mistakes and failovers in two groups of three replicas`, async (t) => {
      const isSelected = (name: string) =>
        /: (skipped|run \w|undone)|alone|fails$/.test(name) && !name.includes('without a terminal');
      const outcome = simulate(await siteFor(plan, { groups: 2, replicas: 3 }), isSelected);
      t.diagnostic(`${outcome.cases} cases`);
      assertNoFailure(outcome);
    });
}
