// The conditions that apply to a step at the present position. The runbook gives them for steps that are run in order.
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import {
  changesServerState,
  replacesLog,
  starts,
  type StoredStep,
  allowsWrites,
  storedEffects,
  stops,
} from '../observe/expected-state.ts';
import type { Section } from '../outline.ts';
import type { Position } from '../observe/position.ts';
import type { StepRequirement } from './step-conditions.ts';

const on = (step: StoredStep, conditions: readonly StepRequirement['condition'][]): StepRequirement[] =>
  Array.from(new Set(conditions), (condition) => ({ condition, step }));

/** These may never hold again once some of a step's servers have stopped. */
const needingAll: ReadonlySet<Condition> = new Set(['online', 'led', 'nothing pending']);

/**
 * The last step of a section that was run and that `follow` never advises to undo. A start is such a step: the
 * controllers may have recorded the broker as the only one that they can elect.
 */
export function commitOf(position: Position, section: Section): StoredStep | undefined {
  return section.findLast((step) => position.hasRun(step) && (starts(step) || position.isIrreversible(step)));
}

/** Whether the cluster is past the state that a step expects, and cannot return to it. */
export function isOvertaken(position: Position, step: StoredStep): boolean {
  return (commitOf(position, position.outline.sectionOf(step))?.number ?? 0) > step.number;
}

/** Whether the operator has gone on to a later step that changes a server. */
export function isPassed(position: Position, step: StoredStep): boolean {
  const { outline } = position;
  const all = outline.runbook.steps.filter(
    (step) => changesServerState(step) && (!allowsWrites(step) || position.isShown(step)),
  );
  const section = outline.sectionOf(step);
  const next = all.find(({ number }) => number > step.number);
  // If master and slave have swapped, the step that was shown next is in another section, which can be an earlier one.
  const isNext = (otherStep: StoredStep) =>
    !position.isComplete(otherStep) &&
    (otherStep === next || (!section.includes(otherStep) && position.isShown(otherStep) && position.isShown(step)));
  return all.some(
    (candidate) =>
      position.hasRun(candidate) &&
      ((section.includes(candidate) && candidate.number > step.number) || isNext(candidate)),
  );
}

export function preconditions(position: Position, step: StoredStep): StepRequirement[] {
  if (isOvertaken(position, step)) return [];
  const checked =
    storedEffects(step).waits === 'checks condition' && !isPassed(position, step) ? [step.condition!] : [];
  const isBegun = stops(step) && position.hasRun(step);
  const written = on(step, [...step.before.filter((condition) => !isBegun || !needingAll.has(condition)), ...checked]);
  if (!stops(step)) return written;
  return [...written, ...successorFor(position, step, position.pending(step)), ...standingWaits(position, step)];
}

/** Requires that another replica can take over, unless the section stops them all. */
export function successorFor({ outline }: Position, step: StoredStep, names: readonly string[]): StepRequirement[] {
  const servers = names.filter((name) => !outline.stopsWholeGroup(outline.sectionOf(step), outline.track(name).group));
  return servers.length === 0 ? [] : on({ ...step, servers }, ['has successor']);
}

/**
 * Returns the earlier waits that must still hold when a stop is run, because one late message invalidates them. The
 * logs must stay aligned through all consecutive stops, unless a later step replaces them; the quiet period matters
 * only up to the first stop.
 */
function standingWaits(position: Position, stop: StoredStep): StepRequirement[] {
  const section = position.outline.sectionOf(stop);
  const earlier = section.filter(({ number }) => number < stop.number);
  const recent = earlier.slice(earlier.findLastIndex((step) => changesServerState(step) && !stops(step)) + 1);
  const isFirst = !position.hasRun(stop) && !recent.some(stops);
  const isReplaced = section.some((step) => step.number > stop.number && replacesLog(step));
  return recent.flatMap((step) => {
    const isQuiet = step.condition === 'not written' && isFirst && step.number > position.accepted;
    return isQuiet || (step.condition === 'aligned' && !isReplaced) ? on(step, [step.condition!]) : [];
  });
}

export function postconditions(position: Position, step: StoredStep): StepRequirement[] {
  const later = position.outline.sectionOf(step).filter(({ number }) => number > step.number);
  // If another replica has started as well, either may be master, so the conditions of the later start apply.
  const overtaking = starts(step) ? later.findLast((step) => starts(step) && position.hasRun(step)) : undefined;
  if (overtaking !== undefined) return on(step, ['serves', ...overtaking.after]);
  if (isPassed(position, step) || position.isUncertain(step) || (!starts(step) && isOvertaken(position, step)))
    return [];
  const implied: Condition[] = stops(step) ? ['stopped'] : starts(step) ? ['serves'] : [];
  return on(step, [...implied, ...step.after]);
}

/** The condition of a wait step, unless it has become pointless or impossible to decide. */
export function awaited(position: Position, step: StoredStep): StepRequirement[] {
  const { outline } = position;
  const isStarted = outline
    .sectionOf(step)
    .some((laterStep) => laterStep.number > step.number && starts(laterStep) && position.hasRun(laterStep));
  // Plans wait for a lag only so that a rehearsal has one. An idle group never gets it.
  if (isStarted || step.condition === 'not aligned') return [];
  const hasStopped = step.servers.some((name) => !position.runs(outline.track(name)));
  const isOver = isOvertaken(position, step) || (hasStopped && position.isUncertain(step));
  return isOver && step.condition !== 'aligned' ? [] : on(step, [step.condition!]);
}
