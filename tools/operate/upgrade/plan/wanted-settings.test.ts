import { readFileSync } from 'node:fs';
import path from 'node:path';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { writeFiles } from '../testing/containers.fixture.ts';
import { dryRunOf } from '../testing/dry-run.fixture.ts';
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
  assert.equal(await minimumAfter(group(3, 'minInSyncReplicas=1\n'), upgrade), undefined);
  assert.equal(await minimumAfter(group(2), upgrade), undefined);
});

test("a user's plan without a step that keeps groups synchronous gets the recommended settings too", async () => {
  await using folder = await temporaryFolder();
  const text = readFileSync(path.join(projectRoot, 'matrix/plans/elected-roles.yaml'), 'utf8');
  writeFiles(folder.path, { 'own.yaml': text.replace('do: keep synchronous', 'do: { check: stopped }') });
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
