import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { renderReleases } from '../output/render-releases.ts';
import { rules } from '../rules/index.ts';
import { broker, fixedBroker } from '../testing/cluster.fixture.ts';
import { leastHarmful, scoresOf } from './ranking.ts';
import { laterReleases, releaseAdvice, upgradeVerdict } from './better-release.ts';

const recommendation = /minInSyncReplicas ?= ?2/;
const cost = /refuses writes after a failover until its second replica is back.* third replica/;

const sentencesOf = (text: string) => text.split(/\.\s/).filter((sentence) => recommendation.test(sentence));

function groupOf(size: number, learners = 0): Deployment {
  const keys = (i: number) => ({ allAckInSyncStateSet: true, asyncLearner: i >= size });
  return new Deployment(Array.from({ length: size + learners }, (_, i) => broker(i, keys(i), { version: '5.3.3' })));
}

function recommendations(cluster: Deployment): string[] {
  const [headline] = renderReleases(laterReleases(cluster, '5.3.3'), '5.3.3', 1000).split('\n');
  const all = [headline!, releaseAdvice(cluster, '5.3.3'), upgradeVerdict(cluster, '5.5.1')].flatMap(sentencesOf);
  assert.equal(all.length, 3);
  return all;
}

test('a recommendation of minInSyncReplicas=2 to a two-broker group states its cost in the same sentence', () => {
  for (const sentence of [groupOf(2), groupOf(2, 1)].flatMap(recommendations)) assert.match(sentence, cost);
  for (const sentence of recommendations(groupOf(1))) assert.match(sentence, /single broker refuses all writes/);
  for (const sentence of recommendations(groupOf(3))) assert.doesNotMatch(sentence, /refuses/);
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

test('the answer fits on a screen of 80 by 24, and names the deciding issue and the cost', () => {
  for (const [cluster, from] of [
    [groupOf(2), '5.3.3'],
    [withAccounts, '4.9.7'],
  ] as const) {
    const text = renderReleases(laterReleases(cluster, from), from, 80);
    const lines = text.split('\n');
    assert.ok(lines.length <= 24 && lines.every(({ length }) => length <= 80), text);
    assert.match(text, /\nWhy not \d[^]*\nCost: /);
  }
  assert.match(renderReleases(laterReleases(withAccounts, '4.9.7'), '4.9.7', 1000), /Why not 5\.5\.1: .*aclEnable/);
});

test('issues that were only read in the source are listed only on request', () => {
  const text = (listsAll: boolean) => renderReleases(laterReleases(groupOf(3), '5.3.3'), '5.3.3', 1000, listsAll);
  assert.doesNotMatch(text(false), /found in the source code/);
  assert.match(text(true), /only read in the source:\n- .*found in the source code/);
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
