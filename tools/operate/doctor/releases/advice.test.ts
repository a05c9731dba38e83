import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { addresses, broker, controller, fixedBroker, type Keys, namesrv } from '../testing/cluster.fixture.ts';
import { adviceText } from './advice-text.ts';
import { releaseAdvice, verdictOn } from './advice.fixture.ts';
import { adviceOn } from './advice.ts';

const pair = (version: string, keys: Keys = {}) => [
  fixedBroker(0, { brokerRole: 'SYNC_MASTER', ...keys }, { version }),
  fixedBroker(1, keys, { version }),
];

test('an older controller does not hide that the advice is a downgrade of the brokers', () => {
  const brokers = [0, 1].map((i) => broker(i, {}, { version: '5.5.1' }));
  const advice = adviceOn(new Deployment([controller(0, {}, { version: '5.1.4' }), ...brokers]))!;
  assert.match(adviceText(advice), /Compared with 5\.5\.1.* downgrade of stores that 5\.5\.1 created/);
});

test('an older NameServer is not told to stay, and its brokers are not compared with its release', () => {
  const advice = adviceOn(new Deployment([namesrv({}, { version: '4.9.4' }), ...pair('5.5.1')]))!;
  assert.match(adviceText(advice), /^Use 5\.5\.1\. (?!Compared)/);
});

test('a setting that no later release supports is removed, and keeps no cluster on an old release', () => {
  const cluster = new Deployment(pair('4.9.7', { compressedRegister: true }));
  assert.match(releaseAdvice(cluster, '4.9.7'), /^Use 5\.5\.1\. .*Set compressedRegister = false/);
  assert.ok(verdictOn(cluster, '4.9.7', '5.5.1').isAdvisedAgainst);
  assert.ok(!verdictOn(new Deployment(pair('4.9.7')), '4.9.7', '5.5.1').isAdvisedAgainst);
});

test('lines that 4.x ignores do not hide that a master will stop waiting', () => {
  const adviceWith = (keys: Keys) => releaseAdvice(new Deployment(pair('4.9.7', keys)), '4.9.7');
  assert.match(adviceWith({ inSyncReplicas: 1 }), /Set inSyncReplicas = 2/);
  assert.doesNotMatch(adviceWith({ inSyncReplicas: 2 }), /Set inSyncReplicas/);
});

test('files that are already edited for controller mode are told to wait, because no plan adds that', () => {
  const prepared = pair('4.9.7', { enableControllerMode: true, controllerAddr: addresses });
  assert.match(releaseAdvice(new Deployment([...prepared, controller()]), '4.9.7'), /Set allAckInSyncStateSet = true/);
});
