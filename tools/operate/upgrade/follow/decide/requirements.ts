// Determines which conditions apply to a step, given the steps that have actually been run. The conditions in the
// runbook assume that the steps are run in order.
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import {
  changesServerState,
  replacesLog,
  isSuccessfulStartStep,
  type StoredStep,
  allowsWrites,
  awaitedCondition,
  storedEffects,
  isStopStep,
} from '../observe/expected-state.ts';
import type { RunbookSection } from '../outline.ts';
import type { UpgradePosition } from '../observe/position.ts';
import type { StepRequirement } from './step-conditions.ts';

const on = (step: StoredStep, conditions: readonly StepRequirement['condition'][]): StepRequirement[] =>
  Array.from(new Set(conditions), (condition) => ({ condition, step }));

/**
 * The conditions that need all of a step's servers to be running. They may never hold again once some of those servers
 * have stopped.
 */
const needingAll: ReadonlySet<Condition> = new Set(['online', 'led', 'nothing pending']);

/**
 * Returns the section's last step that has been run and that `follow` never advises to undo. Starting a server is such
 * a step, because the controllers may have recorded that broker as the only one that they can elect.
 */
export function lastCommittedStep(position: UpgradePosition, section: RunbookSection): StoredStep | undefined {
  return section.findLast(
    (step) => position.hasRun(step) && (isSuccessfulStartStep(step) || position.isIrreversible(step)),
  );
}

/** Whether the cluster is past the state that a step expects, and cannot return to it. */
export function isBeforeCommittedStep(position: UpgradePosition, step: StoredStep): boolean {
  return (lastCommittedStep(position, position.outline.sectionOf(step))?.number ?? 0) > step.number;
}

/** Whether the operator has gone on to a later step that changes a server. */
export function hasOperatorMovedPast(position: UpgradePosition, step: StoredStep): boolean {
  const { outline } = position;
  const all = outline.runbook.steps.filter(
    (step) => changesServerState(step) && (!allowsWrites(step) || position.isShown(step)),
  );
  const section = outline.sectionOf(step);
  const next = all.find(({ number }) => number > step.number);
  // Whether `otherStep` is the one that the operator would run after `step`. If master and slave have swapped roles,
  // the step that was shown next is in another section, which can be an earlier one.
  const isNext = (otherStep: StoredStep) =>
    !position.isComplete(otherStep) &&
    (otherStep === next || (!section.includes(otherStep) && position.isShown(otherStep) && position.isShown(step)));
  return all.some(
    (candidate) =>
      position.hasRun(candidate) &&
      ((section.includes(candidate) && candidate.number > step.number) || isNext(candidate)),
  );
}

export function preconditions(position: UpgradePosition, step: StoredStep): StepRequirement[] {
  if (isBeforeCommittedStep(position, step)) return [];
  const checked =
    storedEffects(step).waits === 'checks condition' && !hasOperatorMovedPast(position, step) ? [step.condition!] : [];
  const isBegun = isStopStep(step) && position.hasRun(step);
  const written = on(step, [...step.before.filter((condition) => !isBegun || !needingAll.has(condition)), ...checked]);
  if (!isStopStep(step)) return written;
  return [
    ...written,
    ...successorRequirements(position, step, position.pending(step)),
    ...waitsThatMustStillHold(position, step),
  ];
}

/**
 * Returns the requirement that another replica can take over from the named servers. Servers whose whole group the
 * section stops are exempt.
 */
export function successorRequirements(
  { outline }: UpgradePosition,
  step: StoredStep,
  names: readonly string[],
): StepRequirement[] {
  const servers = names.filter((name) => !outline.stopsWholeGroup(outline.sectionOf(step), outline.track(name).group));
  return servers.length === 0 ? [] : on({ ...step, servers }, ['has successor']);
}

/**
 * Returns the conditions of earlier wait steps that must still hold when a stop is run, because one late message
 * invalidates them. The commit logs must stay aligned through all consecutive stops, unless a later step replaces them;
 * the period without writes matters only up to the first stop.
 */
function waitsThatMustStillHold(position: UpgradePosition, stop: StoredStep): StepRequirement[] {
  const section = position.outline.sectionOf(stop);
  const earlier = section.filter(({ number }) => number < stop.number);
  const recent = earlier.slice(earlier.findLastIndex((step) => changesServerState(step) && !isStopStep(step)) + 1);
  const isFirst = !position.hasRun(stop) && !recent.some(isStopStep);
  const isReplaced = section.some((step) => step.number > stop.number && replacesLog(step));
  return recent.flatMap((step) => {
    const isQuiet = step.condition === 'not written' && isFirst && step.number > position.accepted;
    return isQuiet || (step.condition === 'aligned' && !isReplaced) ? on(step, [step.condition!]) : [];
  });
}

export function postconditions(position: UpgradePosition, step: StoredStep): StepRequirement[] {
  const later = position.outline.sectionOf(step).filter(({ number }) => number > step.number);
  // If another replica has started as well, either may be master, so the conditions of the later start apply.
  const overtaking = isSuccessfulStartStep(step)
    ? later.findLast((step) => isSuccessfulStartStep(step) && position.hasRun(step))
    : undefined;
  if (overtaking !== undefined) return on(step, ['serves', ...overtaking.after]);
  if (
    hasOperatorMovedPast(position, step) ||
    position.isUncertain(step) ||
    (!isSuccessfulStartStep(step) && isBeforeCommittedStep(position, step))
  )
    return [];
  const implied: Condition[] = isStopStep(step) ? ['stopped'] : isSuccessfulStartStep(step) ? ['serves'] : [];
  return on(step, [...implied, ...step.after]);
}

/**
 * Returns the condition that a wait step waits for, or nothing if the wait has become pointless or can no longer be
 * decided.
 */
export function waitStepRequirements(position: UpgradePosition, step: StoredStep): StepRequirement[] {
  const { outline } = position;
  const isStarted = outline
    .sectionOf(step)
    .some(
      (laterStep) => laterStep.number > step.number && isSuccessfulStartStep(laterStep) && position.hasRun(laterStep),
    );
  // Skip a wait for a slave to lag (`not aligned`). Plans have it only so that a rehearsal tests a lagging slave, and
  // in an idle group the lag would never occur.
  if (isStarted || step.condition === 'not aligned') return [];
  const hasStopped = step.servers.some((name) => !position.runs(outline.track(name)));
  const isOver = isBeforeCommittedStep(position, step) || (hasStopped && position.isUncertain(step));
  return isOver && step.condition !== 'aligned' ? [] : on(step, [awaitedCondition(step)!]);
}
