import { type Condition, conditionMeanings } from '../../../lab/upgrade/conditions/condition.ts';
import { type ConditionAnswer, final, yes } from '../../../model/cluster/conditions/answer.ts';
import { type ClusterCondition, evaluate, isClusterCondition } from '../../../model/cluster/conditions/conditions.ts';
import { brokerNamed, type Snapshot } from '../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { changesServerState, type StoredStep } from './expected-state.ts';

/** A condition, with the step whose servers and groups it applies to. */
export interface StepRequirement {
  readonly condition: Condition | 'has successor';
  readonly step: StoredStep;
}

export interface RequirementResult extends StepRequirement {
  readonly answer: ConditionAnswer;
}

export interface StepObservation {
  readonly now: Snapshot;
  readonly previous: Snapshot;
  /**
   * `begun` is the snapshot in which the step became the next one; `executed` is the one that first showed it as run.
   */
  readonly begun: Snapshot;
  readonly executed: Snapshot;
  /** Whether enough polls have passed since `executed` to conclude that producers are idle. */
  readonly isSettled: boolean;
  readonly quietMs: number;
}

/**
 * Maps a condition to one that a snapshot can decide. `follow` sends no messages, so a growing commit log stands in for
 * acknowledgements.
 */
function rowFor(condition: StepRequirement['condition']): ClusterCondition | null {
  if (condition === 'acknowledged') return 'written';
  return isClusterCondition(condition) ? condition : null;
}

/** Whether read-only requests can decide a condition. */
const isObservable = (condition: Condition): boolean => rowFor(condition) !== null;

/**
 * Whether a poll can show that a step is done. A `check` step cannot: it involves manual work, and its condition also
 * holds before that work.
 */
export function hasVisibleEffect(step: StoredStep): boolean {
  return changesServerState(step) || (step.verb === 'wait' && step.condition !== null && isObservable(step.condition));
}

/**
 * Returns the steps in `passed` that only the operator can confirm. An edit is excluded if its servers have been
 * started since, because the checks after a restart cover it.
 */
export function stepsNeedingConfirmation(passed: readonly StoredStep[]): StoredStep[] {
  const isStarted = (name: string, { number }: StoredStep) =>
    passed.some((later) => later.number > number && later.verb === 'start' && later.servers.includes(name));
  const isApplied = (step: StoredStep) =>
    step.condition === null && step.servers.every((name) => isStarted(name, step));
  return passed.filter((step) => !hasVisibleEffect(step) && !isApplied(step));
}

export function checkRequirement(requirement: StepRequirement, observation: StepObservation): RequirementResult {
  return { ...requirement, answer: answerTo(requirement, observation) };
}

function answerTo({ condition, step }: StepRequirement, observation: StepObservation): ConditionAnswer {
  const { now, previous, begun, executed, isSettled, quietMs } = observation;
  const row = rowFor(condition);
  if (row === null) return { value: 'unknown', reasons: [], isFinal: true };
  const servers = row === 'stopped' ? step.servers.filter((name) => !hasRestarted(name, begun, now)) : step.servers;
  if (servers.length === 0 && step.servers.length > 0) return yes;
  const earlier = row === 'written' ? executed : previous;
  const answer = evaluate(row, now, { servers, groups: step.groups, earlier, quietMs });
  return row === 'written' && answer.value === 'unknown' && isSettled ? final(answer) : answer;
}

function hasRestarted(name: string, before: Snapshot, now: Snapshot): boolean {
  const [then, bootMs] = [brokerNamed(before, name)?.bootMs ?? null, brokerNamed(now, name)?.bootMs ?? null];
  return then !== null && bootMs !== null && bootMs > then;
}

/** Whether `follow` can never decide the condition, so that the operator must verify it. */
export const isManual = ({ answer }: RequirementResult): boolean => answer.value === 'unknown' && answer.isFinal;

export const blocks = (result: RequirementResult): boolean => result.answer.value !== 'yes' && !isManual(result);

export const reasonsText = (results: readonly RequirementResult[]): string =>
  [...new Set(results.flatMap(({ answer }) => answer.reasons))].join('; ');

export function meaningOf({ condition }: StepRequirement): string {
  return condition === 'has successor' ? 'another replica can become master' : conditionMeanings[condition];
}

export function preconditions(runbook: StepsFile, step: StoredStep): StepRequirement[] {
  const checked = step.verb === 'check' && step.condition !== null ? [step.condition] : [];
  const own = [...step.before, ...checked].map((condition) => ({ condition, step }));
  return step.verb === 'stop' ? [...own, { condition: 'has successor', step }, ...standingWaits(runbook, step)] : own;
}

export function postconditions(step: StoredStep): StepRequirement[] {
  const implied: Condition[] = step.verb === 'stop' ? ['stopped'] : step.verb === 'start' ? ['serves'] : [];
  return Array.from(new Set([...implied, ...step.after]), (condition) => ({ condition, step }));
}

/**
 * Returns the earlier waits that must still hold when a stop is run, because one late message invalidates them. The
 * logs must stay aligned through all consecutive stops; the quiet period matters only up to the first.
 */
function standingWaits({ steps }: StepsFile, stop: StoredStep): StepRequirement[] {
  const earlier = steps.slice(0, stop.number - 1);
  const recent = earlier.slice(earlier.findLastIndex((step) => changesServerState(step) && step.verb !== 'stop') + 1);
  const standing: readonly Condition[] = recent.some(({ verb }) => verb === 'stop')
    ? ['aligned']
    : ['not written', 'aligned'];
  return recent.flatMap((step) => {
    const { condition, groups } = step;
    const applies =
      condition !== null && standing.includes(condition) && groups.some((one) => stop.groups.includes(one));
    return applies ? [{ condition, step }] : [];
  });
}
