// Reduces a run to counts that two builds can be compared by. Known issues take nothing away from them.
import { isDeepStrictEqual } from 'node:util';
import type { ViolatedInvariant } from '../../../base/failure.ts';
import { auditNotes } from '../../../lab/audit/notes.ts';
import { masterObservations } from '../../../lab/assertions/roles/lost-masters.ts';
import type { RunTrace } from '../../../lab/host/simulated/inventory.ts';
import { isLoss } from '../../../lab/judge/checks.ts';
import type { SendKind } from '../../../lab/judge/history/ledger.ts';
import { recoveryMs } from '../../../lab/judge/recovery.ts';
import { failureParts } from '../../../model/known-issues/signature.ts';
import { failedSteps } from '../../report/decide.ts';
import { detailsOfStep } from '../../report/failure-details.ts';
import type { ScenarioResult, StepResult } from '../../report/types.ts';
import { reasonOf } from '../../report/verdict.ts';
import type { RepeatCounts } from '../simulated/repeats.ts';
import type { JudgedRun } from '../simulated/runner.ts';
import { writeStopsOf } from '../simulated/write-stops.ts';
import { type Samples, sumOf } from './rank-test.ts';
import type { ExplainedViolation } from '../../../lab/audit/known-findings.ts';

export interface Observation {
  readonly symptoms: Readonly<Record<string, number>>;
  /** The known issues that the symptoms resemble. */
  readonly resembles: readonly string[];
  /** The number of protected messages that were lost, by check. Absent if none was. */
  readonly lost?: Readonly<Record<string, number>>;
  /** Absent after an error of the simulator. */
  readonly trace?: RunTrace;
  /** Why the run does not test its case. */
  readonly untested?: string;
  /** The case needs what the simulator or the build lacks. */
  readonly isUnsupported?: true;
  /** The machine may have caused the result, as with a full disk. */
  readonly hasError?: boolean;
}

type Count = readonly [symptom: string, count: number];

const allowedLoss = 'messages lost as the settings allow';
const outage = 'seconds without writes';
const repeatsOf = (kind: string) => `repeated ${kind} messages`;

/** After a failover, a release repeats more of some kinds than of others. */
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
/** Timing alone changes these counts of a run by about this much. */
const margins: Readonly<Record<string, number>> = {
  [allowedLoss]: 5,
  [outage]: 3,
  ...Object.fromEntries(Object.entries(repeatMargins).map(([kind, margin]) => [repeatsOf(kind), margin])),
};
/** A harmless change of timing can make a known race somewhat more frequent. */
const factor = 2;

/**
 * Whether a difference in size or in frequency is large enough to matter, if it is no accident. One large loss must not
 * hide many small ones.
 */
export function isFarWorse(symptom: string, cases: readonly Samples[]): boolean {
  const build = cases.flatMap((samples) => samples.build);
  const baseline = cases.flatMap((samples) => samples.baseline);
  const exceeds = (measure: (count: number) => number, margin = 0) =>
    sumOf(build.map(measure)) * baseline.length >
    (factor * sumOf(baseline.map(measure)) + margin * baseline.length) * build.length;
  return exceeds((count) => count, margins[symptom]) || (!isOrdinary(symptom) && exceeds(Math.sign));
}

/** Whether a correct build has the symptom too. */
export const isOrdinary = (symptom: string): boolean => symptom in margins;

/**
 * The digest leaves out the bytes that the lab reads, and a build's own list of known issues adds symptoms, so these
 * must agree too.
 */
export function isEqualRun(build: Observation, baseline: Observation): boolean {
  const digest = build.trace?.digest;
  return (
    digest !== undefined && digest === baseline.trace?.digest && isDeepStrictEqual(build.symptoms, baseline.symptoms)
  );
}

/** @param missed why a run with a verdict does not test its case */
export function observationOfRun(
  { run, trace, error, cause, knownIssues = [] }: Partial<JudgedRun>,
  missed?: string,
): Observation {
  if (run === undefined || run.startFailure !== undefined)
    return { ...observationOf([], [], error), hasError: true, ...(trace && { trace }) };
  const { violations, explainedViolations = [], allowed, repeated, brokenPromises, schedule, played, sends } = run;
  const stopsMs = writeStopsOf(schedule.actions, played, sends).map(
    ([, ms]) => ms ?? schedule.recoveryMs ?? recoveryMs,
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
  }: { explainedViolations: readonly ExplainedViolation[]; repeated: RepeatCounts; trace: RunTrace },
): Observation {
  const { verdict, steps, messages, observations, knownIssues = [] } = result;
  const valuesOf = (note: string) => observations.flatMap(({ what, value }) => (what === note ? [value] : []));
  const awayMs = valuesOf(masterObservations.away).filter((ms) => typeof ms === 'number');
  // The final audit sets their violations aside, so they fail no scenario, but they are symptoms.
  const ofAudit = valuesOf(auditNotes.knownIssue).map(String);
  const counts: Count[] = [
    ...countsOfSteps(steps),
    ...explainedViolations.flatMap(countsOf),
    [allowedLoss, messages?.allowed ?? 0],
    ...repeatCounts(repeated),
    [outage, Math.round(Math.max(0, ...awayMs) / 1000)],
  ];
  const untested = ['inconclusive', 'unsupported'].includes(verdict) ? reasonOf(result) : undefined;
  // The seed alone decides whether a scenario misses its situation.
  const errors = failedSteps(steps)
    .map(detailsOfStep)
    .filter(({ kind, id }) => kind === 'error' && id !== 'situation');
  const hasError = verdict !== 'unsupported' && errors.length > 0;
  return {
    ...observationOf(counts, [...new Set([...knownIssues, ...ofAudit])], untested),
    ...lossesIn(failedSteps(steps).flatMap((step) => failureParts(detailsOfStep(step)))),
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
    failureParts(detailsOfStep(step)).flatMap(({ check, id, count }): Count[] =>
      check ? countsOf({ check, id, count }) : [[`failures of ${id ?? stepName(step)}`, count ?? 1]],
    ),
  );
}

const stepName = ({ kind, text }: StepResult) => (kind === 'Hook' ? 'the final audit' : `"${text}"`);

/**
 * One bug can violate a check under several ids, so they are pooled. Each also counts alone, or a known issue of one
 * would hide the others.
 */
function countsOf({ check, id, count = 1 }: ViolatedInvariant): Count[] {
  return [check, ...(id === undefined ? [] : [`${check} (${id})`])].map((symptom) => [symptom, count]);
}

function repeatCounts(repeated: RepeatCounts): Count[] {
  return Object.entries(repeated).map(([kind, count]) => [repeatsOf(kind), count]);
}

function lossesIn(violations: readonly Partial<ViolatedInvariant>[]): Pick<Observation, 'lost'> {
  const lost: Record<string, number> = {};
  for (const { check, count = 1 } of violations.filter(isLoss)) lost[check!] = (lost[check!] ?? 0) + count;
  return Object.keys(lost).length === 0 ? {} : { lost };
}

/** A build that keeps a case from being tested is worse than one that does not. */
function observationOf(counts: readonly Count[], resembles: readonly string[], untested?: string): Observation {
  const symptoms: Record<string, number> = untested === undefined ? {} : { 'runs without a result': 1 };
  for (const [symptom, count] of counts) if (count > 0) symptoms[symptom] = (symptoms[symptom] ?? 0) + count;
  return { symptoms, resembles, ...(untested !== undefined && { untested: untested.split('\n')[0] }) };
}
