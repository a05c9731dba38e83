import assert from 'node:assert/strict';
import { writeFileSync, existsSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { stringify } from 'yaml';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { MeasuredOutage } from '../../operate/upgrade/rehearsal/result/measured-outages.ts';
import { type RehearsalJson, rehearse, writeCluster } from './rehearse.fixture.ts';

/** Rehearses the steps on the master of a pair, and rolls them back. */
async function rehearsed(t: TestContext, ...steps: readonly object[]) {
  await using plans = await temporaryFolder();
  await using folder = await temporaryFolder();
  const plan = path.join(plans.path, 'own.yaml');
  const requirement = 'CTL-UPG-01';
  const stage = {
    title: 'Master',
    for: 'each group',
    steps: steps.map((step) => Object.assign({ requirement, hand: ['Do it.'] }, step)),
  };
  const start = { namesrv: 'from', controller: 'none', broker: 'from', roles: 'fixed', controllers: 'none' };
  writeFileSync(
    plan,
    stringify({
      title: 'Own',
      about: 'Own.',
      requirements: [requirement],
      from: '4.9.7',
      to: '>=5.0.0',
      start,
      steps: [stage],
    }),
  );
  const cluster = { plan, files: [0, 1].map((i) => `production-4.9/broker-a-${i}.conf`), stores: {} };
  await writeCluster(folder.path, cluster);
  const more = ['--json', '--no-failover', '--profile', 'compressed'];
  const { all, stdout } = await rehearse(t, folder.path, cluster, { more, wayBack: true }).run;
  assert.notEqual(stdout, '', all);
  return { ...(JSON.parse(stdout) as RehearsalJson & { conclusion: string }), all };
}

test('a rollback fails if it leaves the new release, or restores a file without a restart', async (t) => {
  const { wayBack, conclusion, all } = await rehearsed(
    t,
    { stop: 'master', rollback: 'none' },
    { set: { maxMessageSize: 999_999 }, on: 'master', rollback: { restore: ['maxMessageSize'], hand: ['Undo it.'] } },
    { upgrade: 'master', rollback: 'none' },
    { start: 'master', after: ['serves', 'acknowledged'], rollback: 'none' },
  );
  assert.match(String(wayBack?.failure), /reference:new.*maxMessageSize/, all);
  assert.equal(conclusion, 'do not');
});

/** Rehearses a list of verbs on that pair, with one new controller. */
async function rehearsedVerbs(t: TestContext, steps: readonly string[]) {
  await using plans = await temporaryFolder();
  await using folder = await temporaryFolder();
  const plan = path.join(plans.path, 'own.yaml');
  writeFileSync(plan, ['steps:', ...steps].join('\n  - '));
  const cluster = { plan, files: [0, 1].map((i) => `production-4.9/broker-a-${i}.conf`), stores: {} };
  await writeCluster(folder.path, cluster);
  const more = ['--json', '--no-failover', '--profile', 'compressed', '--controllers', 'ctl.example.com'];
  const { all, stdout, exitCode } = await rehearse(t, folder.path, cluster, { more, wayBack: true }).run;
  assert.notEqual(stdout, '', all);
  type Json = RehearsalJson & { conclusion: string; warnings: { rule: string }[]; outages: MeasuredOutage[] };
  return { ...(JSON.parse(stdout) as Json), all, exitCode };
}

const closing = ['start: controllers', 'mqadmin: wipeWritePerm -b broker-a', 'pause: 2s'];
const switching = [
  'stop: slaves',
  'stop: master',
  'upgrade: replicas',
  "{ set: { enableControllerMode: true, controllerAddr: 'ctl.example.com:9878' }, on: replicas }",
  '{ unset: [brokerRole, brokerId], on: replicas }',
  'keep synchronous: replicas',
];

test('a list of verbs runs its mqadmin commands and no others, and is rolled back', async (t) => {
  await using folder = await temporaryFolder();
  const marker = path.join(folder.path, 'marker');
  const { exitCode, warnings, wayBack, outages, all } = await rehearsedVerbs(t, [
    ...closing,
    `run: touch ${marker}`,
    'freeze: master',
    'wait: aligned',
    ...switching,
    'start: master',
    'start: slaves',
    'mqadmin: addWritePerm -b {group}',
  ]);
  assert.deepEqual([exitCode, warnings, wayBack?.failure, existsSync(marker)], [2, [], null, false], all);
  assert.ok(
    outages.some(({ steps, isRollback, isAnnounced }) => !isRollback && isAnnounced && steps.includes(3)),
    all,
  );
});

test('a rehearsal provokes the loss of a slave that starts first, and stops before it', async (t) => {
  const { exitCode, warnings, conclusion, steps, all } = await rehearsedVerbs(t, [
    ...closing,
    'pause: 8s',
    ...switching,
    'start: slaves',
    'start: master',
  ]);
  assert.deepEqual(
    [exitCode, conclusion, warnings[0]?.rule, steps.at(-1)?.outcome],
    [1, 'do not', 'slave-first', 'refused'],
    all,
  );
});
