import assert from 'node:assert/strict';
import { test } from 'node:test';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import type { RecordedRun } from '../../model/known-issues/recorded-results.ts';
import { scenarioWith } from '../../suite/conformance/scenario.fixture.ts';
import { failedStepWith } from '../../suite/report/fixture/failed.ts';
import { fixtureReport } from '../../suite/report/fixture/run.ts';
import { renderHtml } from '../../suite/report/html/page.ts';
import { printedRun, verboseRun } from '../../suite/report/fixture/printed.ts';
import { renderStepSummary } from '../../suite/report/outputs/github.ts';
import { builtInScenarios, scenariosWithId } from '../../suite/report/scenarios/scenario-ids.ts';
import { statementsOfRun, withStatements } from '../../suite/report/statements/of-run.ts';
import { idsOfStep, stepIds } from '../../suite/report/statements/step-ids.ts';
import {
  guideTag,
  isGuideSection,
  statementSections,
  stepPerformsCheck,
  stepsByJudgeCheck,
} from '../../suite/report/statements/sections.ts';
import type { RunReport, ScenarioResult, StepResult } from '../../suite/report/types.ts';
import { publishableRun } from '../../suite/published/publishable.ts';
import { compactRun } from '../../suite/published/record.ts';
import { publishedReleases } from '../../suite/published/standing.ts';
import { statementColumns } from './statement-columns.ts';
import { statementsPage } from './statements-page.ts';

const timeout = failedStepWith({ kind: 'timeout', message: 'too late' });
const loss = failedStepWith([{ check: 'no-acknowledged-loss', count: 3 }]);
const failover = 'single-controller-failover';

/** The result of a built-in scenario that passes, or that ends at the last step with this phrase. */
function resultOf(id: string, phrase?: string, failure = timeout): ScenarioResult {
  const { steps, tags } = scenariosWithId(id)[0]!;
  const end = phrase === undefined ? Infinity : steps.findLastIndex(({ text }) => text.includes(phrase));
  assert.notEqual(end, -1);
  const results = steps.map(({ type, text }, i): StepResult => {
    const step = { kind: String(type), text, keyword: '', endedMs: 0, durationMs: 0, message: null };
    return i === end
      ? Object.assign({}, failure, step)
      : Object.assign(step, { status: i < end ? ('PASSED' as const) : ('SKIPPED' as const) });
  });
  return { ...scenarioWith(id, ...results), requirements: tags.map((tag) => tag.slice(1)), commit: 'abc' };
}

function explained(id: string, phrase: string, issue: string): ScenarioResult {
  const result = resultOf(id, phrase, { ...timeout, credit: { issues: [issue], isComplete: true } });
  return { ...result, verdict: 'deviates', knownIssues: [issue], deviation: issue };
}

function reportOf(scenarios: readonly ScenarioResult[], fields: Partial<RunReport> = {}): RunReport {
  return { ...fixtureReport(scenarios), seed: 1, selection: { features: [], tags: guideTag }, ...fields };
}

const judgedIn = (report: RunReport) => statementsOfRun(report).flatMap(({ statements }) => statements);
const columnsOf = (...runs: RecordedRun[]) => statementColumns(publishedReleases(runs), []);
const guide = builtInScenarios()
  .filter(({ tags }) => tags.includes(guideTag))
  .map(({ id }) => resultOf(id!));

/** The ids of the statements with a verdict, which must be the same in a run and in its published record. */
function idsThat(wanted: string, ...scenarios: ScenarioResult[]): string[] {
  const report = reportOf(scenarios);
  const [ofRun, published] = [
    judgedIn(report),
    [...columnsOf(publishableRun(report, false))[0]!.verdicts.values()],
  ].map((all) => all.filter(({ verdict }) => verdict === wanted).map(({ statement }) => statement.id));
  assert.deepEqual(published, ofRun);
  return ofRun!;
}

test('@guide decides every statement of the guide, and only the one with a counterexample is false on a correct server', () => {
  const untested = new Set(idsThat('not tested', ...guide));
  const statements = statementSections()
    .filter(isGuideSection)
    .flatMap((section) => section.statements);
  assert.deepEqual(
    statements.filter(({ id }) => untested.has(id)),
    [],
  );
  assert.deepEqual(idsThat('does not hold', ...guide), ['CTL-CMP-15']);
});

test('every statement has checks or a reason, every step id occurs in its scenarios, and known issues name statements', () => {
  const statements = statementSections().flatMap((section) => section.statements);
  for (const { id, checks, none } of statements) {
    assert.equal(checks.length === 0, none !== undefined, `${id} in matrix/statement-checks.yaml`);
    const steps = builtInScenarios().flatMap((scenario) => (scenario.tags.includes(`@${id}`) ? scenario.steps : []));
    const ofJudge = Object.values(stepsByJudgeCheck);
    const alternatives = checks.flatMap((check) =>
      ofJudge.some((judgeCheck) => judgeCheck.join() === check.join()) ? [check] : check.map((stepId) => [stepId]),
    );
    for (const ids of alternatives)
      assert.ok(
        steps.some(({ type, text }) => stepPerformsCheck({ text, isOutcome: String(type) === 'Outcome' }, ids)),
        `${id}: ${ids.join()}`,
      );
  }
  for (const named of knownIssues().flatMap(({ breaks = [] }) => breaks))
    assert.ok(
      statements.some(({ id }) => id === named),
      named,
    );
});

test('no step has two ids, and a statement names every id', () => {
  for (const { text } of builtInScenarios().flatMap(({ steps }) => steps))
    assert.ok(idsOfStep({ text, isOutcome: true }).length <= 1, text);
  const statements = statementSections().flatMap((section) => section.statements);
  const named = new Set([
    ...statements.flatMap(({ checks }) => checks.flat()),
    ...Object.values(stepsByJudgeCheck).flat(),
  ]);
  assert.deepEqual([...named].sort(), stepIds().sort());
});

test('a statement is not proven if no scenario that passed detects a violation of it', () => {
  const judged = (id: string, ...scenarios: ScenarioResult[]) => {
    const { verdict, violations } = withStatements(reportOf(scenarios)).statements!.find(
      (statement) => statement.id === id,
    )!;
    return [verdict, violations.detected, violations.planted];
  };
  assert.deepEqual(judged('CTL-CMP-01', resultOf('table-old-brokers/old-namesrv')), ['holds', 2, 2]);
  assert.deepEqual(judged('CTL-DEP-09', resultOf('controller-as-namesrv')), ['holds', 2, 3]);
  assert.deepEqual(judged('CTL-CMP-14', resultOf('old-and-new-namesrv-routes')), ['holds', 1, 2]);
  assert.deepEqual(judged('CTL-DEP-03', resultOf('controllers-form-group/new-namesrv-three-standalone')), [
    'not proven',
    0,
    2,
  ]);
  assert.deepEqual(judged('CTL-BRK-04', resultOf('next-leader-knows-replicas')), ['not proven', 0, 0]);
});

test('a failed step counts only against the statements that it checks, and no pass cancels it', () => {
  const lost = resultOf(failover, 'is lost', loss);
  assert.deepEqual(idsThat('does not hold', lost, resultOf(failover)), ['CTL-BRK-14']);
  assert.ok(idsThat('not proven', lost).includes('CTL-DEP-03'));
  assert.ok(idsThat('holds', lost, resultOf(failover)).includes('CTL-DEP-03'));
});

test('a violation in the final audit counts against the statements that name its check', () => {
  const brokenBy = (check: string, statement: string) => {
    const { id } = builtInScenarios().find(({ tags }) => tags.includes(`@${statement}`))!;
    const { steps, requirements, commit } = resultOf(id!);
    const audit = { ...failedStepWith([{ check, count: 500 }]), kind: 'Hook' };
    return idsThat('does not hold', { ...scenarioWith(id!, ...steps, audit), requirements, commit }).includes(
      statement,
    );
  };
  assert.ok(brokenBy('no-acknowledged-loss', 'CTL-BRK-14'));
  assert.ok(brokenBy('one-master-per-epoch', 'CTL-DSN-01'));
  assert.ok(!brokenBy('one-master-per-epoch', 'CTL-BRK-14'));
});

test('a statement is not tested if its steps passed, but its check had no evidence', () => {
  const verdictWith = (...checks: string[]) =>
    judgedIn(reportOf(guide.map((scenario) => Object.assign({ checks }, scenario)))).find(
      ({ statement }) => statement.id === 'CTL-BRK-14',
    )!.verdict;
  assert.deepEqual([verdictWith('contents'), verdictWith('no-acknowledged-loss')], ['not tested', 'holds']);
});

test('a failed setup, a flaky failure and an unrelated known issue decide nothing', () => {
  const results: ScenarioResult[] = [
    resultOf(failover, 'with traffic'),
    { ...resultOf(failover, 'controllers elect'), verdict: 'inconclusive' },
    explained(failover, 'controllers elect', 'election-overtakes-heartbeat'),
  ];
  for (const result of results)
    assert.deepEqual([...idsThat('holds', result), ...idsThat('does not hold', result)], []);
});

test('a known issue counts against the statements that it breaks, whatever the tags of the scenario', () => {
  assert.deepEqual(idsThat('does not hold', explained(failover, 'controllers elect', 'learner-becomes-master')), [
    'CTL-BRK-16',
  ]);
});

test('a statement does not hold on its default alone, without its counterexample, or beside an unexplained loss', () => {
  assert.deepEqual(idsThat('holds', resultOf('server-default/broker-asyncLearner')), []);
  assert.ok(idsThat('not tested', resultOf('classic-ignores-controller')).includes('CTL-CMP-15'));
  assert.ok(idsThat('not tested', ...guide, resultOf('embedded-controller', 'is lost', loss)).includes('CTL-BRK-14'));
});

test("a known issue of the build leaves its statement open, unless the issue's scenario rules it out", () => {
  const verdictWith = (issue: string, id: string, ...more: ScenarioResult[]) =>
    judgedIn(reportOf([...guide, ...more], { buildIssues: [issue] })).find(({ statement }) => statement.id === id)!
      .verdict;
  assert.equal(verdictWith('learner-becomes-master', 'CTL-BRK-16'), 'holds');
  assert.equal(verdictWith('silent-slave-stalls-sends', 'CTL-BRK-11'), 'holds');
  assert.equal(verdictWith('recopied-log-not-queued', 'CTL-BRK-14'), 'not tested');
  assert.equal(
    verdictWith('keys-forgotten-after-kill', 'CTL-OPS-10', resultOf('slave-with-many-files-elected')),
    'not tested',
  );
});

test('a run of the guide has its summary in the terminal, on GitHub and at the top of its page, and a small run has none', () => {
  const report = reportOf(guide);
  const page = renderHtml(report, [], '.');
  for (const text of [verboseRun(report), renderStepSummary(report), page])
    assert.match(
      text,
      /\d+ hold, 1 does not hold\.[^]*Controller deployment[^]*Upgrade notes[^]*Unlike in 4\.x[^]*sync-master-1/,
    );
  assert.match(
    printedRun(report),
    /1 does not hold\. .* detect \d+ of \d+ planted violations\.\nDOES NOT HOLD .*\n .*Unlike in 4\.x/,
  );
  assert.match(
    page,
    /class="top deviates".*?"verdict">All \d+ scenarios passed\.[^<]* 1 statement about RocketMQ does not hold/,
  );
  assert.match(page, /<\/header><section aria-labelledby="requirements">/);
  assert.doesNotMatch(printedRun(reportOf([resultOf(failover)])), /deployment guide/);
});

test('the published page begins with the table and what does not hold, and its commands need no distribution', () => {
  const report = reportOf([explained('learner-registers-first', 'stays offline', 'learner-becomes-master')], {
    target: 'dist:rocketmq-5.5.1,apache:4.9.7',
    patches: ['lone-master-acknowledges'],
  });
  const [, table, broken] = statementsPage(columnsOf(compactRun(report, { release: '5.5.1', purpose: 'suite' }))).split(
    '\n## ',
  );
  assert.equal(table!.match(/^\| \w[^|]+(\|[^|]+not tested[^|]+){4}\|$/gm)?.length, 3);
  assert.match(broken!, /CTL-BRK-16[^]*-- learner-registers-first --target 5\.5\.1,4\.9\.7 --fixes patches --seed 1/);
});

test('a run on a changed reference is not published', () => {
  for (const fields of [{ run: 'planted-one' }, { labDefect: 'one' }, { guest: 'apache:5.3.3' }, { profile: 'tuned' }])
    assert.throws(() => publishableRun(reportOf(guide, fields), false), /cannot be published/);
});
