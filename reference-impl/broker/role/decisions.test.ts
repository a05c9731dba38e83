import { systemDisk } from '../../base/disk.ts';
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { mostFrequentAnswer } from './controller-list.ts';
import {
  formatClaimedIdentity,
  formatIdentity,
  IdentityFiles,
  parseClaimedIdentity,
  parseIdentity,
} from './identity.ts';
import { requiredAckCount, inSyncCount, isSlaveAvailable } from './replication-rules.ts';
import { decideRole, mustVerifyNotification, isNewerGroupState, type ReplicaGroupState } from './role-decision.ts';

const golden = new URL('../../../golden/controller/', import.meta.url);

function folderOf(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), 'identity-'));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

test('identity files are byte for byte those that 5.3.3 wrote', () => {
  const final = readFileSync(new URL('brokerIdentity', golden), 'utf8');
  assert.deepEqual(parseIdentity(final), { clusterName: 'DefaultCluster', brokerName: 'broker-a', brokerId: 1 });
  assert.equal(formatIdentity(parseIdentity(final)!), final);
  const temporary = readFileSync(new URL('brokerIdentity-temp', golden), 'utf8');
  assert.equal(parseClaimedIdentity(temporary)?.registerCheckCode, '127.0.0.1:41010;1795462008267');
  assert.equal(formatClaimedIdentity(parseClaimedIdentity(temporary)!), temporary);
  for (const text of ['', 'a#b', 'a#b#0', 'a#b#x', 'a#b#1#c']) assert.equal(parseIdentity(text), null);
  for (const text of ['a#b#1', 'a#b#1#']) assert.equal(parseClaimedIdentity(text), null);
});

test('a broker id is requested, claimed with a check code, and persisted', (t) => {
  const path = join(folderOf(t), 'store', 'brokerIdentity');
  const files = () => new IdentityFiles(systemDisk, path, 'C', 'b');
  assert.deepEqual(files().step(), { next: 'ASK_NEXT_ID' });
  const applied = files().begin(3, '127.0.0.1:1;99');
  assert.equal(readFileSync(`${path}-temp`, 'utf8'), 'C#b#3#127.0.0.1:1;99');
  assert.deepEqual(files().step(), { next: 'APPLY', applied });
  files().refuse();
  assert.deepEqual(files().step(), { next: 'ASK_NEXT_ID' });
  files().grant(files().begin(4, '127.0.0.1:1;100'));
  assert.equal(readFileSync(path, 'utf8'), 'C#b#4');
  assert.ok(!existsSync(`${path}-temp`));
  assert.deepEqual(files().step(), { next: 'DONE', brokerId: 4 });
  assert.throws(() => new IdentityFiles(systemDisk, path, 'C', 'other').step(), { code: 'STORE_CORRUPT' });
});

test('a corrupt temporary identity file is ignored', (t) => {
  const path = join(folderOf(t), 'brokerIdentity');
  writeFileSync(`${path}-temp`, 'C#b#');
  assert.deepEqual(new IdentityFiles(systemDisk, path, 'C', 'b').step(), { next: 'ASK_NEXT_ID' });
});

function group(masterBrokerId: number | null, masterEpoch: number, setEpoch = masterEpoch): ReplicaGroupState {
  const members = new Set(masterBrokerId === null ? [] : [masterBrokerId]);
  const masterAddress = masterBrokerId === null ? null : `127.0.0.1:${masterBrokerId}`;
  return { masterBrokerId, masterAddress, masterEpoch, syncStateSet: { members, epoch: setEpoch } };
}

test('a broker changes its role only for a higher master epoch', () => {
  const slave = { brokerId: 2, masterEpoch: 3, isMaster: false, masterAddress: '127.0.0.1:1', asyncLearner: false };
  const master = { ...slave, isMaster: true, masterAddress: null };
  const learner = { ...slave, asyncLearner: true };
  assert.equal(decideRole(slave, group(2, 4)).take, 'MASTER');
  assert.equal(decideRole(slave, group(1, 4)).take, 'SLAVE');
  assert.equal(decideRole(master, group(1, 4)).take, 'SLAVE');
  assert.equal(decideRole(master, group(2, 4)).take, 'MASTER');
  assert.equal(decideRole(master, group(2, 3, 9)).take, 'SET');
  assert.equal(decideRole(slave, group(1, 3, 9)).take, 'NOTHING');
  assert.equal(decideRole(slave, group(2, 2)).take, 'NOTHING');
  assert.equal(decideRole(slave, group(null, 4)).take, 'ELECTION');
  assert.equal(decideRole(slave, group(null, 2)).take, 'NOTHING');
  assert.equal(decideRole(learner, group(null, 4)).take, 'NOTHING');
  assert.equal(decideRole(learner, group(2, 4)).take, 'DECLINE');
  assert.equal(decideRole(learner, group(1, 4)).take, 'SLAVE');
  assert.ok(isNewerGroupState(group(1, 4), group(2, 3, 9)));
  assert.ok(isNewerGroupState(group(1, 4, 6), group(1, 4, 5)));
});

test('a slave follows its master to a new address within the same epoch', () => {
  const slave = { brokerId: 2, masterEpoch: 3, isMaster: false, masterAddress: 'former:1', asyncLearner: false };
  assert.deepEqual(decideRole(slave, group(1, 3)), { take: 'SLAVE', masterBrokerId: 1, masterAddress: '127.0.0.1:1' });
  assert.equal(decideRole(slave, group(1, 2)).take, 'NOTHING');
});

test('the leader is resolved as soon as a majority of controllers agrees', async () => {
  const never = new Promise<string>(() => {});
  const failed = () => Promise.reject(new Error('refused'));
  const names = (...list: (string | null)[]) => list.map((name) => Promise.resolve(name));
  assert.equal(await mostFrequentAnswer([never, ...names('a:1', 'a:1')]), 'a:1');
  assert.equal(await mostFrequentAnswer([failed(), failed(), ...names('a:1')]), 'a:1');
  assert.equal(await mostFrequentAnswer(names('a:1', 'b:1', 'b:1', null)), 'b:1');
  assert.equal(await mostFrequentAnswer(names(null, null)), null);
  assert.equal(await mostFrequentAnswer([]), null);
});

test('the number of required acks follows the documented parameter table', () => {
  const plain = {
    inSyncReplicas: 2,
    minInSyncReplicas: 1,
    enableAutoInSyncReplicas: false,
    enableSlaveActingMaster: false,
    haMaxGapNotInSync: 1000,
  };
  // Without acting master mode, only `inSyncReplicas` matters.
  assert.equal(requiredAckCount({ ...plain, minInSyncReplicas: 5, enableAutoInSyncReplicas: true }, 1), 2);
  const acting = { ...plain, enableSlaveActingMaster: true };
  assert.equal(requiredAckCount(acting, 2), 2);
  assert.equal(requiredAckCount(acting, 1), null);
  assert.equal(requiredAckCount({ ...acting, enableAutoInSyncReplicas: true }, 1), 1);
  assert.equal(requiredAckCount({ ...acting, enableAutoInSyncReplicas: true, minInSyncReplicas: 2 }, 1), null);
  assert.equal(inSyncCount(acting, 5000, [4001, 4000]), 2);
});

test('in release 4.9, a slave is available while it is connected and within the lag limit', () => {
  assert.equal(isSlaveAvailable(1000, 0, 1000, 100), false);
  assert.equal(isSlaveAvailable(1000, 1, 900, 100), false);
  assert.equal(isSlaveAvailable(1000, 2, 901, 100), true);
});

test('a notification for an epoch that this broker has already started must be verified with the controller', () => {
  const told = (masterBrokerId: number, masterEpoch: number): ReplicaGroupState => ({
    masterBrokerId,
    masterAddress: 'h:1',
    masterEpoch,
    syncStateSet: { members: new Set([masterBrokerId]), epoch: 3 },
  });
  const restarted = { brokerId: 1, masterEpoch: 0, isMaster: false, masterAddress: null, asyncLearner: false };
  assert.equal(mustVerifyNotification(restarted, 2, told(1, 2)), true);
  assert.equal(mustVerifyNotification(restarted, 2, told(1, 1)), true);
  // No check is needed for a new epoch, whose set cannot have grown yet, or if another broker is the master.
  assert.equal(mustVerifyNotification(restarted, 2, told(1, 3)), false);
  assert.equal(mustVerifyNotification(restarted, 2, told(2, 2)), false);
  assert.equal(mustVerifyNotification({ ...restarted, masterEpoch: 2, isMaster: true }, 2, told(1, 2)), false);
});
