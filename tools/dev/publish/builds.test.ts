import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fixIds } from '../../lab/targets/fixes.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import { patchOutcomes } from '../../model/known-issues/fix-proofs.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { seriesDigest, sourcePatches } from '../../model/known-issues/patches.ts';
import type { RecordedRun } from '../../model/known-issues/recorded-results.ts';
import type { RecordedSearch } from '../../model/known-issues/searches.ts';
import { recordedSimulations } from '../../model/known-issues/simulations.ts';
import { scenarioWith } from '../../suite/conformance/scenario.fixture.ts';
import { failedStepWith } from '../../suite/report/fixture/failed.ts';
import { fixtureReport } from '../../suite/report/fixture/run.ts';
import { builtInScenarios } from '../../suite/report/scenarios/scenario-ids.ts';
import type { RunReport } from '../../suite/report/types.ts';
import { insertGeneratedTables } from './pages.ts';
import { publishableRun } from '../../suite/published/publishable.ts';
import { unpatchedLossCauses } from '../../model/known-issues/remaining-causes.ts';
import { compactResult } from '../../suite/published/record.ts';
import { resultsPage } from './results-page.ts';
import { publishedBuilds } from '../../suite/published/standing.ts';
import { scenariosWithoutResult, summaryTable } from './summary.ts';

const scenario = 'master-replaced/killed';
const hashes = new Map(builtInScenarios().map(({ id }) => [id!, 'now']));
const patches = sourcePatches().flatMap(({ fixes }) => fixes);
const patched = { patches, series: seriesDigest() };
const lost = { verdict: 'deviates', loss: 'yes', issues: ['lone-master-acknowledges'] };

const runOf = (fields: object, ...results: readonly object[]): RecordedRun => ({
  release: '5.5.1',
  purpose: 'suite',
  started: '2026-01-01',
  results: results.map((result) => Object.assign({ scenario, hash: 'now', verdict: 'pass' as const }, result)),
  ...fields,
});
const searchOf = (fields: Partial<RecordedSearch>): RecordedSearch => ({
  release: '5.5.1',
  started: '2026-01-01T00:00:00Z',
  seeds: [1],
  failures: [],
  allowed: 0,
  commits: ['abc'],
  hardware: 'a machine',
  minutes: 1,
  faults: { paused: 10, killed: 30 },
  unchecked: 2,
  losses: [],
  cleanRuns: [40],
  ...fields,
});
function pageOf(runs: readonly RecordedRun[], searches: readonly RecordedSearch[] = []): string {
  return resultsPage(hashes, runs, searches);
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
    publishedBuilds(hashes, runs).map((build) => [buildName(build.runs[0]!), build.runs.length]),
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
    assert.match(summaryTable(published)[2]!, /\| \d+ \| 1 \| 0 \| 1 \| 0 \| 0 \| 0 \| 1 \| 0 \|$/);
  }
});

test('a result of an edited scenario, or without a hash, is only evidence of its cause', () => {
  for (const hash of ['before', undefined]) {
    const runs = [runOf({}, { ...lost, hash })];
    const published = publishedBuilds(hashes, runs);
    assert.match(summaryTable(published)[2]!, /(\| 0 ){8}\|$/);
    assert.ok(scenariosWithoutResult('5.5.1', published[0]!.standings).includes(scenario));
    assert.match(pageOf(runs), /lone-master-acknowledges\S* \| earlier \|/);
  }
  const isLacking = (result: object) =>
    scenariosWithoutResult('5.5.1', publishedBuilds(hashes, [runOf({}, result)])[0]!.standings).includes(scenario);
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
  const rows = losses!.split('\n').filter((line) => line.startsWith('| ['));
  assert.equal(rows.length, 1);
  assert.match(rows[0]!, /\| 2 \| unaffected \| `disconnected-master-acknowledges-nothing` \|/);
  assert.match(losses!, /`killed-after-truncation` on 5\.5\.1, which \*\*lost messages/);
  assert.match(others!, /silent-slave-stalls-sends.* \| 2 \| not seen \|/);
});

test('a cause that an audit noted does not count as unseen', () => {
  const ids = ['silent-slave-stalls-sends'];
  const page = pageOf([runOf({}, { verdict: 'deviates', issues: ids }), runOf({ release: '5.3.3' }, { noted: ids })]);
  assert.match(page, /silent-slave-stalls-sends.* \| 1 \| noted \|/);
});

test('the results page lists the losses that have no patch', () => {
  const section = pageOf([runOf({}, {})])
    .split('\n## ')
    .at(-2)!;
  for (const { id } of unpatchedLossCauses()) assert.ok(section.includes(`[${id}]`), id);
  assert.doesNotMatch(section, /lone-master-acknowledges/);
});

test('the row of a build adds up only its own searches, and names only the settings that all of them had', () => {
  const loss = { after: ['killed'], issues: ['lone-master-acknowledges'] };
  const searches = [
    searchOf({ ...patched, started: '2026-01-02T00:00:00Z', settings: ['a=1', 'b=2'] }),
    searchOf({ ...patched, losses: [loss], cleanRuns: [32, 7], settings: ['b=2'] }),
    searchOf({ ...patched, fixes: fixIds() }),
    searchOf({}),
  ];
  const page = pageOf([runOf({}, {})], searches);
  assert.ok(page.includes(`${seriesDigest()} | 2 | 80 | 1 | 0 | 0 | 4 | 0 | 47 |`));
  assert.match(page, /1 × \[lone-master.*\n- Run with: `b=2`;/);
});

test('every build shows its diverged replicas and allowed losses, which may be unknown', () => {
  const failures = [{ after: [], failed: ['replica-log differs'], issues: [], diverged: true as const }];
  for (const build of [{}, patched]) {
    const page = (fields: Partial<RecordedSearch>) =>
      pageOf([runOf({}, {})], [searchOf({ ...build, cleanRuns: [3, 4], ...fields })]);
    const unknown = [{ after: [], failed: [], issues: [], diverged: 'unknown' as const }];
    assert.ok(page({ failures: unknown, allowed: 'unknown' }).includes('| 40 | 0 | 1 | unknown | 2 | unknown | 4 |'));
    assert.match(page({ failures, allowed: 51 }), /\| 40 \| 0 \| 1 \| 1 \| 2 \| 51 \| 4 \|[^]*replica-log differs/);
  }
});

test('only the marked blocks of a page are replaced, and a missing marker or table is an error', () => {
  const block = (name: string, table: string) => `a\n<!-- generated: ${name} -->\n${table}\n<!-- end -->\nb`;
  const tables = { x: 'new $&', y: 'other' };
  assert.equal(
    insertGeneratedTables(block('x', 'old\n\nlines') + block('y', ''), tables),
    block('x', tables.x) + block('y', tables.y),
  );
  for (const text of ['a', `<!-- generated: x -->\nprose\n${block('y', '')}`])
    assert.throws(() => insertGeneratedTables(text, tables), /needs the lines/);
  assert.throws(() => insertGeneratedTables(block('z', ''), tables), /no table "z"/);
});

test('a scenario that ran only the old release does not count', () => {
  const runs = [runOf(patched, { ...lost, releases: ['4.9.7'] })];
  assert.match(summaryTable(publishedBuilds(hashes, runs))[2]!, /(\| 0 ){8}\|$/);
});

test('no later result hides unexplained missing messages', () => {
  const step = failedStepWith([{ check: 'pop-delivered', count: 40, dependsOnTiming: true }], 'ConditionFailure', true);
  const recorded = compactResult(scenarioWith(scenario, step));
  for (const later of [{}, lost]) {
    const runs = [runOf({}, recorded), runOf({}, later)];
    const published = publishedBuilds(hashes, runs);
    assert.notEqual(published[0]!.standings.get(scenario)!.verdict, 'pass');
    assert.match(summaryTable(published)[2]!, /\| 1 \|$/);
    assert.match(pageOf(runs), /killed` on 5\.5\.1, in which \*\*messages were missing/);
    assert.ok(!scenariosWithoutResult('5.5.1', published[0]!.standings).includes(scenario));
  }
});

test("a patch's runs count only if the build had today's code of its patches", () => {
  const first = sourcePatches()[0]!;
  const issue = knownIssues().find(({ id }) => id === first.fixes[0])!;
  const countOn = (build: object) => patchOutcomes(issue, [runOf(build, { scenario: issue.proof!.scenario })]).size;
  const alone = { patches: first.fixes, series: seriesDigest([first]) };
  assert.deepEqual([patched, alone, { patches }, { patches, series: 'older' }, {}].map(countOn), [1, 1, 0, 0, 0]);
});

test('only the present series is compared with the stock release', () => {
  const page = pageOf([runOf({}, {}), runOf({ patches, series: 'withdrawn' }, lost), runOf(patched, {})]);
  assert.doesNotMatch(page, /patches withdrawn|These exceed the worst on stock/);
  assert.match(page, new RegExp(`and 5.5.1 with patches ${seriesDigest()}.*\\n.*No failure or loss exceeds`));
});

test('the digest covers the code of a patch, and not its message', () => {
  const first = sourcePatches()[0]!;
  assert.ok(first.code.startsWith('@file ') && !first.code.includes(first.subject));
  assert.notEqual(seriesDigest([{ ...first, code: `${first.code}x` }]), seriesDigest([first]));
});

test('the simulated losses of a superseded series are mentioned without its name', () => {
  const page = resultsPage(hashes, [runOf({}, {})], [], recordedSimulations());
  assert.match(page, /Withdrawn patch series lost protected messages/);
  assert.doesNotMatch(page, /46c522e8/);
});

test('the runs and searches of a superseded series or with Byteman rules are not shown', () => {
  const runs = [runOf({}, {}), runOf({ patches, series: 'older' }, lost)];
  const page = pageOf(runs);
  assert.equal(page, pageOf([runs[0]!], [searchOf({ patches, series: 'older' })]));
  assert.match(page, /\*\*The present series.* has no published run/);
  assert.doesNotMatch(page, /lone-master-acknowledges/);
  assert.doesNotMatch(pageOf([...runs, runOf(patched, {})]), /has no published run/);
  assert.equal(pageOf([...runs, runOf({ fixes: ['a'] }, lost)], [searchOf({ fixes: ['a'] })]), page);
});

test('a part of the suite says nothing about a cause whose scenario it did not decide', () => {
  const cellAfter = (result: object) =>
    /lone-master-acknowledges\S* \| 1 \| ([\w ]+) \|/.exec(pageOf([runOf({}, lost), runOf(patched, result)]))![1];
  const results = [{ scenario: 'unclean-election' }, { verdict: 'inconclusive' }, {}];
  assert.deepEqual(results.map(cellAfter), ['not run', 'not run', 'patched']);
});
