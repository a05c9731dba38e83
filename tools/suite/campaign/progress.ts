// How far a schedule got, and how far a campaign has come.
import { cutOffNote, recoveryCheckStep } from '../../lab/actions/faults/recovery-check.ts';
import { counted } from '../../base/text/units.ts';

import { type ScenarioResult, skippedStep } from '../report/types.ts';
import { type Action, byCase, caseIdsOf, faultKind, isFault } from './action.ts';
import { enumerationNames, type FaultCase } from './enumerations.ts';
import type { Schedule } from './schedule.ts';

export interface CaseResult {
  readonly id: string;
  /** `skipped`: one of its actions could not be carried out, or its check was inconclusive. */
  readonly result: 'passed' | 'failed' | 'skipped';
}

export interface ScheduleProgress {
  readonly cases: readonly CaseResult[];
  /** The faults that were injected, and followed by a check with a verdict. */
  readonly faults: number;
  /** The kinds of all injected faults, with one list for each check that they preceded. */
  readonly injected: readonly (readonly string[])[];
}

/** Also returns the actions up to the step that ended the schedule. */
export function progressOf(
  schedule: Schedule,
  { steps, observations, verdict }: Pick<ScenarioResult, 'steps' | 'observations' | 'verdict'>,
): ScheduleProgress & { readonly actions: readonly Action[] } {
  const checksRun = Number(observations.find(({ what }) => what === cutOffNote)?.value ?? Infinity);
  const checkEnds = schedule.actions.flatMap(({ kind }, i) => (kind === 'check' ? i + 1 : []));
  const actions = schedule.actions.slice(0, checkEnds[checksRun - 1]);
  const actionSteps = steps.filter(({ kind, text }) => kind === 'Action' || text === recoveryCheckStep);
  const skips = observations.filter(({ what }) => what === skippedStep);
  const isDecided = verdict !== 'inconclusive' && verdict !== 'unsupported';
  const cases: CaseResult[] = [];
  let faults = 0;
  let unchecked = 0;
  let isComplete = true;
  const kinds: string[][] = [[]];
  const injected = () => kinds.filter(({ length }) => length > 0);
  for (const [i, action] of actions.entries()) {
    // A trigger has a step of its own.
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
      const rest = byCase(actions.slice(i))[0]!;
      // If the fault before this check was skipped, an earlier one must not get the blame.
      const untilFailure = kinds.filter(({ length }, at) => length > 0 || at === kinds.length - 1);

      // A failure before the store was damaged says nothing about that damage.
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

/**
 * The rate of checked faults, and the share of each enumeration that is done. Entries of earlier versions have no
 * progress.
 */
export function progressLines(
  entries: readonly Partial<TimedProgress>[],
  cases: readonly FaultCase[],
  reruns: readonly Period[] = [],
): string[] {
  const timed = entries.filter((entry): entry is TimedProgress => entry.endedMs !== undefined);
  if (timed.length === 0) return [];
  const faults = timed.reduce((sum, entry) => sum + entry.faults, 0);
  const minutes = busyMs([...timed, ...reruns]) / 60_000;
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
    `${counted(faults, 'fault')} checked in ${minutes.toFixed(1)} min: ${Math.round((faults * 60) / minutes)} an hour${reruns.length === 0 ? '' : `, including the time of ${counted(reruns.length, 'rerun')}`}.`,
    ...shares,
  ];
}

/** The time during which any schedule ran, which leaves out the breaks of a resumed campaign. */
export function busyMs(entries: readonly Period[]): number {
  let totalMs = 0;
  let untilMs = 0;
  for (const { startedMs, endedMs } of entries.toSorted((a, b) => a.startedMs - b.startedMs)) {
    totalMs += Math.max(0, endedMs - Math.max(startedMs, untilMs));
    untilMs = Math.max(untilMs, endedMs);
  }
  return totalMs;
}
