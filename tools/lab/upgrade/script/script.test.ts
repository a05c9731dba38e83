import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { satisfies } from 'semver';
import { temporaryFolder } from '../../machine/folders.ts';
import { readProfile } from '../../settings/profile.ts';
import { SetupError } from '../../../base/errors.ts';
import { referenceTarget } from '../../targets/reference.ts';
import type { Target } from '../../targets/target.ts';
import { type ClusterSite, prepareClusterSite, type SiteShape } from '../scenarios/cluster-site.ts';
import { planNames, readPlan } from '../plan-file.ts';
import { postconditionForPhrase, lastStepForPhrase } from '../scenarios/plan-phrases.ts';
import { warningsOf } from '../rules/order-rule.ts';
import { type ScriptStep, expandPlanToScript } from './script.ts';
import type { Site } from '../site.ts';

/** A target that claims to be this version, which is all that a plan checks. */
function targetOf(version: string): Target {
  const isOld = version.startsWith('4.');
  return { ...referenceTarget(isOld ? 'old' : 'new'), name: `some:${version}`, version, rocketmq: version };
}

/** A site in the plan's starting state, with nothing running. */
async function prepared(name: string, shape: SiteShape, folder: string): Promise<ClusterSite> {
  const plan = readPlan(name);
  const from = ['4.9.7', '5.1.0', '5.1.4', '5.3.2', '5.3.3'].find((version) => satisfies(version, plan.from))!;
  const options = {
    profile: readProfile('tuned'),
    seed: 1,
    evidenceFolder: path.join(folder, name),
  };
  return await prepareClusterSite({ plan, shape, from: targetOf(from), to: targetOf('5.3.3'), cluster: options });
}

const mastersIn = (site: Site) =>
  new Map(site.groups(false).map((group) => [group, site.replicas(group)[0]!] as const));
const namesOf = ({ members }: ScriptStep) => members.map(({ name }) => name).join(' ');

/** Three plans demonstrate a loss. */
const warned: Readonly<Record<string, readonly string[]>> = {
  'master-slave-slave-first': ['slave-first'],
  'controller-mode-from-5.1.0-roles-changed': ['slave-first'],
  'dledger-in-place': ['no-successor', 'dledger-store'],
};

test('every plan expands on a matching site and leaves no placeholder in its instructions', async () => {
  await using folder = await temporaryFolder();
  for (const name of planNames()) {
    await using clusterSite = await prepared(
      name,
      { namesrvs: 3, controllers: 3, groups: 2, replicas: 3 },
      folder.path,
    );
    const { site } = clusterSite;
    const script = expandPlanToScript(readPlan(name), site, mastersIn(site));
    const sentences = script.flatMap(({ hand, rollback }) => [...hand, ...(rollback?.hand ?? [])]);
    assert.ok(script.length > 0, name);
    assert.deepEqual(
      warningsOf(script).map(({ rule }) => rule),
      warned[name] ?? [],
      name,
    );
    assert.deepEqual(
      sentences.filter((sentence) => /\{[\w.]+\}/.test(JSON.stringify(sentence))),
      [],
      name,
    );
  }
});

test('groups are upgraded one at a time, slaves before their master', async () => {
  await using folder = await temporaryFolder();
  const shape = { namesrvs: 1, controllers: 1, groups: 2, replicas: 3 };
  await using clusterSite = await prepared('master-slave-aligned', shape, folder.path);
  const { site } = clusterSite;
  const script = expandPlanToScript(readPlan('master-slave-aligned'), site, mastersIn(site));
  assert.deepEqual(script.filter(({ action }) => action.verb === 'stop').map(namesOf), [
    'broker-a-1 broker-a-2',
    'broker-a-0',
    'broker-b-1 broker-b-2',
    'broker-b-0',
  ]);
  assert.deepEqual(
    script.map(({ number }) => number),
    script.map((_, i) => i + 1),
  );
  const [address] = site.controllers.map(({ controllerAddress }) => controllerAddress);
  assert.ok(script.some(({ hand }) => JSON.stringify(hand).includes(`"controllerAddr","from":null,"to":"${address}"`)));
});

test("in controller mode, the leading controller and each group's master are upgraded last", async () => {
  await using folder = await temporaryFolder();
  const shape = { namesrvs: 1, controllers: 3, groups: 1, replicas: 2 };
  await using clusterSite = await prepared('elected-roles', shape, folder.path);
  const { site } = clusterSite;
  const [leader, other] = site.controllers;
  const { controllerStorePath: _, ...withoutPath } = other!.prepared.config;
  other!.prepared.reconfigure({ config: withoutPath });
  const script = expandPlanToScript(readPlan('elected-roles'), site, Object.assign(mastersIn(site), { leader }));
  assert.deepEqual(script.filter(({ action }) => action.verb === 'stop').map(namesOf), [
    'namesrv-0',
    'controller-1',
    'controller-2',
    'controller-0',
    'broker-a-1',
    'broker-a-0',
  ]);
  // In an upgrade from 5.1.4, only a controller without controllerStorePath would lose track of its data.
  const kept = script.filter(({ action }) => action.verb === 'set');
  assert.deepEqual(kept.map(namesOf), ['controller-1']);
  assert.match(JSON.stringify(kept[0]!.hand), /"key":"controllerStorePath"/);
});

test('a plan that does not fit the site is rejected with the reason', async () => {
  await using folder = await temporaryFolder();
  const shape = { namesrvs: 1, controllers: 1, groups: 1, replicas: 2 };
  await using clusterSite = await prepared('master-slave-aligned', shape, folder.path);
  const { site } = clusterSite;
  const refusals: Record<string, RegExp> = {
    'nameservers-one-by-one': /it needs 2 NameServers, but the cluster has 1/,
    'rolling-restart': /it upgrades from >=5\.1\.1, but some:4\.9\.7 is 4\.9\.7/,
    'dledger-emptied': /it needs 3 replicas/,
    'master-slave-beside-old-nameservers': /it is for clusters without controllers, but the cluster has 1/,
  };
  for (const [name, message] of Object.entries(refusals)) {
    const write = () => expandPlanToScript(readPlan(name), site, mastersIn(site));
    assert.throws(write, (thrown) => thrown instanceof SetupError && message.test(thrown.message), name);
  }
});

test('a scenario can say about a plan only what the plan does', async () => {
  await using folder = await temporaryFolder();
  const name = 'master-slave-slave-first';
  await using clusterSite = await prepared(name, { namesrvs: 1, controllers: 1, groups: 1, replicas: 2 }, folder.path);
  const masters = mastersIn(clusterSite.site);
  const script = expandPlanToScript(readPlan(name), clusterSite.site, masters);
  const starts = script.slice(lastStepForPhrase('enables controller mode', script.slice(4), masters).number);
  const first = lastStepForPhrase('starts the slaves', starts, masters);
  assert.equal(first, script.at(-2));
  assert.equal(postconditionForPhrase('an upgraded slave is elected', first, masters), 'elected');
  assert.throws(
    () => lastStepForPhrase('starts the old master', starts, masters),
    /Write "the operator starts the slaves"/,
  );
  assert.throws(() => lastStepForPhrase('stops all replicas', script, masters), /step 1 \(stop\)/);
  assert.throws(() => lastStepForPhrase('starts the slaves', [], masters), /no step left/);
  assert.throws(() => postconditionForPhrase('the upgraded master is elected', first, masters), /does not check this/);
  assert.throws(
    () => postconditionForPhrase('the upgraded slaves join the SyncStateSet', first, masters),
    /does not check this/,
  );
});
