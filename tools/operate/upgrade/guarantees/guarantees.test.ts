import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { runbookSectionsOf } from '../runbook/around-steps.ts';
import { planForFiles } from '../testing/planned.fixture.ts';
import { guaranteeDifferences, guaranteesOf } from './guarantees.ts';

function of(version: string, lines: string, javaOptions: string | null = null) {
  const pairs = lines.split(' ').map((text, line) => ({ key: text.split('=')[0]!, value: text.split('=')[1]!, line }));
  const file = new ConfFile({ path: 'broker.conf', role: 'broker', version, versionGiven: true, host: null, pairs });
  return guaranteesOf({ file, replicas: 2, javaOptions });
}

const changed = (lines: string, from = '4.9.7') =>
  guaranteeDifferences(of(from, lines), [], of('5.3.3', lines)).map(({ guarantee, after }) => `${guarantee}: ${after}`);

test('an unchanged configuration file can give different guarantees on a later release', () => {
  assert.deepEqual(changed('brokerRole=ASYNC_MASTER flushDiskType=SYNC_FLUSH'), []);
  assert.deepEqual(changed('brokerRole=SYNC_MASTER'), ['replication: asynchronous']);
  assert.deepEqual(changed('brokerRole=SYNC_MASTER inSyncReplicas=2'), []);
  assert.deepEqual(changed('brokerRole=SLAVE'), ['slaveReads: refused']);
  assert.deepEqual(changed('aclEnable=true'), ['access: open to anyone']);
  assert.deepEqual(changed('aclEnable=true authenticationEnabled=true'), ['access: unlimited for every account']);
  assert.deepEqual(changed('aclEnable=true authenticationEnabled=true authorizationEnabled=true'), []);
  assert.deepEqual(changed('storePathRootDir=/data/', '4.9.3'), ['data: /data']);
  assert.deepEqual(changed('haListenPort=7000'), ['ports: 7000, 10909, 10911']);
});

test('a slave that can become master is compared with its former master', () => {
  const master = of('4.9.7', 'brokerRole=SYNC_MASTER');
  const slave = of('4.9.7', 'brokerRole=SLAVE');
  assert.deepEqual(
    guaranteeDifferences(slave, [master, slave], of('5.3.3', 'enableControllerMode=true slaveReadEnable=true')),
    [{ guarantee: 'replication', before: 'synchronous', after: 'asynchronous' }],
  );
});

test('the last of repeated Java options applies, and unknown Java options cause no difference', () => {
  const configured = of('5.3.3', 'brokerId=0', '-Xmx8g -Dtls.server.mode=enforcing -Xmx2G');
  assert.deepEqual([configured.heap, configured.tls], ['2g', 'enforcing']);
  assert.deepEqual(guaranteeDifferences(configured, [], of('5.3.3', 'brokerId=0')), []);
});

test('a changed guarantee that no step restores is reported as a decision for the operator', async () => {
  const broker = (id: number, role: string) =>
    `brokerName=a\nbrokerId=${id}\nbrokerRole=${role}\nbrokerIP1=mq${id}\nnamesrvAddr=n1:9876;n2:9876\n`;
  const files = await planForFiles({ 'm.conf': broker(0, 'SYNC_MASTER'), 's.conf': broker(1, 'SLAVE') }, 'fixed-roles');
  assert.deepEqual(runbookSectionsOf(files).changes, []);
  const script = files.script.filter(({ action }) => action.verb !== 'set' || !('slaveReadEnable' in action.of));
  assert.match(
    runbookSectionsOf({ ...files, script }).decisions[0]!,
    /^Decide before you begin, for a: reading from slaves is allowed now, and refused after the upgrade\./,
  );
});

test('only replicas that the master waits for count as copies', () => {
  const copies = (lines: string) => of('5.3.3', lines).copies;
  assert.equal(copies('enableControllerMode=true minInSyncReplicas=2'), '1');
  assert.equal(copies('enableControllerMode=true minInSyncReplicas=2 allAckInSyncStateSet=true'), '2');
  assert.equal(copies('enableControllerMode=true inSyncReplicas=2'), '2');
  assert.equal(copies('enableControllerMode=true inSyncReplicas=2 allAckInSyncStateSet=true'), '1');
  const adaptive = 'brokerRole=SYNC_MASTER inSyncReplicas=2 enableAutoInSyncReplicas=true';
  assert.equal(copies(adaptive), '2');
  assert.equal(copies(`${adaptive} enableSlaveActingMaster=true`), '1');
  assert.equal(copies(`${adaptive} enableSlaveActingMaster=true minInSyncReplicas=2`), '2');
  assert.equal(of('4.9.7', `${adaptive} enableSlaveActingMaster=true`).copies, '2');
});

test('SYNC_FLUSH has no effect with DLedger, and takes effect when the group leaves it', () => {
  const before = of('4.9.7', 'enableDLegerCommitLog=true flushDiskType=SYNC_FLUSH');
  const after = of('5.3.3', 'enableControllerMode=true flushDiskType=SYNC_FLUSH');
  assert.deepEqual(
    guaranteeDifferences(before, [], after).filter(({ guarantee }) => guarantee === 'flush'),
    [{ guarantee: 'flush', before: 'ASYNC_FLUSH', after: 'SYNC_FLUSH' }],
  );
});
