import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fixIds } from '../../lab/targets/fixes.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { isStock } from '../../model/known-issues/builds.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import {
  allRecordedRuns,
  type RecordedResult,
  type RecordedRun,
  recordedRuns,
} from '../../model/known-issues/recorded-results.ts';
import { printedRun } from '../../suite/report/fixture/printed.ts';
import { scenariosWithId } from '../../suite/report/scenarios/scenario-ids.ts';
import type { RunReport, ScenarioResult } from '../../suite/report/types.ts';
import { changeFromBaseline, withBaselineComparison, publishedBaseline } from '../../suite/published/compare.ts';
import { publishableRun } from '../../suite/published/publishable.ts';
import { publishedReleases } from '../../suite/published/standing.ts';
import { buildSections } from './build-results.ts';
import { statementColumns } from './statement-columns.ts';
import { statementsPage } from './statements-page.ts';
import { summaryTable } from './summary.ts';

/** A known issue always fails this scenario on 5.5.0. */
const always = {
  scenario: 'offsets-survive-failover',
  verdict: 'deviates',
  issues: ['consumer-offsets-not-copied'],
} as const;
const row = (fields: object): RecordedResult => ({ scenario: 'x', verdict: 'pass', ...fields });
const runOn = (release: string, ...results: readonly object[]): RecordedRun => ({
  release,
  purpose: 'suite',
  started: '2026-01-01',
  target: `apache:${release}`,
  seed: 1,
  results: results.map(row),
});
const standingOf = (...results: readonly object[]) =>
  [...publishedReleases(results.map((result) => runOn('5.5.0', result)))[0]!.standings.values()][0]!;

const passed = {
  id: 'x',
  uri: 'features/x.feature',
  line: 1,
  name: 'the master is replaced',
  verdict: 'pass',
  durationMs: 1,
  commit: 'abc',
  failure: null,
  deviation: null,
  ...Object.fromEntries(['requirements', 'steps', 'observations', 'broken'].map((key) => [key, []])),
} as unknown as ScenarioResult;
const reportOf = (fields: object) =>
  ({
    run: 'r',
    target: 'apache:5.5.1',
    guest: null,
    profile: 'tuned',
    seed: 1,
    startedMs: 0,
    durationMs: 0,
    scenarios: [passed],
    ...fields,
  }) as unknown as RunReport;

test('the worst of several results is published, and results that differ depend on timing', () => {
  const lost = { verdict: 'inconclusive', loss: 'yes' };
  const summary = (...results: object[]) => {
    const { verdict, loss, dependsOnTiming } = standingOf(...results);
    return [verdict, loss === 'yes', dependsOnTiming];
  };
  assert.deepEqual(summary({ verdict: 'inconclusive' }, {}), ['pass', false, false]);
  assert.deepEqual(summary({ verdict: 'fail' }, {}), ['fail', false, true]);
  assert.deepEqual(summary(lost, { verdict: 'fail' }, {}), ['inconclusive', true, true]);
  assert.deepEqual(summary(always), ['deviates', false, false]);
  assert.deepEqual(summary({ ...always, scenario: 'x' }), ['deviates', false, true]);
});

test('a failure is unchanged only if it is the same failure, and fixed only if it always occurred', () => {
  const unexplained = { verdict: 'fail', findings: ['timeout a'] };
  const cases: [before: object, now: object, change: string][] = [
    [{}, {}, 'unchanged'],
    [{}, unexplained, 'new-failure'],
    [{}, always, 'new-failure'],
    [{}, { loss: 'yes' }, 'new-failure'],
    [always, always, 'unchanged'],
    [always, { ...always, loss: 'yes' }, 'new-failure'],
    [always, { ...always, issues: ['other'] }, 'new-failure'],
    [always, unexplained, 'new-failure'],
    [unexplained, unexplained, 'unchanged'],
    [unexplained, { ...unexplained, findings: ['timeout b'] }, 'new-failure'],
    [always, {}, 'fixed'],
    [{ ...always, scenario: 'x' }, {}, 'passed-this-time'],
    [always, { verdict: 'inconclusive' }, 'not-compared'],
    [{ verdict: 'unsupported' }, {}, 'not-compared'],
  ];
  for (const [before, now, change] of cases)
    assert.equal(changeFromBaseline(standingOf(before), row(now)), change, JSON.stringify([before, now]));
  assert.equal(changeFromBaseline(undefined, row({})), 'not-compared');
});

test('a known issue is not new if a bug that the build has fixed ended every run of the baseline', () => {
  const hiding = 'lone-master-acknowledges';
  const hidden = 'lone-master-gives-out-unconfirmed';
  const before = { verdict: 'deviates', issues: [hiding] } as const;
  const now = row({ verdict: 'deviates', issues: [hidden] });
  assert.equal(changeFromBaseline(standingOf(before), now, [hidden]), 'unchanged');
  assert.equal(changeFromBaseline(standingOf(before), now, [hiding, hidden]), 'new-failure');
  assert.equal(changeFromBaseline(standingOf(before), now), 'new-failure');
  assert.equal(changeFromBaseline(standingOf({ ...before, inAudit: [hiding] }), now, [hidden]), 'new-failure');
  const losing = { ...now, loss: 'yes', losses: [{ kind: 'message', count: 5 }] };
  assert.equal(changeFromBaseline(standingOf(before), row(losing), [hidden]), 'new-failure');
  assert.equal(
    changeFromBaseline(standingOf(before), row({ verdict: 'fail', findings: ['x'] }), [hidden]),
    'new-failure',
  );
});

test('a build is compared with the nearest published release, and the summary begins with that', () => {
  const published = publishedReleases([runOn('5.5.1', { verdict: 'fail' }), runOn('5.3.3', {})]);
  const onTarget = (target: string, result = passed) =>
    withBaselineComparison([result], publishedBaseline(parseTargets(target), published))[0]!;
  const nearest = ['5.1.4', '5.3.4', '5.4.0', '5.5.0', '5.6.0', 'reference'].map(
    (release) => onTarget(release).published?.release,
  );
  assert.deepEqual(nearest, ['5.3.3', '5.3.3', '5.3.3', '5.5.1', '5.5.1', undefined]);
  assert.equal(onTarget('5.6.0', { ...passed, uri: '../mine.feature' }).published, undefined);
  assert.match(
    printedRun(reportOf({ scenarios: [onTarget('5.6.0')] })),
    /\nCompared with the published results of 5\.5\.1: 0 new failures, 1 fixed, 0 unchanged\.\n {2}Fixed: x\n/,
  );
});

test('only a run that a reader could repeat is published', () => {
  const { release, results } = publishableRun(reportOf({}), false);
  assert.deepEqual([release, results], ['5.5.1', [{ scenario: 'x', verdict: 'pass', steps: 'pass', commit: 'abc' }]]);
  const refused = [
    { target: 'reference' },
    { guest: 'reference' },
    { roles: { broker: 'reference' } },
    { profile: 'documented' },
    { fixes: fixIds().slice(1) },
    { scenarios: [{ ...passed, commit: 'abc-dirty' }] },
    { scenarios: [{ ...passed, uri: 'mine.feature' }] },
  ];
  for (const fields of refused) assert.throws(() => publishableRun(reportOf(fields), false), /cannot be published/);
  assert.throws(() => publishableRun(reportOf({}), true), /--no-endings/);
});

test('a run with fixes is no baseline', () => {
  assert.ok(!allRecordedRuns().every(isStock) && recordedRuns().every(isStock));
});

test('the page lists data loss with a command, and never counts a scenario without a result as passed', () => {
  const page = statementsPage(
    statementColumns(publishedReleases([runOn('5.5.0', { ...always, steps: 'deviates', loss: 'yes' })]), []),
  );
  assert.match(page, /These do not hold[^#]*\[CTL-REG-21\].* \| 5\.5\.0 \| \[consumer-offsets-not-copied/);
  assert.match(page, /`npm run conformance -- offsets-survive-failover --target 5\.5\.0 --seed 1 --ending none`/);
  assert.doesNotMatch(page, /(\||<br>|otherwise) ?holds/);
});

test('recorded results name existing scenarios and known issues', () => {
  const issueIds = new Set(knownIssues().map(({ id }) => id));
  for (const { scenario, issues = [], noted = [] } of allRecordedRuns().flatMap(({ results }) => results)) {
    assert.notEqual(scenariosWithId(scenario).length, 0, scenario);
    for (const id of [...issues, ...noted]) assert.ok(issueIds.has(id), id);
  }
});

test('a loss is unchanged only in the same phase, and at a similar size', () => {
  const lost = (loss: object, ending?: string) => ({
    verdict: 'deviates',
    issues: ['one'],
    inAudit: ['one'],
    ending,
    loss: 'yes',
    losses: [{ kind: 'message', count: 20, ...loss }],
  });
  const unexplained = { verdict: 'fail', findings: ['loss'] };
  const inEnding = lost({ ending: 'killed' }, 'killed');
  const cases: [before: object, now: object, change: string][] = [
    [lost({ step: 5 }), lost({ step: 5, count: 60 }), 'unchanged'],
    [lost({ step: 5, count: 33 }), lost({ step: 5, count: 1619 }), 'larger-loss'],
    [lost({ step: 5 }), { ...lost({ step: 5, count: 182 }), issues: ['two'], inAudit: ['two'] }, 'new-failure'],
    [{ ...lost({ step: 5 }), ...unexplained }, { ...lost({ step: 5, count: 60 }), ...unexplained }, 'unchanged'],
    [{ ...lost({ step: 5 }), ...unexplained }, { ...lost({ step: 5, count: 182 }), ...unexplained }, 'new-failure'],
    [lost({ step: 5 }), lost({ step: 9 }), 'new-failure'],
    [lost({ step: 5 }), lost({ step: 5, kind: 'timer' }), 'new-failure'],
    [inEnding, lost({ step: 5 }), 'new-failure'],
    [{ ending: 'killed' }, inEnding, 'new-failure'],
    [{ ending: 'planned' }, inEnding, 'not-compared'],
    [{ ...inEnding, losses: undefined }, lost({ step: 5 }), 'not-compared'],
    [{}, { verdict: 'deviates', issues: ['one'], inAudit: ['one'], ending: 'killed' }, 'unchanged'],
    [{ ...inEnding, steps: 'pass' }, { ending: 'planned' }, 'passed-this-time'],
  ];
  for (const [before, now, change] of cases)
    assert.equal(changeFromBaseline(standingOf(before), row(now)), change, JSON.stringify([before, now]));
});

test('no published result is a new failure against its own release, or passes with lost messages', () => {
  for (const { standings } of publishedReleases())
    for (const standing of standings.values())
      for (const result of standing.results) {
        assert.notEqual(changeFromBaseline(standing, result), 'new-failure', result.scenario);
        assert.ok(result.verdict !== 'pass' || result.loss !== 'yes', result.scenario);
      }
});

test('a loss in the final audit is listed with its cause, and that of other servers is no result of the release', () => {
  const inAudit = { ...always, inAudit: always.issues, steps: 'pass', loss: 'yes', losses: [{ kind: 'message' }] };
  const page = buildSections(publishedReleases([runOn('5.5.0', inAudit)]));
  assert.match(page, /can lose messages.*consumer-offsets-not-copied\) \(1\)/);
  const ofOthers = publishedReleases([runOn('5.5.0', { ...inAudit, releases: ['4.9.7'] })]);
  assert.match(summaryTable(ofOthers)[2]!, /^\| 5\.5\.0 \| \d+ (\| 0 ){8}\|$/);
});
