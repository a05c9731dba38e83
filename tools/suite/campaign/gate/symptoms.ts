// Reduces a run to counts that two builds can be compared by. Known issues take nothing away from them.
import { masterObservations } from '../../../lab/assertions/roles/lost-masters.ts';
import { recoveryMs } from '../../../lab/judge/recovery.ts';
import { failureParts } from '../../../model/known-issues/signature.ts';
import { failedSteps } from '../../report/decide.ts';
import { detailsOfStep } from '../../report/failure-details.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { reasonOf } from '../../report/verdict.ts';
import type { JudgedRun } from '../simulated/runner.ts';
import { writeStopsOf } from '../simulated/write-stops.ts';
import { type Samples, sumOf } from './rank-test.ts';
import type { SiftedViolation } from '../../../lab/audit/known-findings.ts';

export interface Observation {
  readonly symptoms: Readonly<Record<string, number>>;
  /** The known issues that the symptoms resemble. */
  readonly resembles: readonly string[];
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
const repeats = 'repeated messages';

/** Timing alone changes these counts of a run by about this much. */
const margins: Readonly<Record<string, number>> = { [allowedLoss]: 5, [outage]: 3, [repeats]: 50 };
/** A harmless change of timing can make a known race somewhat more frequent. */
const factor = 2;

/** Whether a difference in size or in frequency is large enough to matter, if it is no accident. One large loss must not hide many small ones. */
export function isFarWorse(symptom: string, cases: readonly Samples[]): boolean {
  const [build, baseline] = [cases.flatMap((one) => one.build), cases.flatMap((one) => one.baseline)];
  const exceeds = (measure: (count: number) => number, margin = 0) =>
    sumOf(build.map(measure)) * baseline.length >
    (factor * sumOf(baseline.map(measure)) + margin * baseline.length) * build.length;
  return exceeds((count) => count, margins[symptom]) || (!isOrdinary(symptom) && exceeds(Math.sign));
}

/** Whether a correct build has the symptom too. */
export const isOrdinary = (symptom: string): boolean => symptom in margins;

/** @param missed why a run with a verdict does not test its case */
export function observationOfRun(
  { run, error, cause, knownIssues = [] }: Partial<JudgedRun>,
  missed?: string,
): Observation {
  if (run === undefined || run.startFailure !== undefined) return { ...observationOf([], [], error), hasError: true };
  const { violations, sifted = [], allowed, repeated, brokenPromises, schedule, played, sends } = run;
  const stopsMs = writeStopsOf(schedule.actions, played, sends).map(
    ([, ms]) => ms ?? schedule.recoveryMs ?? recoveryMs,
  );
  const returned = cause?.key?.fields?.like;
  const counts: Count[] = [
    ...[...violations, ...sifted].map(countOf),
    ...Object.entries(brokenPromises),
    [allowedLoss, allowed],
    [repeats, repeated],
    [outage, Math.round(Math.max(0, ...stopsMs) / 1000)],
    ...(returned === undefined ? [] : [[`failures like ${returned}, which the build should not have`, 1] as const]),
  ];
  return observationOf(counts, knownIssues, error ?? missed);
}

export function observationOfScenario(result: ScenarioResult, sifted: readonly SiftedViolation[]): Observation {
  const { verdict, steps, messages, observations, knownIssues = [] } = result;
  const valuesOf = (note: string) => observations.flatMap(({ what, value }) => (what === note ? [value] : []));
  const awayMs = valuesOf(masterObservations.away).filter((ms) => typeof ms === 'number');
  const failures = failedSteps(steps).flatMap((step) =>
    failureParts(detailsOfStep(step)).map(
      ({ check, id, count }): Count => [
        check ? nameOf(check, id) : `failures of ${id ?? `"${step.text}"`}`,
        count ?? 1,
      ],
    ),
  );
  const counts: Count[] = [
    ...failures,
    ...sifted.map(countOf),
    [allowedLoss, messages?.allowed ?? 0],
    [repeats, messages?.duplicated ?? 0],
    [outage, Math.round(Math.max(0, ...awayMs) / 1000)],
  ];
  const untested = ['inconclusive', 'unsupported'].includes(verdict) ? reasonOf(result) : undefined;
  const hasError = verdict !== 'unsupported' && failedSteps(steps).some((step) => detailsOfStep(step).kind === 'error');
  return {
    ...observationOf(counts, knownIssues, untested),
    ...(hasError && { hasError }),
    ...(verdict === 'unsupported' && { isUnsupported: true }),
  };
}

const countOf = ({ check, id, count }: SiftedViolation): Count => [nameOf(check, id), count ?? 1];
const nameOf = (check: string, id?: string) => (id === undefined ? check : `${check} (${id})`);

/** A build that keeps a case from being tested is worse than one that does not. */
function observationOf(counts: readonly Count[], resembles: readonly string[], untested?: string): Observation {
  const symptoms: Record<string, number> = untested === undefined ? {} : { 'runs without a result': 1 };
  for (const [symptom, count] of counts) if (count > 0) symptoms[symptom] = (symptoms[symptom] ?? 0) + count;
  return { symptoms, resembles, ...(untested !== undefined && { untested: untested.split('\n')[0] }) };
}
