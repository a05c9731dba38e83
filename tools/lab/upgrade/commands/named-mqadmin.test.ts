import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import { readProfile } from '../../settings/profile.ts';
import { referenceTarget } from '../../targets/reference.ts';
import { prepareClusterSite } from '../scenarios/cluster-site.ts';
import { command } from '../instructions/instruction.ts';
import { parsePlan, readPlan } from '../plan-file.ts';
import { expandPlanToScript } from '../script/script.ts';
import { operationsOf } from '../site.ts';

const account = 'mqadmin: updateAclConfig -c {cluster} -a orders-app -s 12345678';
const upgrade = '{ for: each master, steps: [stop, upgrade, start] }';

/** Expands steps for an upgrade from 4.9.7. @param hasFolders whether the files name the folder of each release */
async function expand(steps: readonly string[], to = '5.5.1', hasFolders = true): Promise<void> {
  await using folder = await temporaryFolder();
  await using prepared = await prepareClusterSite({
    plan: readPlan('master-slave-aligned'),
    shape: { namesrvs: 1, controllers: 3, groups: 1, replicas: 1 },
    from: referenceTarget('old'),
    to: { ...referenceTarget('new'), rocketmq: to },
    cluster: { profile: readProfile('tuned'), seed: 1, evidenceFolder: folder.path },
  });
  const { site } = prepared;
  const broker = site.brokers[0]!;
  const mqadmin = (args: readonly string[], isUpgraded: boolean) =>
    command('mq-1', ['sh', `/opt/${isUpgraded ? 'new' : 'old'}/bin/mqadmin`, ...args]);
  if (hasFolders) Object.assign(broker, { operations: { ...operationsOf(broker), mqadmin } });
  const plan = parsePlan(
    'x',
    `start: { namesrv: to, controller: to, broker: from, roles: fixed, controllers: apart }\nsteps:\n${steps.map((step) => `  - ${step}\n`).join('')}`,
  );
  expandPlanToScript(plan, site, new Map([['broker-a', broker]]));
}

test('a command is refused if the mqadmin that the runbook names lacks it', async () => {
  const lacks = /x\.yaml:3 mqadmin updateAclConfig: the runbook uses the mqadmin of 5\.5\.1, which has no such command/;
  await assert.rejects(expand([account, upgrade]), lacks);
  await assert.rejects(expand([account], '5.5.1', false), lacks);
  await assert.rejects(expand([`{ pause: 1s, rollback: { ${account.replace('{cluster}', 'c')} } }`, upgrade]), lacks);
  await assert.rejects(expand(['mqadmin: haStatus -b {address}']), /of 4\.9\.7, which has no such command/);
  await assert.rejects(expand(['mqadmin: listUser -b {address}', upgrade], '5.2.0'), /of 5\.2\.0, which has no/);
  await expand([account]);
  await expand([account, upgrade], '5.3.2');
});

test('options are refused if the mqadmin that the runbook names refuses them', async () => {
  const everyBroker = 'mqadmin: updateBrokerConfig -c {cluster} -a true -k flushIntervalCommitLog -v 400';
  await assert.rejects(expand([everyBroker]), /of 4\.9\.7, which does not accept .*Unrecognized option: -a/);
  await expand([everyBroker, upgrade]);
  const withoutTopic = 'mqadmin: queryMsgById -i 00';
  await expand([withoutTopic]);
  await assert.rejects(expand([withoutTopic, upgrade]), /of 5\.5\.1, which .*Missing required option: t/);
  const both = 'mqadmin: getBrokerConfig -b {address} -c {cluster}';
  await assert.rejects(expand([both, upgrade]), /of 5\.5\.1, which needs either -b or -c/);
  await expand([both, upgrade], '5.3.3');
});

test("a list of controllers is refused where Apache's mqadmin takes one address", async () => {
  for (const step of [
    'mqadmin: getControllerMetaData -a {controllers}',
    'mqadmin: electMaster -a {controllers} -c {cluster} -bn {group} -b 2',
    'mqadmin: cleanBrokerMetadata -a {controllers} -c {cluster} -bn {group}',
  ]) {
    await assert.rejects(
      expand([step, upgrade]),
      /x\.yaml:3 .*-a takes one controller, not a list\. Use \{controller\}/,
    );
    await expand([step.replace('{controllers}', '{controller}'), upgrade]);
  }
  await expand(['mqadmin: getSyncStateSet -a {controllers} -b {group}', upgrade]);
});

test('a query that the new mqadmin cannot send to a 4.x broker is refused until the brokers are upgraded', async () => {
  for (const step of ['mqadmin: consumerProgress -g Billing', 'mqadmin: topicStatus -t Orders']) {
    await assert.rejects(expand([step, upgrade]), /of 5\.5\.1, which cannot ask a 4\.x broker.*broker-a-0 runs 4\.x/);
    await expand([upgrade, step]);
    await expand([step]);
  }
});
