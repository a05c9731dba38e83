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
import { adviceAfterDledger } from '../../../model/known-issues/failover-advice.ts';
import { diagnose } from '../diagnose.ts';
import { renderReleases } from '../output/render-releases.ts';
import { broker, type Facts, file, fixedBroker, type Keys, store } from '../testing/cluster.fixture.ts';
import { comparedReleases, releaseAdvice, upgradeVerdict } from './better-release.ts';
import { changesOf } from './caveats.ts';
import { leastHarmful } from './ranking.ts';

const pair = (facts: Facts) => [0, 1].map((i) => broker(i, { allAckInSyncStateSet: true }, facts));
const withProxy = (facts: Facts, keys: Keys = {}) =>
  new Deployment([...pair(facts), file('rmq-proxy.json', 'proxy', keys, facts)]);
const answer = (cluster: Deployment, from: string) => renderReleases(comparedReleases(cluster, from), from, 10_000);
const chosen = (cluster: Deployment, from: string) => leastHarmful(comparedReleases(cluster, from))!.version;
const startingPoints = listedReleases().filter((version) => gte(version, '4.9.7'));
const condition = /Avoid 5\.3\.3 if a topic has a message type.* 5\.3\.4 has the fix, but is unmeasured/;

test('with a Proxy, the answer says what 5.3.3 would add, and that the release with the fix is unmeasured', () => {
  const text = answer(withProxy({ version: '5.3.1' }), '5.3.1');
  assert.match(text, /^Use 5\.3\.4.*No measured release is safe.*Failovers of 5\.3\.4 were not measured/);
  assert.match(text, /For comparison, 5\.5\.1 .*patches \w+ .*unknown.* \d+ observed causes remain/);
  assert.match(text, /Why not 5\.3\.3: .*message type.*Compared with 5\.3\.1, 5\.3\.3 adds [^.]*\(2 with data loss\)/);
});

test('with a Proxy, no starting point leads to a release that loses typed topics', () => {
  for (const version of startingPoints)
    assert.doesNotMatch(answer(withProxy({ version }), version), /(Use|Stay with|choice is) 5\.3\.[23]/);
  assert.equal(upgradeVerdict(withProxy({ version: '5.3.3', from: '5.1.4' }), '5.3.3').isAdvisedAgainst, true);
});

test('an embedded Proxy or a typed topic in a store changes the advice, and a Proxy that checks no types does not', () => {
  const version = '5.3.3';
  const start = { path: 'start.sh', line: 1, role: 'broker', name: 'mqbroker', program: 'mqbroker' } as const;
  const embedding = pair({ version }).map(
    ({ facts }) =>
      new ConfFile({ ...facts, start: { ...start, reads: 'file', conf: null, others: [], withProxy: true } }),
  );
  assert.equal(chosen(new Deployment(embedding), version), '5.3.4');
  assert.equal(chosen(new Deployment(pair({ version, store: store({ hasTopicAttributes: true }) })), version), '5.3.4');
  assert.match(answer(withProxy({ version }, { enableTopicMessageTypeCheck: false }), version), condition);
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
    const [headline] = answer(new Deployment(pair({ version })), version).split('\n') as [string];
    if (headline.startsWith('Use'))
      assert.ok(headline.split('. ')[1]!.startsWith(`Compared with ${version}, `), headline);
    assert.match(headline, condition, version);
  }
  for (const release of [undefined, '5.3.3', '5.5.1']) assert.match(adviceAfterDledger(release), condition);
});

test('a move that removes no confirmed issue and adds data loss is not recommended', () => {
  // The only confirmed issue that this move removes concerns timers.
  const withoutTimers = (facts: Facts) =>
    new Deployment([0, 1].map((i) => broker(i, { timerWheelEnable: false }, facts)));
  const cluster = withoutTimers({ version: '5.3.1' });
  assert.match(answer(cluster, '5.3.1'), /^Stay with 5\.3\.1[^]*Why not 5\.3\.3: Compared with 5\.3\.1/);
  assert.match(releaseAdvice(cluster, '5.3.1'), /^Stay with 5\.3\.1/);
  const { text } = upgradeVerdict(withoutTimers({ version: '5.3.3', from: '5.3.1' }), '5.3.3');
  assert.match(text, /^Do not upgrade to 5\.3\.3.* Stay with 5\.3\.1/);
});

test('the issues of controller mode count as added for a cluster that enters it', () => {
  const version = '5.1.4';
  const present = new Deployment([0, 1].map((i) => fixedBroker(i, {}, { version })));
  const best = leastHarmful(comparedReleases(new Deployment(pair({ version })), version, present))!;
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
      assert.match(remedy, new RegExp(`advises against ${fixed}|${fixed} is .*not the release`));
      if (gte(fixed, '5.4.0')) assert.match(remedy, /a master that loses its last slave/);
    }
  }
});

test('a pair that requires both replicas does not get the measurements of three', () => {
  const keys = { allAckInSyncStateSet: true, minInSyncReplicas: 2 };
  const cluster = new Deployment([0, 1].map((i) => broker(i, keys, { version: '5.3.3' })));
  assert.match(releaseAdvice(cluster, '5.3.3'), /5\.3\.3 were not measured with these settings/);
});
