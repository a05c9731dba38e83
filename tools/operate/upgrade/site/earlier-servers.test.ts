import assert from 'node:assert/strict';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import type { RehearseArguments } from '../rehearsal/request.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { type DryRun, dryRun } from '../testing/dry-run.fixture.ts';
import {
  embeddedControllers,
  filesAfterWindow,
  presentCluster,
  resultOf,
  rulesOf,
  stepsOf,
} from '../testing/windows.fixture.ts';

const releases = { from: '4.9.7', to: '5.5.1' };
const moved = await temporaryFolder();
after(() => moved[Symbol.asyncDispose]());
filesAfterWindow(
  moved.path,
  [embeddedControllers, presentCluster],
  await dryRun([presentCluster], { ...releases, add: [embeddedControllers] }),
);

const back = (more: Partial<RehearseArguments> = {}) =>
  dryRun([moved.path], { ...releases, backTo: [presentCluster], group: ['broker-a'], ...more });
const linesOf = (text: unknown) => String(text).trim().split('\n').sort();
const serversOf = (run: DryRun, verb: string) =>
  stepsOf(run).flatMap((step) => (step.verb === verb ? step.servers : []));

/** Plans the rollback with a copy of the earlier files that `change` has changed. */
async function backToChanged(change: (folder: string) => void): Promise<DryRun> {
  await using folder = await temporaryFolder();
  cpSync(presentCluster, folder.path, { recursive: true });
  change(folder.path);
  return await back({ backTo: [folder.path] });
}

function edit(file: string, before: string, replacement: string): void {
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(before, replacement));
}

test('a rollback gives the named group its earlier files, and changes no other server', async () => {
  const run = await back();
  assert.deepEqual([resultOf(run).conclusion, rulesOf(run)], ['after changes', []]);
  const { servers, controllers } = JSON.parse(String(run.written.get('steps.json'))) as StepsFile;
  assert.deepEqual(
    servers.map(({ name, release }) => `${name} ${release}`),
    ['mq1-broker 5.5.1', 'mq2-broker 5.5.1'],
  );
  assert.equal(controllers?.length, 3);
  const changed = [...run.written].filter(([name]) => name.startsWith('new-conf/'));
  assert.equal(changed.length, 4);
  for (const [name, text] of changed)
    assert.deepEqual(linesOf(text), linesOf(readFileSync(name.replace('new-conf', presentCluster))), name);
  assert.match(resultOf(run).notes.join(), /This rollback adds a known issue of the old release.*%RETRY%/);
  assert.doesNotMatch(String(run.written.get('runbook.md')), /Unpack|Carry over/);

  await using next = await temporaryFolder();
  filesAfterWindow(next.path, [moved.path], run);
  const again = { ...releases, backTo: [presentCluster], group: ['broker-a'] };
  assert.equal(resultOf(await dryRun([next.path], again)).conclusion, 'nothing to do');
  assert.deepEqual(serversOf(await dryRun([next.path], releases), 'upgrade'), ['mq1-broker', 'mq2-broker']);
});

test('without --group, the groups of the earlier files go back', async () => {
  const backTo = ['mq3', 'mq4'].map((host) => path.join(presentCluster, host));
  assert.deepEqual(serversOf(await back({ group: undefined, backTo }), 'elect'), ['mq3-broker']);
  assert.deepEqual(serversOf(await back({ group: undefined }), 'elect'), ['mq1-broker', 'mq3-broker']);
});

test('the earlier files decide which broker is elected, and starts first', async () => {
  const run = await backToChanged((folder) => {
    edit(`${folder}/mq1/broker.conf`, 'brokerId=0\nbrokerRole=SYNC_MASTER', 'brokerId=1\nbrokerRole=SLAVE');
    edit(`${folder}/mq2/broker.conf`, 'brokerId=1\nbrokerRole=SLAVE', 'brokerId=0\nbrokerRole=SYNC_MASTER');
  });
  assert.deepEqual([serversOf(run, 'elect'), serversOf(run, 'start')], [['mq2-broker'], ['mq2-broker', 'mq1-broker']]);
});

test('a rollback is refused if the files leave a role or the old release open', async () => {
  const refusals: readonly (readonly [(folder: string) => void, RegExp])[] = [
    [(folder) => rmSync(`${folder}/mq2`, { recursive: true }), /no broker of broker-a at 10\.20\.1\.12:10911/],
    [(folder) => edit(`${folder}/mq1/broker.conf`, 'SYNC_MASTER', 'SLAVE'), /give broker-a 0 masters/],
    [(folder) => rmSync(`${folder}/mq2/rocketmq-broker.service`), /no other folder than .*current-5\.5\.1/],
    [(folder) => edit(`${folder}/mq1/rocketmq-broker.service`, 'current', '4.9.4'), /ran 4\.9\.4\. Use --from 4\.9\.4/],
  ];
  for (const [change, refusal] of refusals) await assert.rejects(backToChanged(change), refusal);
  await assert.rejects(back({ backTo: [moved.path] }), /has no fixed role/);
  await assert.rejects(back({ from: undefined }), /--back-to needs the releases/);
  await assert.rejects(
    back({ backTo: undefined, from: '5.5.1', to: '4.9.7' }),
    /--from \S*4\.9\.7 --to \S*5\.5\.1 --back-to/,
  );
  await assert.rejects(back({ from: '5.5.1', to: '4.9.7' }), /--from and --to as for the upgrade/);
});

test('a plan of your own must make sure of the master, because the files do not show who it is', async () => {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'plan.yaml');
  const steps = [
    'forbid writes: replicas',
    'wait: caught up',
    'elect: master',
    'stop: slaves',
    'stop: master',
    'downgrade: replicas',
    '{ restore: all, on: replicas }',
    'start: master',
    'start: slaves',
    'allow writes: replicas',
    'set leftovers aside: replicas',
  ];
  const rulesBrokenBy = async (some: readonly string[]) => {
    writeFileSync(plan, ['steps:', ...some].join('\n  - '));
    return rulesOf(await back({ plan }));
  };
  assert.deepEqual(await rulesBrokenBy(steps), []);
  assert.deepEqual(await rulesBrokenBy(steps.toSpliced(1, 2)), ['unconfirmed-master']);
  await assert.rejects(back({ plan, backTo: undefined }), /Pass its earlier files with --back-to/);
});

test('containers go back to the images of the earlier files', async () => {
  await using folder = await temporaryFolder();
  const sample = path.join(import.meta.dirname, '../testing/stand-ins/three-hosts');
  const hosts = ['mq1', 'mq2', 'mq3'].map((host) => path.join(sample, host));
  const options = { from: '4.9.4', to: '5.3.3' };
  filesAfterWindow(folder.path, [sample], await dryRun(hosts, { ...options, add: [path.join(sample, 'controllers')] }));
  const run = await dryRun([folder.path], { ...options, backTo: hosts, group: ['broker-a'] });
  assert.deepEqual(rulesOf(run), []);
  const imagesIn = (file: string) => String(run.written.get(`new-conf/${file}`)).match(/(?<=rocketmq:)[\d.]+/g);
  assert.deepEqual(imagesIn('mq1/docker-compose.yml'), ['5.3.3', '4.9.4']);
});
