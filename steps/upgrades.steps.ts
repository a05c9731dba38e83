import { Given, Then, When } from '@cucumber/cucumber';
import { upgradeServers } from '../tools/lab/actions/upgrades.ts';
import { withLabDefect } from '../tools/lab/targets/lab-defects.ts';
import { parseTargets } from '../tools/lab/targets/targets.ts';
import type { SiteShape } from '../tools/lab/upgrade/scenarios/cluster-site.ts';
import {
  type UpgradeActionPhrase,
  type UpgradeOutcomePhrase,
  upgradeOutcomePhrases,
} from '../tools/lab/upgrade/scenarios/plan-phrases.ts';
import { assertReportsBacklog } from '../tools/lab/upgrade/reported-backlog.ts';
import { assertOutcome, performAction, upgradeOtherGroups } from '../tools/lab/upgrade/scenarios/spelled-plan.ts';
import { assertOldLogIsIgnored } from '../tools/lab/upgrade/stores/unread-log.ts';
import { awaitUnusedMetadata, rememberUnusedMetadata } from '../tools/lab/upgrade/stores/unused-metadata.ts';
import { after, beforeCluster } from './support/after.ts';
import { runSettings } from './support/settings.ts';
import { allOf, declares, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const action = 'the operator …';
const planRun = 'the plan is run';
const olderServers = 'servers that initially run "…"';
const afterCluster = declares({ place: 'in an upgrade' });
const afterAction = allOf(afterCluster, after(action));
const afterPlan = allOf(afterCluster, after(planRun));
const runsPlan = declares({ gives: [planRun] }, afterCluster);

Given(
  'a cluster of {site}{release}, with traffic, before the upgrade plan {string}{harm}',
  traits((_shape: SiteShape, _from: string | null, plan: string) => ({ plan })),
  async function (this: SwitchlabWorld, shape: SiteShape, from: string | null, plan: string, harm: boolean) {
    const origin = from === null ? undefined : withLabDefect(parseTargets(from).new, runSettings.labDefect);
    await this.startUpgrade(plan, shape, harm, origin);
  },
);

When('the plan is run', runsPlan, async function (this: SwitchlabWorld) {
  await this.upgrade.run();
});

When('the plan is run up to step {int}', runsPlan, async function (this: SwitchlabWorld, upTo: number) {
  await this.upgrade.run(upTo);
});

When('the plan is run, with messages that only the old master has', runsPlan, async function (this: SwitchlabWorld) {
  await this.upgrade.run();
});

When(
  'the operator {upgradeAction}',
  declares({ gives: [action] }, runsPlan),
  async function (this: SwitchlabWorld, action: UpgradeActionPhrase) {
    await performAction(this.upgrade, action, this.laterSentences);
  },
);

for (const outcome of Object.keys(upgradeOutcomePhrases) as UpgradeOutcomePhrase[])
  Then(outcome, afterAction, function (this: SwitchlabWorld) {
    assertOutcome(this.upgrade, outcome);
  });

When('the other groups are upgraded in the same way', afterAction, async function (this: SwitchlabWorld) {
  await upgradeOtherGroups(this.upgrade);
});

When('the plan is rolled back', afterPlan, async function (this: SwitchlabWorld) {
  await this.upgrade.rollBack();
});

Then('every step of the plan succeeds', afterPlan, function (this: SwitchlabWorld) {
  this.upgrade.assertEveryStepHeld();
});

Then('the rehearsal stops before the step that would lose data', afterPlan, function (this: SwitchlabWorld) {
  this.upgrade.assertStoppedBeforeHarm();
});

Then('every group can fail over', afterPlan, async function (this: SwitchlabWorld) {
  await this.upgrade.assertFailoverWorks();
});

Then(
  'the cluster is as it was before',
  allOf(after('the plan is rolled back'), afterCluster),
  async function (this: SwitchlabWorld) {
    await this.upgrade.assertRolledBack();
  },
);

Then('every group accepts writes again within {int} ms', afterPlan, function (this: SwitchlabWorld, limitMs: number) {
  this.upgrade.assertDowntimeAtMost(limitMs);
});

Then('every acknowledged message is stored and was delivered', afterPlan, async function (this: SwitchlabWorld) {
  await this.upgrade.assertNoLoss();
});

Then('exactly the messages that the slave lacked are lost', afterPlan, async function (this: SwitchlabWorld) {
  await this.upgrade.assertOnlyAtRiskLost();
});

Given(
  'servers that initially run {string}',
  declares({ gives: [olderServers] }, beforeCluster),
  async function (this: SwitchlabWorld, target: string) {
    await this.beginOn(target);
  },
);

When('{who} is upgraded', after(olderServers), async function (this: SwitchlabWorld, who: string) {
  await upgradeServers(this.trial, who);
});

Then(
  'the old master, once started, exits or has an empty commit log',
  afterAction,
  async function (this: SwitchlabWorld) {
    await assertOldLogIsIgnored(this.upgrade, 'master', { deadlineMs: this.profile.deadlines.online });
  },
);

Then(
  'a former follower, once started, exits or has an empty commit log',
  afterAction,
  async function (this: SwitchlabWorld) {
    await assertOldLogIsIgnored(this.upgrade, 'follower', { deadlineMs: this.profile.deadlines.online });
  },
);

Then(
  'the master reports how many messages its consumers have left',
  afterCluster,
  async function (this: SwitchlabWorld) {
    await assertReportsBacklog(this.upgrade.site, this.upgrade.load);
  },
);

const unusedMetadata = 'a topic and a consumer group that no client uses';

Given(unusedMetadata, afterCluster, async function (this: SwitchlabWorld) {
  for (const trial of this.upgrade.originalGroups) await rememberUnusedMetadata(trial);
});

Then(
  'every replica still has that topic and that consumer group',
  allOf(after(unusedMetadata), afterCluster),
  async function (this: SwitchlabWorld) {
    for (const trial of this.upgrade.originalGroups) await awaitUnusedMetadata(trial);
  },
);
