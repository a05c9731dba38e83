// Reduces a run to symptom counts on which two builds can be compared. Symptoms are counted even if a known issue
// explains them.
import { isDeepStrictEqual } from 'node:util';
import type { ViolatedInvariant } from '../../../base/failure.ts';
import { masterFailureObservations } from '../../../lab/assertions/roles/lost-masters.ts';
import type { SimulationRunTrace } from '../../../lab/host/simulated/inventory.ts';
import { isLoss } from '../../../lab/judge/checks.ts';
import type { SendKind } from '../../../lab/judge/history/ledger.ts';
import { recoveryDeadlineMs } from '../../../lab/judge/recovery.ts';
import { failureParts } from '../../../model/known-issues/signature.ts';
import { failedSteps } from '../../report/decide.ts';
import { failureDetailsOfStep } from '../../report/failure-details.ts';
import type { ScenarioResult, StepResult } from '../../report/types.ts';
import { verdictReasonText } from '../../report/verdict.ts';
import type { RepeatCounts } from '../simulated/repeats.ts';
import type { JudgedRun } from '../simulated/runner.ts';
import { longestWriteOutages } from '../simulated/write-stops.ts';
import { type SymptomSamples, sumOf } from './rank-test.ts';
import type { ExplainedViolation } from '../../../lab/audit/known-findings.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

export interface RunObservation {
  readonly symptoms: Readonly<Record<string, number>>;
  /** The known issues that the symptoms resemble. */
  readonly resembles: readonly string[];
  /** The number of protected messages that were lost, by check. Absent if none was. */
  readonly lost?: Readonly<Record<string, number>>;
  /** The run's execution trace. Absent if the simulator itself failed. */
  readonly trace?: SimulationRunTrace;
  /** The reason why the run did not test its case. Absent if it did. */
  readonly untested?: string;
  /** True if the case needs something that the simulator or the build lacks. */
  readonly isUnsupported?: true;
  /** True if the run hit an error that the machine may have caused, such as a full disk. */
  readonly hasError?: boolean;
}

type Count = readonly [symptom: string, count: number];

const allowedLoss = 'messages lost as the settings allow';
const outage = 'seconds without writes';
const repeatsOf = (kind: string) => `repeated ${kind} messages`;

/**
 * The number of repeated messages of each kind that timing alone can explain. After a failover, a release repeats more
 * messages of some kinds than of others.
 */
const repeatMargins: Readonly<Record<SendKind, number>> = {
  ordinary: 20,
  batch: 10,
  large: 10,
  ordered: 10,
  quiet: 10,
  delayed: 20,
  timer: 20,
  scheduled: 10,
  transactional: 10,
  pop: 20,
  retry: 10,
};
/** For each of these symptoms, roughly how much timing alone can change its count in one run. */
const margins: Readonly<Record<string, number>> = {
  [allowedLoss]: 5,
  [outage]: 3,
  ...Object.fromEntries(Object.entries(repeatMargins).map(([kind, margin]) => [repeatsOf(kind), margin])),
};
/**
 * The build must exceed the baseline by this factor to count as far worse, because a harmless change of timing can make
 * a known race somewhat more frequent.
 */
const factor = 2;

/**
 * Whether the build's counts exceed the baseline's by enough to matter, assuming that the difference is not chance.
 * Both size and frequency are compared, so that one large loss cannot hide many small ones.
 */
export function isFarWorse(symptom: string, cases: readonly SymptomSamples[]): boolean {
  const build = cases.flatMap((samples) => samples.build);
  const baseline = cases.flatMap((samples) => samples.baseline);
  const exceeds = (measure: (count: number) => number, margin = 0) =>
    sumOf(build.map(measure)) * baseline.length >
    (factor * sumOf(baseline.map(measure)) + margin * baseline.length) * build.length;
  return exceeds((count) => count, margins[symptom]) || (!isOrdinarySymptom(symptom) && exceeds(Math.sign));
}

/** Whether a correct build has the symptom too. */
export const isOrdinarySymptom = (symptom: string): boolean => symptom in margins;

/**
 * Whether both builds ran identically. The symptoms must agree as well as the trace digests, because a digest omits the
 * bytes that the lab reads, and a build's own list of known issues can add symptoms.
 */
export function isEqualRun(build: RunObservation, baseline: RunObservation): boolean {
  const digest = build.trace?.digest;
  return (
    digest !== undefined && digest === baseline.trace?.digest && isDeepStrictEqual(build.symptoms, baseline.symptoms)
  );
}

/**
 * Reduces a simulated run of a schedule to its symptom counts.
 * @param missed the reason why the run did not test its case, although it has a verdict
 */
export function observationOfRun(
  { run, trace, error, cause, knownIssues = [] }: Partial<JudgedRun>,
  missed?: string,
): RunObservation {
  if (run === undefined || run.startFailure !== undefined)
    return { ...observationOf([], [], error), hasError: true, ...(trace && { trace }) };
  const { violations, explainedViolations = [], allowed, repeated, brokenPromises, schedule, played, sends } = run;
  const stopsMs = longestWriteOutages(schedule.actions, played, sends).map(
    ([, ms]) => ms ?? schedule.recoveryMs ?? recoveryDeadlineMs,
  );
  const returned = cause?.key?.fields?.like;
  const counts: Count[] = [
    ...[...violations, ...explainedViolations].flatMap(countsOf),
    ...Object.entries(brokenPromises),
    [allowedLoss, allowed],
    ...repeatCounts(repeated),
    [outage, Math.round(Math.max(0, ...stopsMs) / 1000)],
    ...(returned === undefined ? [] : [[`failures like ${returned}, which the build should not have`, 1] as const]),
  ];
  return { ...observationOf(counts, knownIssues, error ?? missed), ...lossesIn(violations), ...(trace && { trace }) };
}

export function observationOfScenario(
  result: ScenarioResult,
  {
    explainedViolations,
    repeated,
    trace,
  }: { explainedViolations: readonly ExplainedViolation[]; repeated: RepeatCounts; trace: SimulationRunTrace },
): RunObservation {
  const { verdict, steps, messages, observations, knownIssues = [] } = result;
  const valuesOf = (note: string) => observations.flatMap(({ what, value }) => (what === note ? [value] : []));
  const awayMs = valuesOf(masterFailureObservations.away).filter((ms) => typeof ms === 'number');
  // These are the known issues whose violations the final audit set aside. Those violations fail no scenario, but still
  // count as symptoms.
  const ofAudit = valuesOf(auditNotes.knownIssue).map(String);
  const counts: Count[] = [
    ...countsOfSteps(steps),
    ...explainedViolations.flatMap(countsOf),
    [allowedLoss, messages?.allowed ?? 0],
    ...repeatCounts(repeated),
    [outage, Math.round(Math.max(0, ...awayMs) / 1000)],
  ];
  const untested = ['inconclusive', 'unsupported'].includes(verdict) ? verdictReasonText(result) : undefined;
  // Missing the intended situation does not count as an error, because that depends only on the seed and not on the
  // machine.
  const errors = failedSteps(steps)
    .map(failureDetailsOfStep)
    .filter(({ kind, id }) => kind === 'error' && id !== 'situation');
  const hasError = verdict !== 'unsupported' && errors.length > 0;
  return {
    ...observationOf(counts, [...new Set([...knownIssues, ...ofAudit])], untested),
    ...lossesIn(failedSteps(steps).flatMap((step) => failureParts(failureDetailsOfStep(step)))),
    trace,
    ...(hasError && { hasError }),
    ...(verdict === 'unsupported' && { isUnsupported: true }),
  };
}

export function symptomsOfSteps(steps: readonly StepResult[]): string[] {
  return countsOfSteps(steps).map(([symptom]) => symptom);
}

function countsOfSteps(steps: readonly StepResult[]): Count[] {
  return failedSteps(steps).flatMap((step) =>
    failureParts(failureDetailsOfStep(step)).flatMap(({ check, id, count }): Count[] =>
      check ? countsOf({ check, id, count }) : [[`failures of ${id ?? stepName(step)}`, count ?? 1]],
    ),
  );
}

const stepName = ({ kind, text }: StepResult) => (kind === 'Hook' ? 'the final audit' : `"${text}"`);

/**
 * Returns a violation's counts: one under its check, and one under its check and id. The first pools the ids, because
 * one bug can violate a check under several ids. The second keeps a known issue with one id from hiding the others.
 */
function countsOf({ check, id, count = 1 }: ViolatedInvariant): Count[] {
  return [check, ...(id === undefined ? [] : [`${check} (${id})`])].map((symptom) => [symptom, count]);
}

function repeatCounts(repeated: RepeatCounts): Count[] {
  return Object.entries(repeated).map(([kind, count]) => [repeatsOf(kind), count]);
}

function lossesIn(violations: readonly Partial<ViolatedInvariant>[]): Pick<RunObservation, 'lost'> {
  const lost: Record<string, number> = {};
  for (const { check, count = 1 } of violations.filter(isLoss)) lost[check!] = (lost[check!] ?? 0) + count;
  return Object.keys(lost).length === 0 ? {} : { lost };
}

/**
 * Sums the counts into an `RunObservation`. A run that did not test its case counts as a symptom too, because a build
 * that prevents a test is worse than one that does not.
 */
function observationOf(counts: readonly Count[], resembles: readonly string[], untested?: string): RunObservation {
  const symptoms: Record<string, number> = untested === undefined ? {} : { 'runs without a result': 1 };
  for (const [symptom, count] of counts) if (count > 0) symptoms[symptom] = (symptoms[symptom] ?? 0) + count;
  return { symptoms, resembles, ...(untested !== undefined && { untested: untested.split('\n')[0] }) };
}
