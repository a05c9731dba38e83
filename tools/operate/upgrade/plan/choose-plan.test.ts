import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { SetupError } from '../../../base/errors.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { type ChosenPlan, choosePlan } from './choose-plan.ts';
import { sampleControllers as controllers, sampleServers } from '../testing/samples.fixture.ts';

interface Asked {
  readonly files: readonly string[];
  /** The files, among `files`, of servers that the plan adds. */
  readonly add?: readonly string[];
  readonly from?: string;
  readonly to?: string;
  readonly plan?: string;
  readonly goal?: string;
}

function chosen(asked: Asked): string {
  return choice(asked).plan.name;
}

const whyOf = (asked: Asked) => choice(asked).why;

function choice({ files, add, from = 'reference:old', to = 'reference:new', plan, goal }: Asked): ChosenPlan {
  const upgrade = { servers: sampleServers(files, { add }), from: parseOneTarget(from), to: parseOneTarget(to) };
  return choosePlan({ plan, goal }, upgrade);
}

function refused(asked: Asked, ...messages: readonly RegExp[]): void {
  assert.throws(
    () => chosen(asked),
    (thrown) => {
      assert.ok(thrown instanceof SetupError, String(thrown));
      for (const message of messages) assert.match(thrown.message, message);
      return true;
    },
  );
}

test('the only plan that fits the files and releases is chosen', () => {
  assert.equal(chosen({ files: ['production'], from: 'reference:new' }), 'rolling-restart');
});

test('installing or removing source patches is an upgrade, although the release stays the same', () => {
  const stock = parseOneTarget('apache:5.5.1');
  const patched = { ...stock, name: 'dist:patched', series: '1a2b3c4d' };
  const planFor = (from: Target, to: Target) =>
    choosePlan({ goal: 'new-release' }, { servers: sampleServers(['production']), from, to }).plan.name;
  assert.equal(planFor(stock, patched), 'elected-roles');
  assert.equal(planFor(patched, stock), 'elected-roles');
  assert.throws(() => planFor(patched, { ...patched, name: 'dist:copy' }), /dist:copy is not newer than dist:patched/);
  assert.throws(() => planFor(patched, parseOneTarget('apache:5.3.3')), /5\.3\.3 is not newer than dist:patched/);
});

test('a fork is treated as the release that it is based on, regardless of its own version number', async () => {
  await using folder = await temporaryFolder();
  const fork = path.join(folder.path, 'fork.yaml');
  const text =
    "name: fork\nversion: our fork 2.0.0 of RocketMQ 5.3.3\nrelease: new\ncommands:\n  broker: [x, '{config}']\n";
  writeFileSync(fork, `${text}rocketmq: 5.3.3\n`);
  assert.equal(chosen({ files: ['production'], from: fork, to: fork }), 'rolling-restart');
  writeFileSync(fork, `${text}rocketmq: 4.9.7\n`);
  refused(
    { files: ['production'], from: fork, to: fork },
    /closest plan is rolling-restart: .*\n +it upgrades .*fork is 4\.9\.7/,
  );
  writeFileSync(fork, `${text}rocketmq: five\n`);
  refused({ files: ['production'], from: fork, to: fork }, /fork\.yaml:\d+ rocketmq: "five" is not a valid version/);
});

test('the recommended plan of the goal that upgrades the most servers is chosen, and alternatives are listed', () => {
  const files = ['production-4.9', ...controllers];
  assert.equal(chosen({ files }), 'cluster-to-controller-mode');
  const [first, ...others] = whyOf({ files });
  assert.match(first!, /recommended plan for the goal controller-mode/);
  assert.match(
    others.join('\n'),
    /^Use --plan master-slave-aligned if NameServers and controllers already run the new release/m,
  );
  assert.doesNotMatch(others.join('\n'), /slave-first|dledger/);
});

test('for a cluster without controllers, the chosen plan keeps fixed roles and upgrades all servers', () => {
  const files = ['production-4.9'];
  assert.equal(chosen({ files }), 'fixed-roles');
  assert.match(
    whyOf({ files }).join('\n'),
    /^Alternative: --goal controller-mode\. .* It needs the controllers' configuration files: --controller <files>, or --controllers <hosts> .*\nAlternative: --goal nameservers\. /m,
  );
  assert.equal(chosen({ files, goal: 'nameservers' }), 'nameservers-one-by-one');
  assert.equal(chosen({ files, from: 'apache:5.1.4', to: 'apache:5.3.3' }), 'fixed-roles');
  const single = ['production-4.9/namesrv-1.conf', 'production-4.9/namesrv-2.conf', 'production-4.9/broker-a-0.conf'];
  assert.equal(chosen({ files: single }), 'fixed-roles');
});

test('goals that fit equally are listed, each with its recommended plan', () => {
  const files = ['namesrv.conf', 'broker-0.conf', 'broker-1.conf'];
  refused({ files, from: 'reference:new' }, /^--goal restart$/m, /^--goal standalone-controllers$/m);
  assert.equal(chosen({ files, from: 'reference:new', goal: 'restart' }), 'rolling-restart');
});

test('a misspelled goal, or one that no plan can reach, is rejected', () => {
  const files = ['production-4.9'];
  refused({ files, goal: 'controler-mode' }, /no goal "controler-mode"\. Did you mean controller-mode\? Goals: /);
  refused(
    { files, goal: 'controller-mode' },
    /No plan for the goal "controller-mode"/,
    /it needs .*--controller <files>/,
  );
  refused({ files, goal: 'restart', plan: 'rolling-restart' }, /--plan and --goal cannot be used together/);
});

test('a harmful plan is chosen when the user names it', () => {
  const files = ['production-4.9', ...controllers];
  assert.equal(chosen({ files, plan: 'master-slave-slave-first' }), 'master-slave-slave-first');
});

test('when no plan fits, the error explains why the closest one does not', () => {
  const files = ['production-4.9'];
  const from = 'reference:new';
  refused(
    { files, from },
    /The closest plan is fixed-roles: .*\n +it upgrades to a newer release, but --from and --to are both /,
  );
  refused(
    { files, from: 'apache:5.3.3', to: 'apache:5.1.4' },
    /fixed-roles: .*\n +.* apache:5\.1\.4 is not newer than apache:5\.3\.3/,
  );
});

test('a named plan that does not fit is rejected with the reason', () => {
  const plan = 'master-slave-aligned';
  refused({ files: ['production-4.9'], plan }, /it needs the controllers' configuration files: --controller <files>/);
  refused(
    { files: ['production'], plan },
    /it is for brokers with fixed roles, but broker-a-0 has roles from controllers/,
  );
  const singleGroup = [
    'production-4.9/namesrv-1.conf',
    'production-4.9/namesrv-2.conf',
    'production-4.9/broker-a-0.conf',
  ];
  refused({ files: [...singleGroup, ...controllers], plan }, /it needs 2 replicas in each group, but broker-a has 1/);
  refused({ files: ['production-4.9'], plan: 'no-such' }, /There is no plan "no-such"/);
});

test('rolling-restart also fits a cluster whose controllers run inside NameServers', () => {
  const files = ['namesrv.conf', 'broker-0.conf', 'broker-1.conf'];
  assert.equal(chosen({ files, from: 'reference:new', plan: 'rolling-restart' }), 'rolling-restart');
});

test('brokers that use plain_acl.yml get a plan that migrates to users, with or without a release change', () => {
  const from = 'reference:new';
  const goal = 'access-control';
  const secured = ['../../golden/acl/samples/acl1-5.3.2'];
  assert.equal(chosen({ files: secured, from, goal }), 'access-control');
  assert.equal(chosen({ files: secured, from: 'apache:5.3.2', to: 'apache:5.3.3' }), 'elected-roles-to-users');
  refused({ files: ['production'], from, goal }, /it is for brokers with aclEnable=true, but .* does not set it/);
});

test('a plan that adds controllers needs their files, and does not count them as running', () => {
  const plan = 'master-slave-beside-old-nameservers';
  assert.equal(chosen({ files: ['production-4.9', ...controllers], plan }), plan);
  refused({ files: ['production-4.9'], plan }, /it needs the controllers' configuration files/);
});

test('--add must name exactly the kinds of servers that the plan adds', () => {
  const from = 'reference:new';
  refused(
    { files: ['production'], from, plan: 'controllers-one-to-three' },
    /needs the configuration files of the new controllers: --add/,
  );
  const three = { files: ['production'], add: ['production/controller-2.conf', 'production/controller-3.conf'], from };
  assert.equal(chosen({ ...three, plan: 'controllers-one-to-three' }), 'controllers-one-to-three');
  refused({ ...three, plan: 'rolling-restart' }, /it adds no controller, but --add specifies controller-2/);
  const names = ['namesrv-1', 'namesrv-2', 'broker-a-0', 'broker-a-1', 'broker-b-0'];
  const files = [...controllers, ...names.map((name) => `production/${name}.conf`)];
  refused(
    { files, add: ['production/broker-b-0.conf'], from, plan: 'rolling-restart' },
    /it adds no broker, but --add specifies broker-b-0/,
  );
});

test('a controller can move only into a NameServer on its own host', () => {
  refused(
    { files: ['production'], from: 'reference:new', plan: 'controllers-into-nameservers' },
    /there is none for controller-1 on mq-ctl-1\.example\.com/,
  );
});
