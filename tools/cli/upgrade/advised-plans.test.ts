// If `releases` compares with controller mode, `rehearse` must have a plan, or both must say what is missing.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { folderWith } from '../../model/deployment/folder.fixture.ts';
import { dryRun } from '../../operate/upgrade/testing/dry-run.fixture.ts';
import { runInProcess } from '../testing/in-process.fixture.ts';

const mode = (name: string) => path.join(projectRoot, 'matrix/modes', name);
const sample = (name: string) => path.join(projectRoot, 'configs/samples', name);
const controllers = [1, 2, 3].map((i) => sample(`production/controller-${i}.conf`));
const goal = 'controller-mode';

async function adviceOn(paths: readonly string[], from: string) {
  const { stdout } = await runInProcess('releases.ts', [...paths, '--from', from, '--goal', goal, '--json']);
  return JSON.parse(stdout) as { take: string; advice: string };
}

async function stepsOf(paths: readonly string[], from: string, to: string) {
  const { written } = await dryRun(paths, { from, to });
  return (JSON.parse(String(written.get('steps.json'))) as { steps: { verb: string; before: string[] }[] }).steps;
}

for (const name of ['fixed-roles', 'dledger']) {
  const paths = [mode(name), ...controllers];

  for (const from of ['5.1.4', '5.3.3', '5.5.0', '5.5.1'])
    test(`${name} on ${from}: a plan leads to the compared release, and keeps replication synchronous`, async () => {
      const { take, advice } = await adviceOn(paths, from);
      assert.doesNotMatch(advice, /rehearse (needs|has no)|No plan/);
      const steps = await stepsOf(paths, from, take);
      assert.equal(
        steps.some(({ verb }) => verb === 'upgrade'),
        take !== from,
      );
      assert.match(JSON.stringify(steps), /enableControllerMode.*allAckInSyncStateSet/);
    });

  test(`${name}: both commands ask for controllers`, async () => {
    assert.match((await adviceOn([mode(name)], '5.3.3')).advice, /rehearse needs --controllers/);
    await assert.rejects(dryRun([mode(name)], { from: '5.3.3' }), /--goal controller-mode.*--controllers/s);
  });
}

test('the logs of the stopped replicas must be equal, even if no release is installed', async () => {
  const steps = await stepsOf([mode('fixed-roles'), ...controllers], '5.3.3', '5.3.3');
  assert.deepEqual(steps.find(({ verb }) => verb === 'set')!.before, ['stopped', 'aligned']);
});

test('an asynchronous pair gets the advised setting, even if no release is installed', async () => {
  const pair = path.join(projectRoot, 'tools/operate/doctor/testing/cases/issues-of-other-layouts');
  assert.match(JSON.stringify(await stepsOf([pair, ...controllers], '5.3.3', '5.3.3')), /allAckInSyncStateSet/);
});

for (const [what, paths, from, ofReleases, ofRehearse] of [
  [
    'a single broker',
    [mode('fixed-roles/broker-a-0.conf'), ...controllers],
    '5.3.3',
    /rehearse needs a slave/,
    /needs 2 replicas/,
  ],
  [
    'an embedded controller',
    [mode('fixed-roles'), sample('namesrv.conf')],
    '5.3.3',
    /rehearse needs standalone/,
    /move the controllers' settings to separate files/,
  ],
] as const)
  test(`both commands say that no plan is for ${what}`, async () => {
    const { take, advice } = await adviceOn(paths, from);
    assert.match(advice, ofReleases);
    await assert.rejects(dryRun(paths, { from, to: take, goal }), ofRehearse);
  });

test('both commands ask for the files of running controllers, and with those the upgrade has a plan', async () => {
  const onSharedHosts = (i: number) =>
    readFileSync(sample(`production/broker-a-${i}.conf`), 'utf8').replaceAll('mq-ns-', 'mq-ctl-');
  await using folder = await folderWith({ 'a.conf': onSharedHosts(0), 'b.conf': onSharedHosts(1) });
  const pair = [folder.base];
  const { take, advice } = await adviceOn(pair, '5.5.0');
  assert.match(advice, /^Compared with 5\.5\.0, 5\.5\.1 .*needs the files of controllers/);
  await assert.rejects(dryRun(pair, { from: '5.5.0', to: take, goal: 'new-release' }), /--controller <files>(?!, or)/);
  assert.ok((await stepsOf([...pair, ...controllers], '5.5.0', take)).length > 0);
});
