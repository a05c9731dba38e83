import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fixIds } from '../../lab/targets/fixes.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import { patchOutcomes } from '../../model/known-issues/fix-proofs.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { seriesDigest, sourcePatches } from '../../model/known-issues/patches.ts';
import type { RecordedRun } from '../../model/known-issues/recorded-results.ts';
import type { RecordedSearch } from '../../model/known-issues/searches.ts';
import { scenarioWith } from '../../suite/conformance/scenario.fixture.ts';
import { failedStepWith } from '../../suite/report/fixture/failed.ts';
import { fixtureReport } from '../../suite/report/fixture/run.ts';
import { builtInScenarios } from '../../suite/report/scenarios/scenario-ids.ts';
import type { RunReport } from '../../suite/report/types.ts';
import { insertGeneratedTables } from './pages.ts';
import { publishableRun } from '../../suite/published/publishable.ts';
import { unpatchedLossCauses } from '../../model/known-issues/remaining-causes.ts';
import { compactResult } from '../../suite/published/record.ts';
import { buildSections, shownSuiteBuilds } from './build-results.ts';
import { unpatchedLossesText } from './patch-tables.ts';
import { searchesTable } from './search-tables.ts';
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
const pageOf = (runs: readonly RecordedRun[]) => buildSections(shownSuiteBuilds(hashes, runs));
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

test('a result of an edited scenario, or without a hash, does not count', () => {
  for (const hash of ['before', undefined]) {
    const runs = [runOf({}, { ...lost, hash })];
    const published = publishedBuilds(hashes, runs);
    assert.match(summaryTable(published)[2]!, /(\| 0 ){8}\|$/);
    assert.ok(scenariosWithoutResult('5.5.1', published[0]!.standings).includes(scenario));
    assert.doesNotMatch(pageOf(runs), /lone-master-acknowledges/);
  }
  const isLacking = (result: object) =>
    scenariosWithoutResult('5.5.1', publishedBuilds(hashes, [runOf({}, result)])[0]!.standings).includes(scenario);
  assert.deepEqual([isLacking({}), isLacking({ verdict: 'inconclusive' })], [false, true]);
});

test('a build has the number of scenarios for each cause, and the command of a loss that has none', () => {
  const lone = { ...lost, issues: ['lone-master-acknowledges', 'silent-slave-stalls-sends'] };
  const results = [
    lone,
    { ...lone, scenario: 'disconnected-master-acknowledges-nothing' },
    { scenario: 'killed-after-truncation', verdict: 'fail', loss: 'yes' },
  ];
  const [failing, passing] = pageOf([runOf({}, ...results), runOf({ release: '5.3.3' }, {})]).split('\n### ');
  assert.match(failing!, /can lose messages[^[]*\[lone-master-acknowledges\]\S* \(2\)\.\n/);
  assert.match(failing!, /Other known issues[^[]*\[silent-slave-stalls-sends\]\S* \(2\)\.\n/);
  assert.match(
    failing!,
    /\| failed; older checks; \*\*lost data\*\* \| `npm run conformance -- killed-after-truncation --target 5\.5\.1 /,
  );
  assert.doesNotMatch(passing!, /known issue/i);
});

test('a known loss in one run does not hide an unexplained failure in another', () => {
  const runs = [runOf({}, lost), runOf({}, { verdict: 'fail' })];
  assert.match(summaryTable(publishedBuilds(hashes, runs))[2]!, /\| 1 \| 0 \| 0 \| 1 \| 0 \| 0 \| 1 \| 0 \|$/);
  assert.match(pageOf(runs), /\| failed; older checks \| `npm run conformance -- master-replaced\/killed /);
});

test('a cause that an audit only noted is listed', () => {
  const page = pageOf([runOf({}, { noted: ['silent-slave-stalls-sends'] })]);
  assert.match(page, /only noted.*\[silent-slave-stalls-sends\]\S* \(1\)/);
});

test('the page about the patches lists the losses that have no patch', () => {
  const text = unpatchedLossesText();
  for (const { id } of unpatchedLossCauses()) assert.ok(text.includes(`[${id}]`), id);
  assert.doesNotMatch(text, /lone-master-acknowledges/);
});

test('the row of a build adds up only its own searches, and counts a partly explained loss as unexplained', () => {
  const loss = { after: ['killed'], issues: ['lone-master-acknowledges'] };
  const failures = [{ after: [], failed: ['replica-log differs'], issues: [] }];
  const searches = [
    searchOf({ ...patched, started: '2026-01-02T00:00:00Z', failures }),
    searchOf({ ...patched, losses: [loss, { ...loss, unexplained: 'timers' }] }),
    searchOf({ ...patched, fixes: fixIds() }),
    searchOf({}),
  ];
  assert.ok(searchesTable(searches).includes(`${seriesDigest()} | 80 | 4 | 2 | 1 | 1 |`));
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
    assert.match(pageOf(runs), /\*\*messages were missing\*\* \| `npm run conformance -- master-replaced\/killed /);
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

test('the digest covers the code of a patch, and not its message', () => {
  const first = sourcePatches()[0]!;
  assert.ok(first.code.startsWith('@file ') && !first.code.includes(first.subject));
  assert.notEqual(seriesDigest([{ ...first, code: `${first.code}x` }]), seriesDigest([first]));
});

test('the runs and searches of a superseded series or with Byteman rules are not shown', () => {
  for (const build of [{ patches, series: 'older' }, { fixes: ['a'] }]) {
    assert.equal(pageOf([runOf({}, {}), runOf(build, lost)]), pageOf([runOf({}, {})]));
    assert.equal(searchesTable([searchOf(build)]), searchesTable([]));
  }
});
