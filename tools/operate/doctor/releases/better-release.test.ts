import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { measuredChoices } from '../../../model/known-issues/failovers.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { renderReleases } from '../output/render-releases.ts';
import { rules } from '../rules/index.ts';
import { broker, fixedBroker } from '../testing/cluster.fixture.ts';
import { leastHarmful, scoresOf } from './ranking.ts';
import { comparedReleases, laterReleases, releaseAdvice, upgradeVerdict } from './better-release.ts';

const recommendation = /minInSyncReplicas ?= ?2/;
const cost = /refuses writes after a failover until its second replica is back/;

const sentencesOf = (text: string) => text.split(/\.\s/).filter((sentence) => recommendation.test(sentence));

function groupOf(size: number, learners = 0, more = {}): Deployment {
  const keys = (i: number) => ({ allAckInSyncStateSet: true, asyncLearner: i >= size, ...more });
  return new Deployment(Array.from({ length: size + learners }, (_, i) => broker(i, keys(i), { version: '5.3.3' })));
}

function recommendations(cluster: Deployment): string[] {
  const [headline] = renderReleases(laterReleases(cluster, '5.4.0'), '5.4.0', 1000).split('\n');
  const texts = [headline!, upgradeVerdict(cluster, '5.5.1').text];
  for (const text of texts)
    assert.match(
      text,
      /5\.5\.1 (lost messages in|were not measured) .* (best measured|least harmful stock) choice is 5\.3\.3 /,
    );
  return texts.flatMap(sentencesOf).filter((sentence) => !sentence.includes('measured failovers'));
}

test('minInSyncReplicas=2 is recommended only to a group with a spare replica', () => {
  assert.deepEqual([groupOf(1), groupOf(2), groupOf(2, 1)].flatMap(recommendations), []);
  assert.equal(recommendations(groupOf(3)).length, 2);
});

test('every workaround and remedy that sets minInSyncReplicas=2 states the cost for a pair', () => {
  const texts = [
    ...knownIssues().map(({ avoid }) => avoid?.text ?? ''),
    ...rules.flatMap(({ cases }) => Object.values(cases).map(({ remedy }) => remedy)),
  ];
  const sentences = texts.flatMap(sentencesOf);
  assert.ok(sentences.length > 0);
  for (const sentence of sentences) assert.match(sentence, cost);
});

const withAccounts = new Deployment([0, 1].map((i) => fixedBroker(i, { aclEnable: true }, { version: '4.9.7' })));

test('the answer fits on a screen of 80 by 24, and names the deciding issue and the risk', () => {
  for (const [cluster, from] of [
    [groupOf(2), '5.3.3'],
    [withAccounts, '4.9.7'],
  ] as const) {
    const text = renderReleases(laterReleases(cluster, from), from, 80);
    const lines = text.split('\n');
    assert.ok(lines.length <= 24 && lines.every(({ length }) => length <= 80), text);
    assert.match(text, /\nWhy not \d[^]*\nRisk: /);
  }
  assert.match(renderReleases(laterReleases(withAccounts, '4.9.7'), '4.9.7', 1000), /Why not 5\.5\.1: .*aclEnable/);
});

test('the legend explains only the columns and marks that the table has', () => {
  const text = renderReleases(laterReleases(groupOf(2), '4.9.7'), '4.9.7', 1000);
  const [headings] = /^release .*/m.exec(text)!;
  const [legend] = /^.*The leftmost column.*/m.exec(text)!;
  for (const heading of ['always', '1 fault', 'tested', 'lossy', 'unseen'])
    assert.equal(legend.includes(`${heading}: `), headings.includes(heading), heading);
  assert.doesNotMatch(legend, /your release/);
});

test('the share of harmful failovers includes diverged replicas, and names the measured layout', () => {
  const { losing, diverging, total } = measuredChoices().find(
    (one) => one.release === '5.3.3' && one.layout === 'pair',
  )!;
  assert.ok(diverging > 0);
  const text = renderReleases(comparedReleases(groupOf(2), '5.3.3'), '5.3.3', 1000);
  assert.equal(/^5\.3\.3\* .* (\d+\/\d+) /m.exec(text)![1], `${losing + diverging}/${total}`);
  // The advice for 5.5.1 adds a replica, but three replicas have not had every event.
  assert.match(text, /lossy: failovers of pairs with/);
});

test('issues that were only read in the source are listed only on request', () => {
  const text = (listsAll: boolean) => renderReleases(laterReleases(groupOf(3), '5.3.3'), '5.3.3', 1000, listsAll);
  assert.doesNotMatch(text(false), /found in the source code/);
  assert.match(text(true), /only read in the source:\n- .*found in the source code/);
});

test('each listed issue names the column that counts it', () => {
  const text = renderReleases(comparedReleases(groupOf(2), '5.3.3'), '5.3.3', 1000, true);
  const [headings, best] = text.slice(text.indexOf('\nrelease  ') + 1).split('\n', 2) as [string, string];
  const counted = Number.parseInt(best.slice(headings.indexOf('data loss')));
  assert.equal(text.match(/^- \[data loss\] /gm)!.length, counted);
});

test('advice for fixed roles says that it does not hold for controller mode', () => {
  assert.match(releaseAdvice(withAccounts, '4.9.7'), /add --goal controller-mode\.$/);
  assert.doesNotMatch(releaseAdvice(groupOf(2), '5.3.3'), /--goal/);
});

test('no release is better than the recommended one in a column without being worse in an earlier one', () => {
  for (const cluster of [groupOf(2), withAccounts]) {
    const releases = laterReleases(cluster, '4.9.7');
    const best = scoresOf(leastHarmful(releases)!);
    for (const other of releases) {
      const differences = scoresOf(other).map((count, i) => count - best[i]!);
      assert.ok((differences.find((difference) => difference !== 0) ?? 1) > 0, other.version);
    }
  }
});

test('a loss through one failure outweighs rarer ones, even with a workaround that reduces it', () => {
  for (const cluster of [groupOf(2), groupOf(3, 0, { minInSyncReplicas: 2 })]) {
    const text = renderReleases(comparedReleases(cluster, '5.3.3'), '5.3.3', 1000);
    assert.match(
      text,
      /^Stay with 5\.3\.3 with timerEnableRetryUntilSuccess = true: [^]*\nWhy not 5\.5\.1: A master that loses its last slave/,
    );
    assert.match(releaseAdvice(cluster, '5.3.3'), /^No later release ranks better/);
    assert.match(upgradeVerdict(cluster, '5.3.3').text, /^No later release ranks better/);
  }
});

test('an older release is recommended only if it avoids a grave issue, and has every setting that the files use', () => {
  const best = (cluster: Deployment, from: string) => leastHarmful(comparedReleases(cluster, from))!.version;
  assert.match(
    releaseAdvice(groupOf(2), '5.5.1'),
    /^Use 5\.3\.3 with timerEnableRetryUntilSuccess = true: .* It is older than 5\.5\.1/,
  );
  assert.equal(best(groupOf(2), '5.3.4'), '5.3.4');
  const withNewKey = groupOf(3, 0, { commitLogRecoverMaxNum: 99, minInSyncReplicas: 2 });
  assert.equal(best(withNewKey, '5.5.1'), '5.5.1');
  assert.match(releaseAdvice(withNewKey, '5.5.1'), /5\.5\.1 still loses data when a master is cut off/);
});
