// Injects the loss of a protected message into the recorded Cucumber messages of a real run, and follows it to the exit
// code.
import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import type { FailureDetails } from '../../../base/failure.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import type { ProcessEvidence } from '../../../lab/judge/credit/issue-evidence.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { readJsonLines } from '../../report/evidence.ts';
import { fixtureReport } from '../../report/fixture/run.ts';
import { renderVerdict } from '../../report/html/verdict.ts';
import { applyKnownIssues, applicableIssues } from '../../report/known-issues.ts';
import { type MessageEnvelope, CucumberMessageCollector } from '../../report/messages.ts';
import { renderJUnit } from '../../report/outputs/junit.ts';
import {
  failureMediaType,
  observationMediaType,
  type ScenarioResult,
  type Verdict,
  verdicts,
} from '../../report/types.ts';
import { verdictReasonText, runSummary } from '../../report/verdict.ts';
import { confirmFailures } from './confirm.ts';
import { conformanceExitCode } from './exit-code.fixture.ts';

const recorded = readJsonLines<MessageEnvelope>(path.join(projectRoot, 'tools/suite/report/fixture/recorded.ndjson'));
const runIds = recorded.flatMap(({ testCaseStarted }) => testCaseStarted?.id ?? []);
const issues = applicableIssues(knownIssues(), [{ role: 'broker', version: '5.5.1', original: true }]);

const lostMs = Date.parse('2026-01-01T10:00:00Z');
const loss = {
  check: 'no-acknowledged-loss',
  origins: [
    {
      broker: 'broker-a-0',
      fromMs: lostMs,
      untilMs: lostMs + 2000,
      traits: ['tail', 'successor-in-sync'] as const,
      sends: [[lostMs, lostMs] as const],
    },
  ],
};
const flapping = { check: 'sync-state-set', id: 'sync-state-set-flapping' };
const violated = (...violations: NonNullable<FailureDetails['violations']>): FailureDetails => ({
  kind: 'violation',
  message: '',
  violations,
});

interface Failure {
  readonly type: string;
  readonly details: FailureDetails;
}

const losses: readonly Failure[] = [
  { type: 'ConditionFailure', details: violated(loss) },
  { type: 'ConditionFailure', details: violated(flapping, loss) },
  { type: 'ConditionFailure', details: { ...violated(flapping), consequence: violated(loss) } },
  { type: 'ConditionFailure', details: violated(loss, { check: 'contents', id: 'keys-missing' }) },
  { type: 'Inconclusive', details: { ...violated(loss), failover: { from: 'a', to: 'b', epoch: 2 }, busy: 'busy' } },
];
const otherFailures: readonly Failure[] = [
  { type: 'ConditionFailure', details: violated(flapping) },
  { type: 'ConditionFailure', details: { kind: 'timeout', id: 'acknowledged-delivered', message: '' } },
  { type: 'Inconclusive', details: { kind: 'error', message: 'no link' } },
  { type: 'TypeError', details: { kind: 'error', message: 'x is undefined' } },
  { type: 'ScenarioError', details: { kind: 'invalid-scenario', message: 'no traffic' } },
  { type: 'Unsupported', details: { kind: 'error', message: 'too old' } },
];

/**
 * The simulated evidence for `lone-master-acknowledges`: which broker logs its lines and when, and whether its setting
 * is on.
 */
interface Evidence {
  readonly broker: string;
  readonly afterSeconds: number;
  readonly allAck: boolean;
  /** Distributions log the date, whole seconds, and GMT+8. */
  readonly isDistribution?: boolean;
}

function processes({ broker, afterSeconds, allAck, isDistribution = false }: Evidence): ProcessEvidence[] {
  const timeAt = (seconds: number) => {
    const iso = new Date(lostMs + seconds * 1000 + (isDistribution ? 8 * 3_600_000 : 0)).toISOString();
    return isDistribution ? iso.slice(0, 19).replace('T', ' ') : iso.slice(11, 23);
  };
  const time = timeAt(afterSeconds);
  const unrelated = `${time} INFO recoverAbnormally\n${time} ERROR DESC: The newSyncStateSet is equal with oldSyncStateSet\n`;
  const line = `${timeAt(-30)} INFO Begin to change to master\n${time} INFO Notify the syncStateSet has been changed into [1].\n`;
  return ['broker-a-0', 'broker-a-1'].map((name) => ({
    name,
    settings: [{ enableControllerMode: 'true', allAckInSyncStateSet: String(allAck) }],
    logs: () => [unrelated + (name === broker ? line : '')],
  }));
}

/**
 * The recorded run, with failures in place of some steps of one scenario. Steps are counted from the end: 0 is the
 * final audit.
 */
function run(
  runId: string,
  failures: ReadonlyMap<number, Failure>,
  load: string | null,
  evidence: Evidence,
): ScenarioResult[] {
  const stream = new CucumberMessageCollector();
  const steps = recorded.filter(({ testStepFinished }) => testStepFinished?.testCaseStartedId === runId).reverse();
  const attach = (mediaType: string, body: object, testStepId?: string) =>
    stream.add({ attachment: { testCaseStartedId: runId, testStepId, mediaType, body: JSON.stringify(body) } });
  if (load !== null) attach(observationMediaType, { what: load, value: 9, text: '', atMs: 0 });
  for (const envelope of recorded) {
    const failure = failures.get(steps.indexOf(envelope));
    if (failure === undefined) {
      stream.add(envelope);
      continue;
    }
    const step = envelope.testStepFinished!;
    const message = JSON.stringify(failure);
    attach(failureMediaType, failure.details, step.testStepId);
    const testStepResult = {
      ...step.testStepResult,
      status: 'FAILED' as const,
      message,
      exception: { type: failure.type, message },
    };
    stream.add({ testStepFinished: { ...step, testStepResult } });
  }
  return applyKnownIssues(stream.results(), issues, () => processes(evidence));
}

const unrelatedEvidence: fc.Arbitrary<Evidence> = fc.oneof(
  fc.record({ broker: fc.constant('broker-a-1'), afterSeconds: fc.integer({ min: -5, max: 5 }), allAck: fc.boolean() }),
  fc.record({
    broker: fc.constant('broker-a-0'),
    afterSeconds: fc.integer({ min: -5, max: 5 }),
    allAck: fc.constant(false),
  }),
  fc.record({
    broker: fc.constant('broker-a-0'),
    afterSeconds: fc.integer({ min: 1, max: 400 }),
    allAck: fc.constant(true),
    isDistribution: fc.boolean(),
  }),
);

const place = fc.integer({ min: 0, max: 3 });
const injection = fc.record({
  runId: fc.constantFrom(...runIds),
  lost: fc.tuple(place, fc.constantFrom(...losses)),
  others: fc.array(fc.tuple(place, fc.constantFrom(...otherFailures)), { maxLength: 2 }),
  load: fc.constantFrom(null, 'starved', 'overloaded'),
  evidence: unrelatedEvidence,
  /** The verdict of the scenario's other run, or null if it ran once. */
  otherRun: fc.constantFrom<Verdict | null>(null, ...verdicts),
  isInRetry: fc.boolean(),
});

test('a protected loss always ends with exit code 1 and a failure in junit.xml', async () => {
  const property = fc.property(injection, async ({ runId, lost, others, load, evidence, otherRun, isInRetry }) => {
    const injected = run(runId, new Map([...others, lost]), load, evidence);
    const index = runIds.indexOf(runId);
    const clean = { ...run(runId, new Map(), null, evidence)[index]!, verdict: otherRun ?? 'pass' };
    const isSwapped = isInRetry && (otherRun === 'fail' || otherRun === 'inconclusive');
    const [first, again] = isSwapped ? [injected.with(index, clean), injected[index]!] : [injected, clean];
    const play = () => Promise.resolve([again]);
    const results = otherRun === null ? first : await confirmFailures(first, { play, say: () => undefined });
    const report = fixtureReport(results);
    assert.equal(conformanceExitCode(report), 1);
    assert.match(runSummary(report), /^1 of \d+ scenarios failed/);
    const junit = renderJUnit(report);
    assert.match(junit, /failures="1"/);
    assert.match(junit, /<failure type="fail"[^>]*>[^<]*no-acknowledged-loss/);
    if (otherRun !== null) assert.match(verdictReasonText(results[index]!), /This occurred in 1 of 2 runs\.$/);
  });
  await fc.assert(property, { seed: 70, numRuns: 500 });
});

test("a loss is a known issue if it fits the issue's mechanism on the same broker, and the summary counts it", () => {
  for (const isDistribution of [false, true]) {
    const evidence = { broker: 'broker-a-0', afterSeconds: -3, allAck: true, isDistribution };
    const results = run(runIds[0]!, new Map([[0, losses[1]!]]), null, evidence);
    assert.deepEqual(results[0]!.knownIssues, ['lone-master-acknowledges', 'queued-set-changes']);
    assert.equal(conformanceExitCode(fixtureReport(results)), 1);
    assert.match(runSummary(fixtureReport(results)), / 1 scenario lost acknowledged messages through known issues\.$/);
    assert.match(renderVerdict(fixtureReport(results)).toString(), /^<header class="top fail">/);
  }
});

test('messages that were missing on an overloaded machine stay inconclusive after a retry that passes', async () => {
  const evidence = { broker: 'broker-a-1', afterSeconds: 0, allAck: true };
  const uncertain = { type: 'ConditionFailure', details: violated({ ...loss, dependsOnTiming: true }) };
  const play = () => Promise.resolve(run(runIds[0]!, new Map(), null, evidence).slice(0, 1));
  const first = run(runIds[0]!, new Map([[1, uncertain]]), 'overloaded', evidence);
  const report = fixtureReport(await confirmFailures(first, { play, say: () => undefined }));
  assert.equal(conformanceExitCode(report), 2);
  assert.match(runSummary(report), /Acknowledged messages were missing in 1 inconclusive scenario\.$/);
});
