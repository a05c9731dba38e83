import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { SetupError } from '../../../base/errors.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { type Chosen, choosePlan } from './choose-plan.ts';
import { sampleControllers as controllers, sampleServers } from '../testing/samples.fixture.ts';

interface Asked {
  readonly files: readonly string[];
  /** Those of the files that join. */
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

function choice({ files, add, from = 'reference:old', to = 'reference:new', plan, goal }: Asked): Chosen {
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

test('the only plan that leads these files there is taken', () => {
  assert.equal(chosen({ files: ['production'], from: 'reference:new' }), 'rolling-restart');
});

test('a fork counts as the release that it was made from, whatever its own number is', async () => {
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

test('the recommended plan of the goal that brings the most to the new release is taken, and the others are named', () => {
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

test('a cluster without controllers keeps its roles, and comes to the new release as a whole', () => {
  const files = ['production-4.9'];
  assert.equal(chosen({ files }), 'fixed-roles');
  assert.match(
    whyOf({ files }).join('\n'),
    /^Alternative: --goal controller-mode\. .* It needs the controllers' configuration files: --controller <files>\.\nAlternative: --goal nameservers\. /m,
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

test('a goal that is misspelt or out of reach is reported', () => {
  const files = ['production-4.9'];
  refused({ files, goal: 'controler-mode' }, /no goal "controler-mode"\. Did you mean controller-mode\? Goals: /);
  refused(
    { files, goal: 'controller-mode' },
    /No plan for the goal "controller-mode"/,
    /it needs .*--controller <files>/,
  );
  refused({ files, goal: 'restart', plan: 'rolling-restart' }, /--plan and --goal cannot be used together/);
});

test('a plan that does harm is taken when it is named', () => {
  const files = ['production-4.9', ...controllers];
  assert.equal(chosen({ files, plan: 'master-slave-slave-first' }), 'master-slave-slave-first');
});

test('when no plan fits, the nearest says what it lacks', () => {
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

test('a plan that is named and does not fit says why', () => {
  const plan = 'master-slave-aligned';
  refused({ files: ['production-4.9'], plan }, /it needs the controllers' configuration files: --controller <files>/);
  refused(
    { files: ['production'], plan },
    /it is for brokers with fixed roles, but broker-a-0 has roles from controllers/,
  );
  const one = ['production-4.9/namesrv-1.conf', 'production-4.9/namesrv-2.conf', 'production-4.9/broker-a-0.conf'];
  refused({ files: [...one, ...controllers], plan }, /it needs 2 replicas in each group, but broker-a has 1/);
  refused({ files: ['production-4.9'], plan: 'no-such' }, /There is no plan "no-such"/);
});

test('a group restarts wherever its controllers are', () => {
  const files = ['namesrv.conf', 'broker-0.conf', 'broker-1.conf'];
  assert.equal(chosen({ files, from: 'reference:new', plan: 'rolling-restart' }), 'rolling-restart');
});

test('accounts in plain_acl.yml become users where brokers check by them, with a new release or without', () => {
  const [from, goal] = ['reference:new', 'access-control'];
  const secured = ['../../golden/acl/samples/acl1-5.3.2'];
  assert.equal(chosen({ files: secured, from, goal }), 'access-control');
  assert.equal(chosen({ files: secured, from: 'apache:5.3.2', to: 'apache:5.3.3' }), 'elected-roles-to-users');
  refused({ files: ['production'], from, goal }, /it is for brokers with aclEnable=true, but .* does not set it/);
});

test('controllers that a plan adds are none that run', () => {
  const plan = 'master-slave-beside-old-nameservers';
  assert.equal(chosen({ files: ['production-4.9', ...controllers], plan }), plan);
  refused({ files: ['production-4.9'], plan }, /it needs the controllers' configuration files/);
});

test('what a plan adds, and nothing else, is given as such', () => {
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

test('a controller moves into a NameServer of its own host', () => {
  refused(
    { files: ['production'], from: 'reference:new', plan: 'controllers-into-nameservers' },
    /there is none for controller-1 on mq-ctl-1\.example\.com/,
  );
});
