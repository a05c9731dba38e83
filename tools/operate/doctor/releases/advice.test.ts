import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import {
  addresses,
  broker,
  controller,
  dledgerGroup,
  fixedBroker,
  type Keys,
  namesrv,
} from '../testing/cluster.fixture.ts';
import { adviceText, canRehearse } from './advice-text.ts';
import { comparisonOf, releaseAdvice, screenOf } from './advice.fixture.ts';
import { adviceFor, adviceForNamedReleases } from './advice.ts';

const pair = (version: string, keys: Keys = {}) => [
  fixedBroker(0, { brokerRole: 'SYNC_MASTER', ...keys }, { version }),
  fixedBroker(1, keys, { version }),
];

test('an older controller does not lead to a downgrade of the brokers', () => {
  const brokers = [0, 1].map((i) => broker(i, {}, { version: '5.5.1' }));
  const advice = adviceForNamedReleases(new Deployment([controller(0, {}, { version: '5.1.4' }), ...brokers]))!;
  assert.match(adviceText(advice), /^Switchlab knows no release after 5\.5\.1\./);
  assert.ok(canRehearse(advice));
});

test('an older NameServer can be upgraded, and its brokers are not compared with its release', () => {
  const advice = adviceForNamedReleases(new Deployment([namesrv({}, { version: '4.9.4' }), ...pair('5.5.1')]))!;
  assert.match(adviceText(advice), /^Switchlab knows no release after 5\.5\.1\./);
  assert.ok(canRehearse(advice));
});

test('a setting that no later release supports is the gravest added hazard, and is to be removed', () => {
  assert.match(
    releaseAdvice(new Deployment(pair('4.9.7', { compressedRegister: true })), '4.9.7'),
    /^Compared with 4\.9\.7, [^:]*: with compressedRegister.*Set [^.]*compressedRegister = false/,
  );
  assert.doesNotMatch(releaseAdvice(new Deployment(pair('4.9.7')), '4.9.7'), /compressedRegister/);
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

test('brokers of an unknown release do not take that of the NameServer', () => {
  const known = namesrv({}, { version: '4.9.4' });
  assert.equal(adviceForNamedReleases(new Deployment([known, fixedBroker(0), fixedBroker(1)]))?.from, undefined);
  assert.equal(adviceForNamedReleases(new Deployment([known]))?.from, '4.9.4');
});

test('the advice for a lone master states that it assumes no slave, and the grave issue that one would bring', () => {
  const lone = new Deployment([fixedBroker(0)]);
  const hidden = /With a slave, 5\.5\.0 has this issue: slaves never copy consumer offsets/;
  assert.match(releaseAdvice(lone, '5.5.0'), hidden);
  assert.match(comparisonOf(lone, '5.3.4', '5.5.0'), hidden);
  assert.match(releaseAdvice(lone, '5.5.1'), /has a slave, add its file: this comparison assumes none\.$/);
  assert.doesNotMatch(releaseAdvice(new Deployment(pair('5.5.0')), '5.5.0'), /assumes none|With a slave/);
});

test('lasting harm in the upgrade itself is named, although it is not the gravest added issue', () => {
  const comparison = (from: string, to: string) => comparisonOf(new Deployment(pair(from)), from, to);
  assert.match(comparison('4.9.8', '5.4.0'), /5\.4\.0 adds .*does not start after the upgrade.* It removes/);
  assert.doesNotMatch(comparison('5.3.0', '5.3.1'), /does not start after the upgrade/);
});

test('the advice names each key without which the new release would not find the data', () => {
  const keysOf = (...files: ReturnType<typeof pair>) => adviceForNamedReleases(new Deployment(files))!.dataKeys;
  const moved = { storePathRootDir: '/data/store', storePathCommitLog: '' };
  assert.match(releaseAdvice(new Deployment(pair('4.9.2', moved)), '4.9.2'), /First set storePathCommitLog/);
  assert.match(screenOf(new Deployment(pair('4.9.2', moved)), '4.9.2'), /^Change +First set storePathCommitLog/m);
  assert.deepEqual(keysOf(...pair('4.9.4', moved)), []);
  const sized = { storePathCommitLog: '/data/log', mapedFileSizeCommitLog: 1_048_576 };
  assert.deepEqual(keysOf(...pair('4.5.1', sized)), ['mappedFileSizeCommitLog']);
  const inDefaultFolder = (version: string) => controller(0, { controllerStorePath: '' }, { version });
  const brokers = [0, 1].map((i) => broker(i, {}, { version: '5.1.2' }));
  assert.deepEqual(keysOf(inDefaultFolder('5.1.4'), ...brokers), ['controllerStorePath']);
  assert.deepEqual(keysOf(inDefaultFolder('5.2.0'), ...brokers), []);
  assert.deepEqual(keysOf(inDefaultFolder('5.1.4'), ...pair('5.1.4')), []);
});

test('a comparison names a security hole of the target, even if it is not new or not the gravest issue', () => {
  const comparison = (from: string, to: string) => comparisonOf(new Deployment(pair(from)), from, to);
  assert.match(comparison('4.9.2', '4.9.4'), /CVE-2023-33246/);
  assert.match(comparison('4.9.7', '5.1.0'), /adds .*CVE-2023-33246.* It removes/);
  assert.doesNotMatch(comparison('4.9.2', '4.9.7'), /has a security issue/);
});

test('the setting that keeps timer messages on a full disk is advised in every mode', () => {
  for (const files of [pair('5.3.1'), dledgerGroup(), [fixedBroker(0)]])
    assert.match(releaseAdvice(new Deployment(files), '5.3.1'), /Set [^.]*timerEnableRetryUntilSuccess = true/);
});

test('the advice says which of its settings no run has proved', () => {
  const brokers = [0, 1].map((i) => broker(i, { allAckInSyncStateSet: false, compressedRegister: true }));
  const advice = releaseAdvice(new Deployment(brokers), '5.3.3');
  assert.match(advice, /Set [^.]*allAckInSyncStateSet = true/);
  assert.match(advice, /No run proves the advice on timerEnableRetryUntilSuccess and compressedRegister\./);
});

test('the advice for a move to controller mode has every setting that the comparison assumes', () => {
  const adviceOn = (files: ConfFile[]) => adviceText(adviceFor(new Deployment(files), '4.9.7', 'controller-mode')!);
  assert.match(adviceOn(pair('4.9.7')), /Set [^.]*allAckInSyncStateSet = true[^.]*\. The comparison assumes that\./);
  assert.match(adviceOn(dledgerGroup()), /Set allAckInSyncStateSet = true and minInSyncReplicas = 2/);
  assert.doesNotMatch(adviceOn(pair('4.9.7', { allAckInSyncStateSet: true })), /allAckInSyncStateSet = /);
});
