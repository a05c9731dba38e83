import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readUserCluster } from './user-cluster.ts';
import { dledgerLayoutName, fixedRolesLayoutName } from './vocabulary.ts';

async function read(...brokers: string[]) {
  await using folder = await temporaryFolder();
  for (const [i, keys] of brokers.entries())
    writeFileSync(
      `${folder.path}/broker-${i}.conf`,
      `brokerName=a brokerIP1=10.0.0.${i + 1} ${keys}`.replaceAll(' ', '\n'),
    );
  return readUserCluster(folder.path);
}

const elected = 'enableControllerMode=true controllerAddr=10.0.0.9:9878';

test("a user's files give the mode and the settings, but no address or folder", async () => {
  const confText = `${elected} slaveTimeout=700 storePathRootDir=/data maxMessageSize=9999999`;
  const { cluster, notes } = await read(`${elected} asyncLearner=true`, confText, confText);
  assert.deepEqual([cluster.settings, cluster.hasLearner], [{ slaveTimeout: '700' }, true]);
  assert.match(notes.join(), /leaves out: maxMessageSize/);
  const fixed = (await read('brokerId=1 brokerRole=SLAVE', 'brokerId=0')).cluster;
  assert.deepEqual([fixed.group, fixed.settings], [fixedRolesLayoutName, { brokerRole: 'ASYNC_MASTER' }]);
  assert.equal(
    (await read('enableDLegerCommitLog=true', 'enableDLegerCommitLog=true')).cluster.group,
    dledgerLayoutName,
  );
});

test('files that cannot be simulated are refused', async () => {
  await assert.rejects(read(`${elected} storeType=defaultRocksDB`), /broker-0\.conf:5 storeType needs RocksDB/);
  await assert.rejects(read('brokerId=0'), /no broker has a replica/);
});

test('a setting that only some replicas have is reported, because a schedule gives all the same', async () => {
  const { notes } = await read(`${elected} slaveTimeout=700`, `${elected} brokerRole=SLAVE`);
  assert.match(notes.join(), /leaves out: brokerRole, slaveTimeout\./);
});
