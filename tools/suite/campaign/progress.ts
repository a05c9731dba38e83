// Tracks the progress of a single schedule and of a whole campaign.
import { cutOffObservationName, recoveryCheckStep } from '../../lab/actions/faults/recovery-check.ts';
import { countWithNoun } from '../../base/text/units.ts';

import { type ScenarioResult, skippedStepObservationName } from '../report/types.ts';
import { type Action, splitActionsByCase, caseIdsOf, faultKind, isFault } from './action.ts';
import { enumerationNames, type FaultCase } from './enumerations.ts';
import type { Schedule } from './schedule.ts';

export interface CaseResult {
  readonly id: string;
  /**
   * The result of the case. `skipped` means that one of its actions could not be carried out, or that its check was
   * inconclusive.
   */
  readonly result: 'passed' | 'failed' | 'skipped';
}

export interface ScheduleProgress {
  readonly cases: readonly CaseResult[];
  /** The number of faults that were injected and then followed by a check that reached a verdict. */
  readonly faults: number;
  /** The kinds of all injected faults, grouped by the check that followed them. */
  readonly injected: readonly (readonly string[])[];
}

/**
 * Determines which cases and faults a schedule's run completed. Also returns the schedule's actions up to the step at
 * which the run ended.
 */
export function scheduleProgressOf(
  schedule: Schedule,
  { steps, observations, verdict }: Pick<ScenarioResult, 'steps' | 'observations' | 'verdict'>,
): ScheduleProgress & { readonly actions: readonly Action[] } {
  const checksRun = Number(observations.find(({ what }) => what === cutOffObservationName)?.value ?? Infinity);
  const checkEnds = schedule.actions.flatMap(({ kind }, i) => (kind === 'check' ? i + 1 : []));
  const actions = schedule.actions.slice(0, checkEnds[checksRun - 1]);
  const actionSteps = steps.filter(({ kind, text }) => kind === 'Action' || text === recoveryCheckStep);
  const skips = observations.filter(({ what }) => what === skippedStepObservationName);
  const isDecided = verdict !== 'inconclusive' && verdict !== 'unsupported';
  const cases: CaseResult[] = [];
  let faults = 0;
  let unchecked = 0;
  let isComplete = true;
  const kinds: string[][] = [[]];
  const injected = () => kinds.filter(({ length }) => length > 0);
  for (const [i, action] of actions.entries()) {
    // An action with a trigger has two steps, of which the first waits for the trigger.
    const { status = 'SKIPPED', text } = actionSteps.splice(0, action.at === null ? 1 : 2).at(-1) ?? {};
    if (status === 'SKIPPED') return { cases, faults, injected: injected(), actions: actions.slice(0, i) };
    const skip = skips.findIndex(({ value, atMs }) => value === text && atMs <= (actionSteps[0]?.endedMs ?? Infinity));
    if (skip >= 0) {
      skips.splice(skip, 1);
      isComplete = false;
    } else if (isFault(action)) {
      unchecked++;
      kinds.at(-1)!.push(faultKind(action));
    }
    if (status !== 'PASSED') {
      const rest = splitActionsByCase(actions.slice(i))[0]!;
      // Keep the last list even if it is empty: if the fault before this check was skipped, the failure must not be
      // attributed to an earlier fault.
      const untilFailure = kinds.filter(({ length }, at) => length > 0 || at === kinds.length - 1);

      // The case counts as failed only if its store damage has already been applied. An earlier failure says nothing
      // about that damage.
      const hasRun = isDecided && rest.slice(1).every(({ kind }) => kind !== 'damage');
      for (const id of caseIdsOf(rest)) cases.push({ id, result: hasRun ? 'failed' : 'skipped' });
      return {
        cases,
        faults: faults + (isDecided ? unchecked : 0),
        injected: untilFailure,
        actions: actions.slice(0, i + 1),
      };
    }
    if (action.kind !== 'check') continue;
    faults = faults + unchecked;
    unchecked = 0;
    kinds.push([]);
    if (action.ends === undefined) continue;
    cases.push({ id: action.ends, result: isComplete ? 'passed' : 'skipped' });
    isComplete = true;
  }
  return { cases, faults: faults + (isDecided ? unchecked : 0), injected: injected(), actions };
}

export interface TimedProgress extends ScheduleProgress, Period {}

interface Period {
  readonly startedMs: number;
  readonly endedMs: number;
}

/** Returns summary lines with the number of checked faults per hour, and the completed share of each enumeration. */
export function progressLines(
  entries: readonly Partial<TimedProgress>[],
  cases: readonly FaultCase[],
  reruns: readonly Period[] = [],
): string[] {
  const timed = entries.filter((entry): entry is TimedProgress => entry.endedMs !== undefined);
  if (timed.length === 0) return [];
  const faults = timed.reduce((sum, entry) => sum + entry.faults, 0);
  const minutes = totalRunningMs([...timed, ...reruns]) / 60_000;
  const results = Map.groupBy(
    timed.flatMap((entry) => entry.cases),
    ({ id }) => id,
  );
  const shares = enumerationNames.flatMap((name) => {
    const ofEnumeration = cases.filter(({ enumeration }) => enumeration === name);
    const tried = ofEnumeration.filter(({ id }) => results.has(id));
    const done = tried.filter(({ id }) => results.get(id)!.some(({ result }) => result !== 'skipped')).length;
    const rest = tried.length === done ? '' : `; ${tried.length - done} more tried without a result`;
    return ofEnumeration.length === 0
      ? []
      : `- ${name}: ${done} of ${ofEnumeration.length} (${Math.floor((100 * done) / ofEnumeration.length)} %)${rest}`;
  });
  return [
    `${countWithNoun(faults, 'fault')} checked in ${minutes.toFixed(1)} min: ${Math.round((faults * 60) / minutes)} an hour${reruns.length === 0 ? '' : `, including the time of ${countWithNoun(reruns.length, 'rerun')}`}.`,
    ...shares,
  ];
}

/**
 * Returns the total time during which at least one schedule was running. This excludes the pauses of a resumed
 * campaign.
 */
export function totalRunningMs(entries: readonly Period[]): number {
  let totalMs = 0;
  let untilMs = 0;
  for (const { startedMs, endedMs } of entries.toSorted((a, b) => a.startedMs - b.startedMs)) {
    totalMs += Math.max(0, endedMs - Math.max(startedMs, untilMs));
    untilMs = Math.max(untilMs, endedMs);
  }
  return totalMs;
}
