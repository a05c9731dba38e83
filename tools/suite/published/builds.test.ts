import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fixIds } from '../../lab/targets/fixes.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import { patchTrial } from '../../model/known-issues/fix-proofs.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { seriesDigest, sourcePatches } from '../../model/known-issues/patches.ts';
import type { RecordedRun } from '../../model/known-issues/recorded-results.ts';
import type { Failover } from '../../model/known-issues/failovers.ts';
import type { Search } from '../../model/known-issues/searches.ts';
import { scenarioWith } from '../conformance/scenario.fixture.ts';
import { fixtureReport } from '../report/fixture/run.ts';
import { builtInScenarios } from '../report/scenarios/scenario-ids.ts';
import type { RunReport } from '../report/types.ts';
import { claimOf } from './claim.ts';
import { chineseClaim, englishClaim } from './claim-text.ts';
import { withClaim } from './pages.ts';
import { publishableRun } from './publishable.ts';
import { unpatchedCauses } from '../../model/known-issues/remaining-causes.ts';
import { resultsPage } from './results-page.ts';
import { publishedBuilds } from './standing.ts';
import { lackingScenarios, summaryTable } from './summary.ts';

const scenario = 'master-replaced/killed';
const hashes = new Map(builtInScenarios().map(({ id }) => [id!, 'now']));
const patches = sourcePatches().flatMap(({ fixes }) => fixes);
const patched = { patches, series: seriesDigest() };
const lost = { verdict: 'deviates', loss: 'yes', issues: ['lone-master-acknowledges'] };

const runOf = (fields: object, ...results: readonly object[]): RecordedRun => ({
  release: '5.5.1',
  purpose: 'suite',
  started: '2026-01-01',
  results: results.map((one) => Object.assign({ scenario, hash: 'now', verdict: 'pass' as const }, one)),
  ...fields,
});
const searchOf = (fields: Partial<Search>): Search => ({
  release: '5.5.1',
  started: '2026-01-01T00:00:00Z',
  seeds: [1],
  commits: ['abc'],
  hardware: 'a machine',
  minutes: 1,
  faults: { paused: 10, killed: 30 },
  unchecked: 2,
  losses: [],
  cleanRuns: [40],
  ...fields,
});
function pageOf(runs: readonly RecordedRun[], searches: readonly Search[] = []): string {
  const published = publishedBuilds(hashes, runs);
  return resultsPage(published, searches, claimOf(searches, [], published));
}
const publish = (fields: Partial<RunReport>) =>
  publishableRun(
    {
      ...fixtureReport([{ ...scenarioWith('x'), commit: 'abc' }]),
      target: 'apache:5.5.1',
      profile: 'tuned',
      ...fields,
    },
    false,
  );

test('a patched distribution and the same patches on the jars from Maven are one build, and rules make another', () => {
  const dist = { target: 'dist:/home/me/mq,apache:4.9.7', distributionOf: '5.5.1' };
  const runs = [
    publish({ ...patched, fixes: fixIds() }),
    publish({ ...dist, ...patched }),
    publish({ ...patched, fixes: patches }),
    publish(dist),
    publish({ fixes: fixIds() }),
  ];
  const name = `5.5.1 with patches ${seriesDigest()}`;
  assert.deepEqual(
    publishedBuilds(hashes, runs).map((one) => [buildName(one.runs[0]!), one.runs.length]),
    [
      ['5.5.1', 1],
      [name, 2],
      [`${name} and Byteman rules`, 1],
      ['5.5.1 with Byteman rules', 1],
    ],
  );
  assert.equal(runs[1]!.target, 'dist:rocketmq-5.5.1,apache:4.9.7');
});

test('a fork, or another series than the current one, is not published', () => {
  assert.throws(() => publish({ target: 'dist:fork' }), /only Apache releases/);
  for (const series of ['other', undefined]) {
    assert.throws(() => publish({ patches, series }), /current series/);
    assert.deepEqual(publishedBuilds(hashes, [runOf({ patches, series }, {})]), []);
  }
});

test('in every build, a later pass hides no current loss', () => {
  for (const [first, later] of [
    [{}, {}],
    [patched, patched],
    [{ fixes: ['a'] }, { fixes: ['a', 'b'] }],
  ] as const) {
    const published = publishedBuilds(hashes, [runOf(first, lost), runOf(later, {})]);
    assert.match(summaryTable(published)[2]!, /\| \d+ \| 1 \| 0 \| 1 \| 0 \| 0 \| 0 \| 1 \|$/);
  }
});

test('a result of an edited scenario, or without a hash, is only evidence of its cause', () => {
  for (const hash of ['before', undefined]) {
    const runs = [runOf({}, { ...lost, hash })];
    const published = publishedBuilds(hashes, runs);
    assert.match(summaryTable(published)[2]!, /(\| 0 ){7}\|$/);
    assert.ok(lackingScenarios('5.5.1', published[0]!.standings).includes(scenario));
    assert.match(pageOf(runs), /lone-master-acknowledges\S* \| earlier \|/);
  }
  const isLacking = (result: object) =>
    lackingScenarios('5.5.1', publishedBuilds(hashes, [runOf({}, result)])[0]!.standings).includes(scenario);
  assert.deepEqual([isLacking({}), isLacking({ verdict: 'inconclusive' })], [false, true]);
});

test('the results page has one row for each cause, and names a loss that has none', () => {
  const lone = { ...lost, issues: ['lone-master-acknowledges', 'silent-slave-stalls-sends'] };
  const results = [
    lone,
    { ...lone, scenario: 'disconnected-master-acknowledges-nothing' },
    { scenario: 'killed-after-truncation', verdict: 'fail', loss: 'yes' },
  ];
  const [, losses, others] = pageOf([runOf({}, ...results), runOf({ release: '5.3.3' }, {})]).split('\n## ');
  const rows = losses!.split('\n').filter((line) => line.startsWith('| A '));
  assert.equal(rows.length, 1);
  assert.match(rows[0]!, /\| 2 \| not affected \| `disconnected-master-acknowledges-nothing` \| no report found/);
  assert.match(losses!, /`killed-after-truncation` on 5\.5\.1, which \*\*lost messages/);
  assert.match(others!, /silent-slave-stalls-sends.* \| 2 \| not seen \|/);
});

test('the results page lists the losses that have no patch, no rules, or incomplete rules', () => {
  const [ofPatches, ofRules] = pageOf([runOf({}, {})])
    .split('\n## ')
    .slice(-2);
  assert.equal(ofPatches!.match(/^- /gm)!.length, unpatchedCauses().length);
  assert.match(ofRules!, /\[No rules\]\S*timer-progress-overtakes-log/);
  assert.match(ofRules!, /\[The rules are incomplete\]\S*replaced-master-skips-its-slaves/);
  assert.doesNotMatch(ofPatches! + ofRules!, /lone-master-acknowledges/);
});

test('without a search of exactly the current patches, nothing is claimed', () => {
  const others = [{}, { ...patched, series: 'other' }, { ...patched, fixes: fixIds() }].map(searchOf);
  const claim = claimOf(others, [], []);
  assert.match(englishClaim(claim), /^No \[search\].* nothing is claimed/);
  assert.match(chineseClaim(claim), /不作任何结论/);
  assert.doesNotMatch(englishClaim(claim), /lost no/);
});

test('the claim names the build, the faults since the last loss, all other losses, and the remaining causes', () => {
  const loss = { after: ['killed'], issues: ['lone-master-acknowledges'] };
  const searches = [
    searchOf({ ...patched, started: '2026-01-02T00:00:00Z' }),
    searchOf({ ...patched, losses: [loss], cleanRuns: [32, 7] }),
    searchOf({ losses: [loss], cleanRuns: [30, 9] }),
  ];
  const runs = [runOf(patched, lost)];
  const claim = claimOf(searches, [], publishedBuilds(hashes, runs));
  const figures = (text: string) =>
    text
      .replaceAll(seriesDigest(), 'X')
      .replaceAll('5.5.1', '')
      .match(/\d+|X|`\w+`/g)!;
  const causes = String(unpatchedCauses().length);
  const wanted = ['X', '47', '80', '2', '`killed`', '`paused`', '1', '4', '1', '1', causes, '30', '40'];
  assert.deepEqual(figures(englishClaim(claim)), wanted);
  assert.deepEqual(figures(chineseClaim(claim)), wanted);
  assert.match(pageOf(runs, searches), /patches \w+ \| 2 \| 80 \| 1 \| 4 \| 47 \| 47 \|[^]*1 × \[lone-master/);
});

test('the claim names only the settings that every search of the build had', () => {
  const named = (...all: Search['settings'][]) => {
    const claim = claimOf(
      all.map((settings) => searchOf({ ...patched, settings })),
      [],
      [],
    );
    return [englishClaim(claim), chineseClaim(claim)].map((text) => text.match(/\w+=\w+/g)?.join());
  };
  assert.deepEqual(named(['a=1', 'b=2'], ['b=2']), ['b=2', 'b=2']);
  assert.deepEqual(named(['a=1'], undefined), [undefined, undefined]);
});

test('only the marked block of a README is replaced, and a README without one is an error', () => {
  const readme = (claim: string) => `a\n<!-- claim: generated -->\n${claim}\n<!-- end of claim -->\nb`;
  assert.equal(withClaim(readme('old\n\nlines'), 'new $&'), readme('new $&'));
  assert.throws(() => withClaim('a', 'new'), /README/);
});

test('the claim counts neither an unknown nor a suspected loss, nor lost topics, as no loss', () => {
  const searches = [searchOf({ ...patched, cleanRuns: [3, 4] })];
  const longLived = { ordinal: 1, hasTypedTopics: true, oneCopy: 'unknown' } as const;
  const event = { release: '5.5.1', ...patched, layout: 'pair', failure: 'master killed', lost: 'unknown' };
  const events = [12, 'unknown'].map((lostTopics) => Object.assign({ longLived: { ...longLived, lostTopics } }, event));
  const runs = [runOf(patched, { verdict: 'deviates', loss: 'unknown' })];
  const text = englishClaim(claimOf(searches, events as unknown as Failover[], publishedBuilds(hashes, runs)));
  assert.match(
    text,
    /In 1 check, something else failed or messages were missing.* in 1 of 1 measured failovers\..*could not be checked: 2\./,
  );
  assert.doesNotMatch(text, /of 1 scenarios/);
});

test('a failover that kept its messages is unchecked if its topics could not be read', () => {
  const event = { release: '5.5.1', layout: 'pair', failure: 'master killed', lost: 0 };
  const events = [{}, patched].flatMap((build) =>
    [0, 'unknown'].map((lostTopics) => Object.assign({ longLived: { lostTopics } }, event, build)),
  );
  const { failovers, bestStock } = claimOf([], events as unknown as Failover[], []);
  assert.deepEqual([failovers.runs, failovers.unchecked, bestStock!.runs, bestStock!.unchecked], [1, 1, 1, 1]);
});

test('the claim does not count a scenario that ran only the old release', () => {
  const runs = [runOf(patched, { ...lost, releases: ['4.9.7'] })];
  assert.equal(claimOf([], [], publishedBuilds(hashes, runs)).scenarios.of, 0);
});

test('the claim names stops of writes and unexplained failures, and that typed topics were left out', () => {
  const event = { layout: 'pair', failure: 'master killed', lost: 0, stopped: 'unending', unexplained: true };
  const events = [
    { ...event, release: '5.5.1', ...patched },
    { ...event, release: '5.3.3' },
  ];
  const claim = claimOf([], events as unknown as Failover[], []);
  assert.equal(englishClaim(claim).match(/did not resume in 1\. A failure is unexplained in 1\./g)?.length, 2);
  assert.equal(chineseClaim(claim).match(/1 次写入没有恢复。有 1 次出现原因不明/g)?.length, 2);
  assert.match(englishClaim(claim), /two replicas and no typed topics/);
});

test("a patch's runs count only if the build had today's text of its patches", () => {
  const first = sourcePatches()[0]!;
  const issue = knownIssues().find(({ id }) => id === first.fixes[0])!;
  const countOn = (build: object) =>
    patchTrial(issue, [runOf(build, { scenario: issue.proof!.scenario })]).outcomes.length;
  const alone = { patches: first.fixes, series: seriesDigest([first]) };
  assert.deepEqual([patched, alone, { patches }, { patches, series: 'older' }, {}].map(countOn), [1, 1, 0, 0, 0]);
});

test('the search of an earlier series has a row of its own, and adds nothing to the claim', () => {
  const page = pageOf([runOf({}, {})], [searchOf({ patches, series: 'older' })]);
  assert.match(page, /\| 5\.5\.1 with patches older \(an earlier series\) \| 1 \| 40 \|/);
  assert.match(page, /nothing is claimed for that build/);
});
