import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { type DryRun, dryRun } from '../testing/dry-run.fixture.ts';
import {
  embeddedControllers,
  filesAfterWindow,
  planCase,
  presentCluster,
  resultOf,
  rulesOf,
  stepsOf,
} from '../testing/windows.fixture.ts';

const releases = { from: '4.9.7', to: '5.5.1' };
const controllers = '10.20.1.11,10.20.1.12,10.20.1.13';
const hostsWith = (run: DryRun, verb: string) =>
  stepsOf(run).flatMap((step) => (step.verb === verb ? step.servers.map((name) => /mq\d-\w+/.exec(name)?.[0]) : []));

test('two windows move one group each, and a third has nothing to do', async () => {
  await using second = await temporaryFolder();
  await using third = await temporaryFolder();
  const canary = await dryRun([presentCluster], { ...releases, add: [embeddedControllers], group: ['broker-b'] });
  assert.deepEqual(hostsWith(canary, 'upgrade'), ['mq1-namesrv', 'mq3-namesrv', 'mq3-broker', 'mq4-broker']);
  assert.match(String(canary.written.get('new-conf/mq1/namesrv.conf')), /^enableControllerInNamesrv=true$/m);
  const { servers } = JSON.parse(String(canary.written.get('steps.json'))) as StepsFile;
  assert.equal(servers.filter(({ role }) => role === 'controller').length, 1);

  filesAfterWindow(second.path, [embeddedControllers, presentCluster], canary);
  const rest = await dryRun([second.path], releases);
  assert.deepEqual(hostsWith(rest, 'upgrade'), ['mq1-broker', 'mq2-broker']);
  assert.deepEqual(hostsWith(rest, 'stop'), ['mq2-broker', 'mq1-broker']);
  assert.deepEqual(rulesOf(rest), []);
  assert.match(String(rest.written.get('runbook.md')), /lone-master-acknowledges/);
  assert.deepEqual(rulesOf(await dryRun([second.path], { ...releases, plan: planCase('day2') })), []);
  assert.equal(resultOf(await dryRun([second.path], { ...releases, group: ['broker-b'] })).conclusion, 'nothing to do');

  filesAfterWindow(third.path, [second.path], rest);
  assert.equal(resultOf(await dryRun([third.path], releases)).conclusion, 'nothing to do');
});

test('the second window knows a canary that has only configuration files, with or without --from', async () => {
  await using second = await temporaryFolder();
  await using third = await temporaryFolder();
  const sample = path.join(presentCluster, '../production-4.9');
  const upgraded = (run: DryRun) => stepsOf(run).flatMap(({ verb, servers }) => (verb === 'upgrade' ? servers : []));
  filesAfterWindow(second.path, [sample], await dryRun([sample], { ...releases, group: ['broker-b'] }));

  const rest = await dryRun([second.path], releases);
  assert.deepEqual(upgraded(rest), ['broker-a-1', 'broker-a-0', 'broker-c-1', 'broker-c-0']);
  assert.doesNotMatch(rest.printed, /does not recognize/);
  const unnamed = await dryRun([second.path], { to: releases.to });
  assert.deepEqual(upgraded(unnamed), upgraded(rest));
  assert.match(unnamed.printed, /Which release do you run now/);

  filesAfterWindow(third.path, [second.path], rest);
  assert.equal(resultOf(await dryRun([third.path], { ...releases, goal: 'new-release' })).conclusion, 'nothing to do');
});

test('--group refuses an unknown group, and one that contradicts the plan', async () => {
  const run = (more: object) => dryRun([presentCluster], { ...releases, ...more });
  await assert.rejects(run({ group: ['broker-c'] }), /--group broker-c: your files have no such group/);
  await assert.rejects(run({ group: ['broker-a'], goal: 'nameservers' }), /it changes no broker group/);
  await assert.rejects(
    run({ group: ['broker-a'], controllers, plan: planCase('canary-and-back') }),
    /it has steps for broker-b, which --group leaves out/,
  );
});

test('a controller is embedded only in a NameServer that the plan restarts', async () => {
  const add = [embeddedControllers];
  await assert.rejects(
    dryRun([presentCluster], { ...releases, add, plan: 'master-slave-beside-old-nameservers' }),
    /embeds a new controller/,
  );
});

test('a controller is embedded only if the plan restarts its own NameServer', async () => {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'plan.yaml');
  const runWith = (names: string) => {
    writeFileSync(plan, `steps: [{ for: ${names}, steps: [stop, upgrade, start] }, start: controllers]`);
    return dryRun([presentCluster], { ...releases, add: [embeddedControllers], plan });
  };
  await assert.rejects(runWith('systemd-4.9-mq1-namesrv'), /mq3\/namesrv\.conf embeds a new controller/);
  const both = await runWith('[systemd-4.9-mq1-namesrv, systemd-4.9-mq3-namesrv]');
  assert.deepEqual(hostsWith(both, 'set'), ['mq1-namesrv', 'mq3-namesrv']);
});

const answers = [
  ['canary', 'after changes', []],
  ['rolling', 'do not', ['mixed-modes']],
  ['wipe-and-sleep', 'do not', ['slave-first']],
  ['all-ack-on-master', 'do not', ['asynchronous']],
  ['commas', 'do not', []],
] as const;

for (const [name, conclusion, rules] of answers)
  test(`the plan ${name} gets "${conclusion}"`, async () => {
    const run = await dryRun([presentCluster], { ...releases, controllers, plan: planCase(name) });
    assert.deepEqual([resultOf(run).conclusion, rulesOf(run)], [conclusion, rules]);
  });

test('the warning about a server that is stopped for good names the verb for that', async () => {
  const sample = path.join(presentCluster, '../production-4.9');
  for (const name of ['drained', 'one-nameserver-less']) {
    const { warnings } = resultOf(await dryRun([sample], { from: '4.9.7', to: '4.9.7', plan: planCase(name) }));
    assert.equal(warnings.length, 1);
    assert.match(warnings[0]!.remedy, /write "retire" in place of "stop"/);
  }
});

test('a plan can go back by itself, and leaves the files of that group as they were', async () => {
  const run = await dryRun([presentCluster], { ...releases, controllers, plan: planCase('canary-and-back') });
  assert.deepEqual(hostsWith(run, 'downgrade'), ['mq3-broker', 'mq4-broker']);
  assert.deepEqual(rulesOf(run), []);
  assert.doesNotMatch(run.printed, /Do not begin/);
  assert.equal(run.written.get('new-conf/mq3/rocketmq-broker.service'), undefined);
  assert.match(String(run.written.get('runbook.md')), /10\.20\.1\.14.*Unpack the 5\.5\.1 binary release/);
});

test('stopping a host stops the controller that the plan has added there', async () => {
  const run = await dryRun([presentCluster], { ...releases, controllers, plan: planCase('reboot-hosts') });
  assert.deepEqual(rulesOf(run), ['controller-majority']);
});

test('a retired group must be drained, and a NameServer must remain', async () => {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'plan.yaml');
  const rulesBrokenBy = async (...steps: string[]) => {
    writeFileSync(plan, `steps: [${steps.map((step) => `{ ${step} }`).join()}]`);
    return rulesOf(await dryRun([presentCluster], { from: '4.9.7', to: '4.9.7', plan }));
  };
  const closing = 'forbid writes: master of broker-b';
  const draining = [closing, 'wait: nothing pending', 'wait: drained'];
  assert.deepEqual(await rulesBrokenBy(...draining, 'retire: group broker-b'), []);
  assert.deepEqual(await rulesBrokenBy(...draining, 'stop: group broker-b'), ['left-stopped']);
  assert.deepEqual(await rulesBrokenBy(closing, 'retire: group broker-b'), ['unread-messages']);
  assert.deepEqual(await rulesBrokenBy('retire: mq1-namesrv'), []);
  assert.deepEqual(await rulesBrokenBy('retire: NameServers'), ['last-nameserver']);
});

test('--new-home names the folder of the new release in the edited units', async () => {
  const run = (newHome: string) => dryRun([presentCluster], { ...releases, newHome });
  const { written } = await run('/srv/mq/next/');
  assert.match(
    String(written.get('new-conf/mq2/rocketmq-broker.service')),
    /^ExecStart=\/srv\/mq\/next\/bin\/mqbroker /m,
  );
  await assert.rejects(run('/opt/rocketmq/current'), /that is the old release's folder/);
  await assert.rejects(run('next'), /give an absolute path/);
});

test("the variables of a unit's EnvironmentFile reach its command line", async () => {
  const folder = path.join(import.meta.dirname, 'cases/variable-in-a-unit');
  const { written } = await dryRun([folder], { ...releases, hostsByFolder: true });
  assert.match(String(written.get('window.md')), /clusterList -n 192\.0\.2\.11:9876 /);
});
