import { readFileSync } from 'node:fs';
import path from 'node:path';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { type StepsFile, stepsFileName } from '../runbook/steps-file.ts';
import { writeFiles } from '../testing/containers.fixture.ts';
import { dryRun, dryRunOf } from '../testing/dry-run.fixture.ts';
const broker = (i: number, more = '') =>
  `brokerName=a\nbrokerIP1=mq${i}\nnamesrvAddr=ns:9876\nenableControllerMode=true\ncontrollerAddr=ctl:9878\nallAckInSyncStateSet=true\n${more}`;
const group = (size: number, more = '') =>
  Object.fromEntries(Array.from({ length: size }, (_, i) => [`broker-${i}.conf`, broker(i, more)]));
const upgrade = { from: '5.3.3', to: '5.5.1' };
const restart = { from: '5.3.3', to: '5.3.3', goal: 'restart' };

async function minimumAfter(...args: Parameters<typeof dryRunOf>): Promise<string | undefined> {
  const { written } = await dryRunOf(...args);
  return /^minInSyncReplicas=(\d)/m.exec(String(written.get('new-conf/broker-0.conf')))?.[1];
}

test('a recommended minimum is set unless a file has its own, or the group has no spare replica', async () => {
  assert.equal(await minimumAfter(group(3), upgrade), '2');
  assert.equal(await minimumAfter(group(3, 'minInSyncReplicas=1\n'), upgrade), '1');
  assert.equal(await minimumAfter(group(2), upgrade), undefined);
});

test("a user's plan without a step that keeps groups synchronous gets the recommended settings too", async () => {
  await using folder = await temporaryFolder();
  const text = readFileSync(path.join(projectRoot, 'matrix/plans/elected-roles.yaml'), 'utf8');
  writeFiles(folder.path, { 'own.yaml': text.replaceAll('keep synchronous', '{ check: stopped }') });
  assert.equal(await minimumAfter(group(3), { ...upgrade, plan: path.join(folder.path, 'own.yaml') }), '2');
});

test('--configure overrides both the advice and the files', async () => {
  assert.equal(await minimumAfter(group(3), { ...upgrade, configure: ['minInSyncReplicas=1'] }), '1');
  assert.equal(
    await minimumAfter(group(2, 'minInSyncReplicas=1\n'), { ...restart, configure: ['minInSyncReplicas=2'] }),
    '2',
  );
});

test('--configure refuses what it cannot apply', async () => {
  const refuses = (setting: string, reason: RegExp, more = restart) =>
    assert.rejects(dryRunOf(group(2), { ...more, configure: [setting] }), reason);
  await refuses('minInSyncReplica=2', /no such setting/);
  await refuses('storePathRootDir=/data', /cannot change/);
  await refuses('slaveReadEnable=yes', /would read that value as false/);
  await refuses('slaveReadEnable=true', /does not restart the brokers/, { ...upgrade, goal: 'nameservers' });
});

test('--add chooses the plan for a new replica, and refuses one that could never get in sync', async () => {
  const add = async (more: string) => {
    await using folder = await temporaryFolder();
    writeFiles(folder.path, { 'broker-2.conf': broker(2, more) });
    return await dryRunOf(group(2), { from: '5.3.3', to: '5.3.3', add: [folder.path] });
  };
  assert.match((await add('')).printed, /^Plan add-replica[^]*rsync .*mq0:.*epochFileCheckpoint/);
  await assert.rejects(add('asyncLearner=true\n'), /a learner never is/);
  await assert.rejects(add('enableControllerMode=false\n'), /lacks enableControllerMode/);
});

const configured = (setting: string, files = group(2)) => dryRunOf(files, { ...restart, configure: [setting] });

test('--configure refuses a change that an existing store cannot take, and accepts the safe direction', async () => {
  for (const setting of [
    'forceVerifyPropCRC=true',
    'duplicationEnable=true',
    'storeType=defaultRocksDB',
    'maxHashSlotNum=1000',
    'timerPrecisionMs=100',
    'timerWheelEnable=false',
    'reviveQueueNum=4',
    'messageDelayLevel=1s 5s',
  ])
    await assert.rejects(configured(setting), /broker-0\.conf has .* unsafe on an existing store/, setting);
  const checked = group(2, 'forceVerifyPropCRC=true\nenabledAppendPropCRC=true\n');
  await assert.rejects(configured('enabledAppendPropCRC=false', checked), /unsafe on an existing store/);
  await configured('forceVerifyPropCRC=false', checked);
  await configured('messageDelayLevel=1s 5s', group(2, 'messageDelayLevel=1s\n'));
  for (const setting of ['reviveQueueNum=16', 'storeType=default', 'deleteWhen=04;05']) await configured(setting);
});

test('--configure names a value of the wrong form', async () => {
  await assert.rejects(configured('fileReservedTime=72h'), /=72h: .*whole number.*unit is h/);
  await assert.rejects(configured('flushDiskType=sync_flush'), /=sync_flush: .*ASYNC_FLUSH, SYNC_FLUSH/);
});

test('an error of the doctor in the resulting files means not to begin', async () => {
  for (const setting of ['minInSyncReplicas=3', 'fileReservedTime=0'])
    assert.match(String((await configured(setting)).written.get('steps.json')), /Do not begin yet/, setting);
  const { printed } = await configured('minInSyncReplicas=2');
  assert.doesNotMatch(printed, /Do not begin yet/);
  assert.match(printed, /Decide before you begin, for a: .*refuses writes/);
});

test("a new replica must be able to read its master's log, but may index it differently", async () => {
  const add = async (more: string) => {
    await using folder = await temporaryFolder();
    writeFiles(folder.path, { 'broker-2.conf': broker(2, more) });
    return (await dryRunOf(group(2), { from: '5.3.3', to: '5.3.3', add: [folder.path] })).printed;
  };
  for (const line of ['mappedFileSizeCommitLog=1048576', 'forceVerifyPropCRC=true'])
    assert.match(await add(line), new RegExp(`Do not begin yet: .*${line}`));
  assert.doesNotMatch(await add('maxHashSlotNum=1000'), /Do not begin yet/);
});

test("a user's plan may not change the layout of a store, or drop pending messages unannounced", async () => {
  await using folder = await temporaryFolder();
  const printedWith = async (step: string, instead = 'start') => {
    const text = readFileSync(path.join(projectRoot, 'matrix/plans/elected-roles.yaml'), 'utf8');
    const staysOpen = text.replaceAll(/^.*prevents:.*\n/gm, '');
    writeFiles(folder.path, {
      'own.yaml': staysOpen.replaceAll('keep synchronous', step).replace(/- start$/m, `- ${instead}`),
    });
    return (await dryRunOf(group(3), { ...upgrade, plan: path.join(folder.path, 'own.yaml') })).printed;
  };
  assert.match(await printedWith('{ set: { maxIndexNum: 5 } }'), /Do not begin yet: .*maxIndexNum=5/);
  assert.doesNotMatch(await printedWith('{ wait: drained }'), /lost with (the|its) store/);
  const emptied = await printedWith('{ stop: replicas, rollback: none }', '{ clear: { except: [] }, on: replicas }');
  assert.match(emptied, /own\.yaml:\d+ .*delayed messages/);
});

async function dledgerUpgradeOf(name: string, image: string[] = []) {
  const { printed, written } = await dryRun([path.join(import.meta.dirname, '../testing/cases', name)], {
    plan: 'dledger-one-by-one',
    to: '5.5.1',
    image,
  });
  const { steps } = JSON.parse(String(written.get(stepsFileName))) as StepsFile;
  return { printed, steps, verbs: steps.map(({ verb }) => verb).join(' ') };
}

test('a DLedger broker is configured while it is stopped', async () => {
  const { verbs } = await dledgerUpgradeOf('compose-release-variable');
  assert.match(verbs, /^(stop upgrade start ){2}(stop upgrade set start ?){3}$/);
});

test('pods that share an image get their settings before it changes, and lose them before their last restart', async () => {
  const { printed, steps, verbs } = await dledgerUpgradeOf('dledger-pods', [
    'example/rocketmq-broker:4.9.4=example/rocketmq-broker:5.5.1',
  ]);
  const rollback = steps.toReversed().flatMap(({ back }) => back!.hand.flatMap(({ parts }) => parts));
  for (const pod of ['broker-0', 'broker-1', 'broker-2']) {
    const restore = rollback.findIndex((part) => part.kind === 'settings' && part.within === `${pod}.conf`);
    const restart = rollback.findLastIndex(
      (part) => part.kind === 'command' && part.argv.join(' ').includes(`delete pod ${pod}`),
    );
    assert.ok(restore !== -1 && restore < restart, pod);
  }
  assert.match(verbs, /start set( stop upgrade set start){3}$/);
  assert.match(printed, /would start the new release out of order\. /);
});
