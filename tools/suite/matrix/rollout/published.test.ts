// Holds the rules of `rehearse` against what real releases did.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { satisfies } from 'semver';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import { referenceTarget } from '../../../lab/targets/reference.ts';
import { demonstratesHarm, planNames, readPlan } from '../../../lab/upgrade/plan-file.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan.ts';
import { planOfChanges } from '../../../lab/upgrade/rollout/change-plan.ts';
import {
  isHarmful,
  modesByGroup,
  type ServerState,
  serversIn,
  stateId,
  statesOf,
} from '../../../lab/upgrade/rollout/states.ts';
import { walkNamed, walks } from '../../../lab/upgrade/rollout/walks.ts';
import { warningsOf, warningText } from '../../../lab/upgrade/rules/order-rule.ts';
import { prepareClusterSite, type SiteShape } from '../../../lab/upgrade/scenarios/cluster-site.ts';
import { expandPlanToScript, expectedMasters } from '../../../lab/upgrade/script/script.ts';
import { publishedRollouts } from './published.ts';

const targetOf = (version: string) => ({
  ...referenceTarget(version.startsWith('4.') ? 'old' : 'new'),
  name: `some:${version}`,
  rocketmq: version,
});

async function expand(plan: UpgradePlan, shape: SiteShape, from: string, to: string, broker = {}) {
  await using folder = await temporaryFolder();
  const cluster = { profile: readProfile('tuned'), seed: 1, evidenceFolder: folder.path, config: { broker } };
  await using prepared = await prepareClusterSite({ plan, shape, from: targetOf(from), to: targetOf(to), cluster });
  const { site } = prepared;
  return { site, script: expandPlanToScript(plan, site, expectedMasters(site)) };
}

const published = Object.entries(publishedRollouts()).flatMap(([pair, results]) =>
  Object.entries(results).flatMap(([name, { states }]) => {
    const walk = walkNamed(name);
    const [from, to] = pair.split(' → ') as [string, string];
    const reached = statesOf(walk).filter((state) => stateId(state) in states);
    return reached.map((state) => ({ from, to, walk, state, observed: states[stateId(state)]!.observed }));
  }),
);

test('every state that a rollout from 4.9.7 or 5.3.3 passes through has a published result', () => {
  const countFrom = (release) => published.filter(({ from }) => from === release).length;
  assert.equal(countFrom('4.9.7'), walks.filter(({ roles }) => roles !== 'elected').flatMap(statesOf).length);
  assert.equal(countFrom('5.3.3'), walks.flatMap(statesOf).length);
});

test('a plan is warned of a state, with the command that shows it, exactly if that state was harmful', async () => {
  for (const { from, to, walk, state, observed } of published.filter(({ state }) => state.length > 0)) {
    const { script } = await expand(planOfChanges(walk, [], state), walk.shape, from, to, walk.brokerSettings);
    const warnings = warningsOf(script).map(warningText);
    const isNamed = warnings.some((text) => text.includes('matrix -- --old 4.9.7 --new 5.5.1'));
    assert.equal(isNamed, isHarmful(observed), `${from}, ${walk.name}, ${stateId(state)}: ${warnings.join(' ')}`);
  }
});

/** What the matrix tells apart in a group: its modes, and whether those that need a controller have one. */
function mixturesIn(servers: readonly Pick<ServerState, 'group' | 'mode' | 'hasController'>[]) {
  const lacksController = !servers.some(({ hasController }) => hasController);
  return Array.from(modesByGroup(servers as ServerState[]), ([group, modes]) => {
    const suffix = modes.includes('elected') && lacksController ? ' without a controller' : '';
    return { group, mixture: [...new Set(modes)].sort().join(' and ') + suffix };
  });
}

test('no built-in plan starts a broker into a state that was harmful', async () => {
  const harmful = new Set(
    published
      .filter(({ observed }) => isHarmful(observed))
      .flatMap(({ walk, state }) => mixturesIn(serversIn(walk, state)).map(({ mixture }) => mixture)),
  );
  assert.deepEqual(harmful, new Set(['elected and fixed', 'elected without a controller']));
  for (const plan of planNames()
    .map(readPlan)
    .filter((plan) => !demonstratesHarm(plan))) {
    const from = ['4.9.7', '5.1.0', '5.1.4', '5.3.2', '5.3.3'].find((version) => satisfies(version, plan.from))!;
    const { site, script } = await expand(plan, { namesrvs: 3, controllers: 3, groups: 2, replicas: 3 }, from, '5.5.1');
    for (const { number, states, members } of script.filter(({ effects }) => effects.process === 'starts')) {
      const running = site.members.flatMap((member) => {
        const settings = states.after(member).process?.settings;
        const hasController = member.role === 'controller' || settings?.enableControllerInNamesrv === true;
        return settings === undefined ? [] : { group: member.group, mode: roleModeOf(settings), hasController };
      });
      for (const { group, mixture } of mixturesIn(running))
        assert.ok(
          !(members.some((member) => member.group === group) && harmful.has(mixture)),
          `${plan.name}, step ${number}: ${mixture}`,
        );
    }
  }
});
