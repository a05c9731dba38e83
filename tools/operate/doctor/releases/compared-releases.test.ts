import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { wrapWithIndent } from '../../../base/text/wrap.ts';
import { renderReleases } from '../output/render-releases.ts';
import { rules } from '../rules/index.ts';
import { broker, dledgerGroup, file, fixedBroker } from '../testing/cluster.fixture.ts';
import { releaseAdvice, screenOf } from './advice.fixture.ts';
import { adviceFor } from './advice.ts';
import { adviceWithCommand, hazardCountsText, requiredChangeSentences } from './advice-text.ts';
import { renderIssues } from '../output/render-issues.ts';
import { issuesOfLaterReleases } from './compared-releases.ts';

const recommendation = /minInSyncReplicas ?= ?2/;
const cost = /refuses writes after a failover until its second replica is back/;

const sentencesOf = (text: string) => text.split(/\.\s/).filter((sentence) => recommendation.test(sentence));

function groupOf(size: number, learners = 0, more = {}): Deployment {
  const keys = (i: number) => ({ allAckInSyncStateSet: true, asyncLearner: i >= size, ...more });
  return new Deployment(Array.from({ length: size + learners }, (_, i) => broker(i, keys(i), { version: '5.3.3' })));
}

const recommendations = (cluster: Deployment) =>
  requiredChangeSentences(issuesOfLaterReleases(cluster, '5.5.1')[0]!).flatMap(sentencesOf);
const issuesOf = (cluster: Deployment, from: string) => renderIssues(adviceFor(cluster, from)!, 1000);

test('minInSyncReplicas=2 is recommended only to a group with a spare replica', () => {
  assert.deepEqual([groupOf(1), groupOf(2), groupOf(2, 1)].flatMap(recommendations), []);
  assert.equal(recommendations(groupOf(3)).length, 1);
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

test('the answer fits on a screen of 80 by 24, and states the risk', () => {
  const withProxy = new Deployment([...groupOf(2).files, file('rmq-proxy.json', 'proxy', {})]);
  for (const [cluster, goal] of [
    [groupOf(2)],
    [withProxy],
    [withAccounts, 'controller-mode'],
    [new Deployment(dledgerGroup())],
  ] as const)
    for (const from of ['4.9.7', '5.1.0', '5.3.3', '5.5.0']) {
      const advice = adviceFor(cluster, from, goal)!;
      const text = `${wrapWithIndent(hazardCountsText(advice), 80, '')}\n${renderReleases(advice, 80, ['One line.'])}`;
      const lines = text.split('\n');
      // The workaround for the lost topics of 5.3.3 takes three more lines.
      const linesMax = from === '5.3.3' ? 27 : 24;
      assert.ok(lines.length <= linesMax && lines.every(({ length }) => length <= 80), text);
      assert.match(text, /known\sto\sbe\ssafe[^]*\n(Adds|Keeps)[^]*\nRemedy/);
    }
});

test('the answer does not compare the modes', () => {
  assert.doesNotMatch(screenOf(withAccounts, '4.9.7'), /controller mode|DLedger|%/);
});

test('the evidence is that of the compared release in the layout of the files', () => {
  assert.match(screenOf(groupOf(2), '5.3.3'), /^Evidence 5\.5\.1 .* two replicas: losses in \d+ of \d+ simulated/m);
  assert.match(screenOf(new Deployment(dledgerGroup()), '5.5.1'), /^Evidence .* DLedger: losses in/m);
  assert.match(screenOf(groupOf(3), '5.3.1'), /^Evidence 5\.5\.1 .* three replicas and minInSyncReplicas = 2/m);
  assert.match(screenOf(groupOf(3), '5.5.1'), /^Evidence .*5\.5\.1 were not measured/m);
});

test('issues that were only read in the source are listed only on request', () => {
  assert.doesNotMatch(screenOf(groupOf(3), '5.3.3'), /found in the source code/);
  assert.match(issuesOf(groupOf(3), '5.3.3'), /only read in the source:\n- .*found in the source code/);
});

test('advice for fixed roles says that it does not hold for controller mode', () => {
  assert.match(adviceWithCommand(withAccounts)!, /add --goal controller-mode\.$/);
  assert.doesNotMatch(adviceWithCommand(groupOf(2))!, /--goal/);
});

test('a loss through one failure comes before rarer ones, even with a workaround that reduces it', () => {
  for (const cluster of [groupOf(2), groupOf(3, 0, { minInSyncReplicas: 2 })])
    assert.match(screenOf(cluster, '5.3.1'), /^.*\nAdds +5\.5\.1: A master that loses its last slave/);
});

test('a grave issue that the newest release has is stated', () => {
  assert.match(
    releaseAdvice(groupOf(2), '5.5.1'),
    /^Switchlab knows no release after 5\.5\.1\. .*still loses data when a master is cut off/,
  );
});

test('the answer names a grave issue of the running release', () => {
  assert.match(
    screenOf(new Deployment(dledgerGroup()), '5.2.0'),
    /^Removes +5\.2\.0 \(yours\): .* truncated consume queues/m,
  );
});
