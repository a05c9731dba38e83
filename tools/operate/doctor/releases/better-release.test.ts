import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { renderReleases } from '../output/render-releases.ts';
import { rules } from '../rules/index.ts';
import { broker } from '../testing/cluster.fixture.ts';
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
