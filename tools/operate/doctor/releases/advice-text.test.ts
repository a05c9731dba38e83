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
import { adviceAfterDledger } from '../../../model/comparison/choice-text.ts';
import { diagnose } from '../diagnose.ts';
import { broker, type Facts, file, fixedBroker, type Keys, store } from '../testing/cluster.fixture.ts';
import { releaseAdvice, screenOf, verdictOn } from './advice.fixture.ts';
import { adviceFor } from './advice.ts';
import { comparedReleases } from './better-release.ts';
import { changesOf, upgradeVerdict } from './advice-text.ts';
import { releaseToTake } from './severity.ts';
import { showsUsage } from './shown-usages.ts';

const pair = (facts: Facts) => [0, 1].map((i) => broker(i, { allAckInSyncStateSet: true }, facts));
const withProxy = (facts: Facts, keys: Keys = {}) =>
  new Deployment([...pair(facts), file('rmq-proxy.json', 'proxy', keys, facts)]);
const chosen = (cluster: Deployment, from: string) => releaseToTake(comparedReleases(cluster, from))!.version;
const startingPoints = listedReleases().filter((version) => gte(version, '4.9.7'));

test('the answer gives the hazard and remedy of the running release and of the move', () => {
  const text = screenOf(new Deployment(pair({})), '5.3.3');
  assert.match(
    text,
    /^Hazard +5\.3\.3 \(yours\): .*message type.*\nRemedy +Compare.*\nHazard +5\.5\.1: .*last slave.*\nRemedy .*resend/m,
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
    /^Change +Every client has access today[^]*^Hazard +5\.3\.3 .*message type/m,
  );
  assert.match(screenOf(cluster, '5.5.1'), /^Change +Every client has access today[^]*^Hazard +5\.5\.1 .*last slave/m);
  assert.doesNotMatch(screenOf(cluster, '5.3.1'), /access today/);
});

test('the hazard of 5.3.1 is an observed one, and its remedy leads to no release that loses topics', () => {
  const text = screenOf(new Deployment(pair({})), '5.3.1');
  assert.match(text, /^Hazard +5\.3\.1 \(yours\): After a power loss/m);
  assert.doesNotMatch(text, /^Remedy.*5\.3\.[234]/m);
});

test('with or without a Proxy, no starting point leads to a downgrade, or to a release that loses topics', () => {
  for (const cluster of [withProxy({}), new Deployment(pair({}))]) {
    for (const version of startingPoints) {
      const next = chosen(cluster, version);
      assert.ok(gte(next, version), version);
      assert.doesNotMatch(next, next === version ? /5\.3\.[23]/ : /5\.3\.[234]|5\.4\.0/, version);
    }
    assert.equal(verdictOn(cluster, '5.1.4', '5.3.3').isAdvisedAgainst, true);
  }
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
  assert.deepEqual(clusters.map(showsUsage['typed-topics']), [true, true, false]);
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

test("every recommended move is first compared with the user's release, and 5.3.3 comes with its condition", () => {
  for (const version of startingPoints) {
    const headline = releaseAdvice(new Deployment(pair({ version })), version);
    if (headline.startsWith('You can'))
      assert.ok(headline.split('. ')[1]!.startsWith(`Compared with ${version}, `), headline);
  }
  assert.match(adviceAfterDledger('5.3.3'), /^Avoid 5\.3\.3 if a topic has a message type/);
  for (const release of [undefined, '5.5.1']) assert.doesNotMatch(adviceAfterDledger(release), /5\.3\.3/);
});

test('a move that removes no confirmed issue and adds data loss is not recommended', () => {
  // The only confirmed issue that this move removes concerns timers.
  const withoutTimers = (facts: Facts) =>
    new Deployment([0, 1].map((i) => broker(i, { timerWheelEnable: false }, facts)));
  const cluster = withoutTimers({ version: '5.3.1' });
  assert.match(screenOf(cluster, '5.3.1'), /^Stay on 5\.3\.1/);
  assert.match(releaseAdvice(cluster, '5.3.1'), /^Stay on 5\.3\.1/);
  const { text } = verdictOn(cluster, '5.3.1', '5.3.3');
  assert.match(text, /^Do not upgrade to 5\.3\.3.* Stay on 5\.3\.1/);
});

test('the issues of controller mode count as added for a cluster that enters it', () => {
  const version = '5.1.4';
  const present = new Deployment([0, 1].map((i) => fixedBroker(i, {}, { version })));
  const best = releaseToTake(comparedReleases(new Deployment(pair({ version })), version, present))!;
  assert.ok(changesOf(best).added.some(({ id }) => id === 'truncated-messages-come-back'));
});

test('a finding that names a fixed release says so if that release is not the recommended one', () => {
  for (const version of ['5.1.4', '5.3.1', '5.3.3', '5.4.0']) {
    const keys = { allAckInSyncStateSet: true, minInSyncReplicas: 2 };
    const cluster = new Deployment([0, 1, 2].map((i) => broker(i, keys, { version })));
    const best = chosen(cluster, version);
    const naming = diagnose(cluster).flatMap(({ about: { consequence, remedy } }) => {
      const fixed = /fixed in ([\d.]+\d)/.exec(consequence)?.[1];
      return fixed === undefined || fixed === best ? [] : [{ fixed, remedy }];
    });
    assert.ok(naming.length > 0, version);
    for (const { fixed, remedy } of naming) {
      assert.match(remedy, new RegExp(`(move to|Stay on|these files to) ${best}`));
      // An issue that the advised release has too is no reason against a fix.
      assert.equal(
        /advises against .*a master that loses its last slave/.test(remedy),
        gte(fixed, '5.4.0') && !gte(best, '5.4.0'),
      );
    }
  }
});

test('a pair that requires both replicas does not get the measurements of three', () => {
  const keys = { allAckInSyncStateSet: true, minInSyncReplicas: 2 };
  const cluster = new Deployment([0, 1].map((i) => broker(i, keys, { version: '5.3.3' })));
  assert.equal(adviceFor(cluster, '5.3.3')!.best.layout, null);
});

test('nobody is told to stay with a release, or that it has an issue, unless it is known to run', () => {
  const verdict = (to: string) =>
    upgradeVerdict({ ...adviceFor(new Deployment(pair({})), to)!, isFromUnknown: true }, to).text;
  assert.match(verdict('5.3.3'), /^Do not upgrade to 5\.3\.3(?!.*which you run now)/);
  assert.match(verdict('5.5.1'), /^You can rehearse a move to 5\.5\.1.* still loses data when a master is cut off/);
});
