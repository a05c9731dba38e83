import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KnownIssue, knownIssues } from '../../model/known-issues/known-issue.ts';
import {
  applyKnownIssues,
  applicableIssues,
  type TargetRelease,
  type Regression,
  knownRegressions,
  renderRegressions,
  expandRegressionTag,
} from './known-issues.ts';
import type { ScenarioResult, StepResult, Verdict } from './types.ts';
import { ConditionFailure, failureDetails, ProcessExit } from '../../base/errors.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { auditRemarks } from './text/audit-remarks.ts';
import type { FailureSignature } from '../../model/known-issues/signature.ts';

const issue: KnownIssue = {
  id: 'queues-vanish',
  title: 'Queues vanish.',
  harm: 'lost',
  role: 'broker',
  hits: { modes: ['controller'], settings: {} },
  affected: '>=5.1.0 <=5.1.4 || >=5.3.2 <=5.3.3',
  seen: ['5.3.2'],
  fixed: '5.3.4',
  source: ['Queues'],
  avoid: null,
  cause: 'Nobody keeps them.',
  references: ['https://github.com/apache/rocketmq/issues/9403', 'https://github.com/apache/rocketmq/pull/9404'],
};
const lost = { kind: 'assertion', id: ['queues-kept'] } satisfies FailureSignature;
const shown = {
  scenarios: ['master-killed'],
  steps: ['no queue is lost'],
  failure: [lost],
};
const regression: Regression = { ...issue, requirement: 'CTL-REG-01' };
const tested: readonly TargetRelease[] = [{ role: 'broker', version: '5.3.3', original: true }];

const step = (text: string, thrown: Error | null, kind = 'Outcome') =>
  (thrown === null
    ? { kind, text, message: null, status: 'PASSED' }
    : { kind, text, message: thrown.message, failureDetails: failureDetails(thrown), status: 'FAILED' }) as StepResult;
const broken = step('no queue is lost', new ConditionFailure('2 are lost', { id: 'queues-kept' }));

function scenario(requirement: string, verdict: Verdict, ...steps: readonly StepResult[]): ScenarioResult {
  const place = {
    id: 'master-killed/1',
    uri: 'a.feature',
    rule: 'Queues stay',
    name: 'the master is killed',
    requirements: [requirement],
  };
  return { ...place, verdict, steps, observations: [], failure: null, deviation: null } as unknown as ScenarioResult;
}

const broker = (
  logs: readonly string[],
  settings = [{ enableControllerMode: true }, { enableDLegerCommitLog: true }] as Settings[],
) => ({ name: 'broker-a-0', settings, logs: () => logs });

function assess(result: ScenarioResult, known: Partial<KnownIssue>, releases = tested, logs = ['']): ScenarioResult {
  return applyKnownIssues([result], applicableIssues([{ ...issue, ...known }], releases), () => [broker(logs)])[0]!;
}

const inRole = (role: string, version: string, original = true) => [{ role, version, original }];

test('a failure is a known issue only in the scenario, step and mode that the issue names', () => {
  const failed = scenario('CTL-DSN-01', 'fail', step('traffic', null, 'Action'), broken);
  const known = assess(failed, { shows: [shown] });
  assert.equal(known.verdict, 'deviates');
  assert.equal(known.deviation, 'Queues vanish. (https://github.com/apache/rocketmq/issues/9403)');
  assert.equal(assess(failed, { shows: [{ ...shown, scenarios: ['master-killed/1'] }] }).verdict, 'deviates');
  assert.equal(assess(failed, { shows: [{ ...shown, scenarios: ['master'] }] }).verdict, 'fail');
  assert.equal(assess(failed, { shows: [{ ...shown, steps: ['no message is lost'] }] }).verdict, 'fail');
  assert.equal(assess(failed, { shows: [shown], hits: { modes: ['fixed-roles'], settings: {} } }).verdict, 'fail');
  assert.equal(known.knownIssue, 'queues-vanish');
  assert.equal(assess(failed, { shows: [{ ...shown, failure: [{ kind: 'timeout' }] }] }).verdict, 'fail');
  const exited = scenario('CTL-DSN-01', 'fail', broken, step('', new ProcessExit('code 3.'), 'Hook'));
  assert.equal(assess(exited, { shows: [shown] }).verdict, 'fail');
});

test('an issue applies only to its affected releases and its role', () => {
  const verdictOn = (releases: readonly TargetRelease[]) =>
    assess(scenario('CTL-DSN-01', 'fail', broken), { shows: [shown] }, releases).verdict;
  assert.equal(verdictOn(inRole('broker', '5.1.4')), 'deviates');
  assert.equal(verdictOn(inRole('broker', '5.2.0')), 'fail');
  assert.equal(verdictOn(inRole('broker', '5.3.4')), 'fail');
  assert.equal(verdictOn(inRole('namesrv', '5.3.3')), 'fail');
});

test('an old release that runs alongside the tested one contributes only its DLedger issues', () => {
  const verdictOn = (modes: KnownIssue['hits']['modes']) => {
    const overrides = { shows: [shown], affected: '<=4.9.8', hits: { modes, settings: {} } };
    const beside = { role: 'broker', version: '4.9.7', original: false, isBeside: true };
    return assess(scenario('CTL-DSN-01', 'fail', broken), overrides, [...inRole('broker', '5.5.0'), beside]).verdict;
  };
  assert.equal(verdictOn(['dledger']), 'deviates');
  assert.equal(verdictOn(['dledger', 'controller']), 'fail');
});

test('a failed key lookup after a kill is credited to the DLedger issue only if a broker ran in DLedger mode', () => {
  const failed = scenario(
    'CTL-DSN-01',
    'fail',
    step('', new ConditionFailure('', { kind: 'violation', violations: [{ check: 'index', id: 'key-lookup' }] })),
  );
  const beside = { role: 'broker', version: '4.9.7', original: false, isBeside: true };
  const issues = applicableIssues(knownIssues(), [...inRole('broker', '5.5.0'), beside]);
  const toldWith = (isDledger: boolean) => {
    const settings = [{ [isDledger ? 'enableDLegerCommitLog' : 'enableControllerMode']: true }];
    const log = `enableDLegerCommitLog=${isDledger}\ndelete file /store/index/20261225 OK`;
    return applyKnownIssues([failed], issues, () => [broker([log], settings)])[0]!.deviation!;
  };
  assert.match(toldWith(true), /issues\/7477/);
  assert.match(toldWith(false), /issues\/8007/);
});

test('a scenario fails if it passes although a known issue says that it must fail', () => {
  const passed = scenario('CTL-DSN-01', 'pass', step('no queue is lost', null));
  const verdictOn = (releases: readonly TargetRelease[], sometimes = false) =>
    assess(passed, { shows: [{ ...shown, sometimes }] }, releases).verdict;
  assert.match(assess(passed, { shows: [shown] }).failure!, /Correct matrix\/known-issues\/queues-vanish\.yaml/);
  assert.equal(verdictOn(tested), 'fail');
  assert.equal(verdictOn(tested, true), 'pass');
  assert.equal(verdictOn(inRole('broker', '5.3.3', false)), 'pass', 'a build of somebody may have corrected it');
  assert.equal(verdictOn(inRole('broker', '5.1.4')), 'pass', 'it was never seen on so old a release');
  const observations = [{ what: 'starved', value: 900, text: 'the machine was busy', atMs: 0 }];
  assert.equal(assess({ ...passed, observations }, { shows: [shown] }).verdict, 'pass');
});

test("an issue without named scenarios is recognized by a log line and the failure's signature", () => {
  const failed = scenario('CTL-CMP-01', 'fail', broken);
  const verdictOf = (log: string, id: string) =>
    assess(failed, { shows: [{ log, failure: [{ ...lost, id: [id] }] }] }, tested, ['started', 'cuts its log\nwaits'])
      .verdict;
  assert.equal(verdictOf('cuts[^]*waits', 'queues-kept'), 'deviates');
  assert.equal(verdictOf('cuts[^]*waits', 'other'), 'fail');
  assert.equal(verdictOf('waits[^]*cuts', 'queues-kept'), 'fail');
});

test('a process exit reported by both a step and the hook is a known issue, unless another failure accompanies it', () => {
  const ended = step('the master starts', new ProcessExit('code 255.'));
  const again = { ...ended, kind: 'Hook' };
  const verdictOf = (...steps: readonly StepResult[]) =>
    assess(
      scenario('CTL-CMP-01', 'fail', ...steps),
      { shows: [{ log: 'empty', failure: [{ kind: 'process-exit' }] }] },
      tested,
      ['an empty file'],
    ).verdict;
  assert.equal(verdictOf(ended, again), 'deviates');
  assert.equal(verdictOf(ended, again, broken), 'fail');
});

test('an issue applies only with its settings', () => {
  const failed = scenario('CTL-DSN-01', 'fail', broken);
  const issues = applicableIssues(
    [{ ...issue, shows: [shown], hits: { modes: ['controller'], settings: { allAckInSyncStateSet: true } } }],
    tested,
  );
  const verdictWith = (settings: Settings) =>
    applyKnownIssues([failed], issues, () => [broker([], [{ enableControllerMode: 'true', ...settings }])])[0]!.verdict;
  assert.equal(verdictWith({ allAckInSyncStateSet: 'true' }), 'deviates');
  assert.equal(verdictWith({}), 'fail');
});

test('an unfixed issue continues into later releases, and is listed when it no longer shows', () => {
  const candidate = inRole('broker', '5.9.0');
  const failed = scenario('CTL-DSN-01', 'fail', broken);
  assert.equal(assess(failed, { shows: [shown], fixed: null }, candidate).verdict, 'deviates');
  assert.equal(assess(failed, { shows: [shown] }, candidate).verdict, 'fail');
  const passed = assess(scenario('CTL-DSN-01', 'pass'), { shows: [shown], fixed: null }, candidate);
  assert.equal(passed.verdict, 'pass');
  assert.deepEqual(auditRemarks([passed]), ['Known issues that no longer show in this build: queues-vanish.']);
});

test('the tag of an issue is not enough to credit a failure to it', () => {
  assert.equal(assess(scenario('CTL-REG-01', 'fail', broken), regression).verdict, 'fail');
});

test('an issue that names the scenario takes precedence over one that matches by log line', () => {
  const byLog = { ...issue, id: 'by-log', title: 'By log.', shows: [{ log: '', failure: [lost] }] };
  const byStep = { ...issue, id: 'by-step', title: 'By step.', shows: [shown] };
  const told = (...known: readonly KnownIssue[]) =>
    applyKnownIssues([scenario('CTL-REG-01', 'fail', broken)], applicableIssues(known, tested), () => [
      broker(['a log']),
    ])[0]!.deviation;
  assert.match(told(regression, byLog, byStep)!, /^By step/);
  assert.match(told(regression, byLog)!, /^By log/);
});

test('the @regression tag expands to the tags of all regressions', () => {
  const each = knownRegressions().map(({ requirement }) => `@${requirement}`);
  assert.deepEqual(each.slice(0, 2), ['@CTL-REG-01', '@CTL-REG-02']);
  assert.equal(expandRegressionTag('@regression and not @slow'), `(${each.join(' or ')}) and not @slow`);
  assert.equal(expandRegressionTag('@regressions'), '@regressions');
});

test('the regression table shows the expected and the observed state of each regression', () => {
  const listed = [
    regression,
    { ...regression, requirement: 'CTL-REG-04', affected: '5.4.0', fixed: null, sometimes: true },
    { ...regression, requirement: 'CTL-REG-17', role: 'controller' as const },
  ];
  const results = [scenario('CTL-REG-01', 'deviates'), scenario('CTL-REG-01', 'pass'), scenario('CTL-REG-04', 'pass')];
  const [title, , first, second, third] = renderRegressions(results, listed, tested, (id) => `about ${id}`).split('\n');
  assert.match(title!, /broker 5\.3\.3/);
  assert.match(first!, /^PRESENT +yes +CTL-REG-01 .*, fixed in 5\.3\.4 +about CTL-REG-01 \(#9403 #9404\)$/);
  assert.match(second!, /^not seen \(a race\) +no +CTL-REG-04 +5\.4\.0 +about/);
  assert.match(third!, /^not tested +no +CTL-REG-17 /);
});
