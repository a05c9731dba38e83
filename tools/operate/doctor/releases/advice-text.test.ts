import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { gte } from 'semver';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { hasTopicAttributes } from '../../../model/deployment/store/store-tables.ts';
import { listedReleases } from '../../../model/known-issues/apache-releases.ts';
import { adviceAfterDledger } from '../../../model/comparison/outcome-text.ts';
import { diagnose } from '../diagnose.ts';
import { broker, type Facts, file, fixedBroker, type Keys, store } from '../testing/cluster.fixture.ts';
import { comparisonOf, releaseAdvice, screenOf } from './advice.fixture.ts';
import { adviceFor } from './advice.ts';
import { hazardChangesFromCurrent } from './hazard-changes.ts';
import { usageDetectors } from './shown-usages.ts';

const pair = (facts: Facts) => [0, 1].map((i) => broker(i, { allAckInSyncStateSet: true }, facts));
const withProxy = (facts: Facts, keys: Keys = {}) =>
  new Deployment([...pair(facts), file('rmq-proxy.json', 'proxy', keys, facts)]);
const startingPoints = listedReleases().filter((version) => gte(version, '4.9.7'));

test('the answer gives the hazard and remedy of the running release and of the move', () => {
  const text = screenOf(new Deployment(pair({})), '5.3.3');
  assert.match(
    text,
    /^Adds +5\.5\.1: .*last slave.*\nRemedy .*resend.*\nRemoves +5\.3\.3 \(yours\): .*message type.*\nRemedy +Compare/m,
  );
});

test('SYNC_FLUSH is advised to brokers in controller mode that lack it', () => {
  const screenWith = (flushDiskType: string) =>
    screenOf(new Deployment([0, 1].map((i) => broker(i, { flushDiskType }, {}))), '5.5.1');
  assert.match(screenWith('ASYNC_FLUSH'), /^Change .*flushDiskType = SYNC_FLUSH/m);
  assert.doesNotMatch(screenWith('SYNC_FLUSH'), /flushDiskType/);
});

test('open access does not hide the hazard to the data', () => {
  const cluster = new Deployment([0, 1].map((i) => broker(i, { aclEnable: true }, {})));
  assert.match(
    screenOf(cluster, '5.3.3'),
    /^Removes +5\.3\.3 .*message type[^]*^Change +Every client has access today/m,
  );
  assert.match(screenOf(cluster, '5.5.1'), /^Hazard +5\.5\.1 .*last slave[^]*^Change +Every client has access today/m);
  assert.doesNotMatch(screenOf(cluster, '5.3.1'), /access today/);
});

test('the hazard of 5.3.1 is an observed one, and its remedy leads to no release that loses topics', () => {
  const text = screenOf(new Deployment(pair({})), '5.3.1');
  assert.match(text, /^Removes +5\.3\.1 \(yours\): After a power loss/m);
  assert.doesNotMatch(text, /^Remedy.*5\.3\.[234]/m);
});

test('with or without a Proxy, the loss of topics is the first hazard that 5.3.3 adds', () => {
  for (const cluster of [withProxy({}), new Deployment(pair({}))])
    assert.match(comparisonOf(cluster, '5.1.4', '5.3.3'), /^[^:]*: as soon as one topic has a message type/);
});

test('an embedded Proxy or a store shows typed topics, and a Proxy that checks no types does not', () => {
  const version = '5.3.3';
  const start = { path: 'start.sh', line: 1, role: 'broker', name: 'mqbroker', program: 'mqbroker' } as const;
  const embedding = pair({ version }).map(
    ({ facts }) =>
      new ConfFile({ ...facts, start: { ...start, reads: 'file', conf: null, others: [], withProxy: true } }),
  );
  const clusters = [
    new Deployment(embedding),
    new Deployment(pair({ version, store: store({ hasTopicAttributes: true }) })),
    withProxy({ version }, { enableTopicMessageTypeCheck: false }),
  ];
  assert.deepEqual(clusters.map(usageDetectors['typed-topics']), [true, true, false]);
});

test('a store has typed topics only if its table lists an attribute', async () => {
  await using folder = await temporaryFolder();
  assert.equal(hasTopicAttributes(folder.path), false);
  mkdirSync(path.join(folder.path, 'config'));
  const found = [{}, { 'message.type': 'FIFO' }].map((attributes) => {
    const table = { topicConfigTable: { Orders: { attributes, topicName: 'Orders' } } };
    writeFileSync(path.join(folder.path, 'config/topics.json'), JSON.stringify(table, null, '\t'));
    return hasTopicAttributes(folder.path);
  });
  assert.deepEqual(found, [false, true]);
});

test('every release is compared with the newest, no release is advised, and 5.3.3 comes with its condition', () => {
  const [newest, ...older] = startingPoints;
  for (const version of older) {
    const cluster = new Deployment(pair({ version }));
    assert.ok(releaseAdvice(cluster, version).includes(`Compared with ${version}, `), version);
    assert.equal(adviceFor(cluster, version)!.target.version, newest);
    assert.doesNotMatch(screenOf(cluster, version), /\b(stay on|move to|advises|do not upgrade)\b/i);
  }
  assert.match(adviceAfterDledger('5.3.3'), /^5\.3\.3 has a hazard if a topic has a message type/);
  for (const release of [undefined, '5.5.1']) assert.doesNotMatch(adviceAfterDledger(release), /5\.3\.3/);
});

test('the issues of controller mode count as added for a cluster that enters it', () => {
  const version = '5.1.4';
  const present = new Deployment([0, 1].map((i) => fixedBroker(i, {}, { version })));
  const { target } = adviceFor(present, version, 'controller-mode')!;
  assert.ok(hazardChangesFromCurrent(target).added.some(({ id }) => id === 'truncated-messages-come-back'));
});

test('a finding that names a fixed release names the grave hazard that this release adds', () => {
  for (const version of ['5.1.4', '5.3.1', '5.3.3', '5.4.0']) {
    const keys = { allAckInSyncStateSet: true, minInSyncReplicas: 2 };
    const cluster = new Deployment([0, 1, 2].map((i) => broker(i, keys, { version })));
    const naming = diagnose(cluster).flatMap(({ about: { consequence, remedy } }) => {
      const fixed = /fixed in ([\d.]+\d)/.exec(consequence)?.[1];
      return fixed === undefined ? [] : [{ fixed, remedy }];
    });
    assert.ok(naming.length > 0, version);
    for (const { fixed, remedy } of naming)
      assert.equal(
        remedy.includes('adds this issue: a master that loses its last slave'),
        gte(fixed, '5.4.0') && !gte(version, '5.4.0'),
      );
  }
});

test('a pair that requires both replicas does not get the measurements of three', () => {
  const keys = { allAckInSyncStateSet: true, minInSyncReplicas: 2 };
  const cluster = new Deployment([0, 1].map((i) => broker(i, keys, { version: '5.3.3' })));
  assert.equal(adviceFor(cluster, '5.3.3')!.target.layout, null);
});
