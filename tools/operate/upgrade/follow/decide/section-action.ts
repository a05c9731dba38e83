import { groupOf } from '../../../../model/cluster/groups.ts';
import { isResponding, runsInControllerMode, serverNamed } from '../../../../model/cluster/snapshot.ts';
import type { WaitAction } from './action.ts';
import { groupWhereServerIsMaster } from './current-section.ts';
import {
  type NextStepDecision,
  type DecisionContext,
  undoLastStepDecision,
  waitDecision,
  waitForServersDecision,
} from './decision.ts';
import { isRestartUndetectable } from '../observe/evidence.ts';
import {
  changesServerState,
  isFileEditStep,
  isSuccessfulStartStep,
  type StoredStep,
  usesStore,
  isStopStep,
  allowsWrites,
  forbidsWrites,
  awaitsCondition,
  storedEffects,
} from '../observe/expected-state.ts';
import type { RunbookSection, ServerWithRestarts } from '../outline.ts';
import type { UpgradePosition } from '../observe/position.ts';
import {
  waitStepRequirements,
  lastCommittedStep,
  isBeforeCommittedStep,
  hasOperatorMovedPast,
  postconditions,
  preconditions,
} from './requirements.ts';
import {
  isBlocking,
  canNeverBeMet,
  isManualStep,
  type RequirementResult,
  stoppedSyncStateSetMembers,
} from './step-conditions.ts';
import { installsPreparedFile } from '../instruction.ts';

/**
 * Decides what to do for a section's first incomplete step. If a later start has already been run, the upgrade
 * continues and catches up on the skipped step. Any other later step is undone first.
 */
export function decideWithinSection(situation: DecisionContext, section: RunbookSection): NextStepDecision {
  const { position } = situation;
  const step = section.find((step) => !position.isComplete(step))!;
  const pending = position.pending(step);
  if (pending.length === 0) return verify(situation, step);
  if (changesServerState(step)) return change(situation, step, pending);
  if (isManualStep(step)) return doManually(situation, step, pending);
  const results = situation.check(step, 'during', waitStepRequirements(position, step));
  const blocked = blockedBy(situation, step, 'during', results);
  if (blocked !== undefined) return (blocked.kind === 'wait' && undoEarly(position, step)) || blocked;
  const after = verify(situation, step);
  return after.kind === 'complete' ? { ...after, results: [...results.filter(isOpen), ...after.results] } : after;
}

const isOpen = ({ answer }: RequirementResult) => answer.value !== 'yes';

function change(situation: DecisionContext, step: StoredStep, pending: readonly string[]): NextStepDecision {
  const { position, now } = situation;
  const { outline } = position;
  const section = outline.sectionOf(step);
  if (cannotBeSeen(position, step, pending)) return { kind: 'ask', step, servers: pending };
  const undo = undoEarly(position, step);
  if (undo !== undefined) return undo;
  if (isSuccessfulStartStep(step)) return offer(situation, step, pending);
  const servers = pending.filter((name) => position.runs(outline.track(name)));
  if (servers.length === 0) return { kind: 'complete', step, results: [] };
  const silent = (names: readonly string[]) => names.filter((name) => !isResponding(serverNamed(now, name)));
  if (isStopStep(step) && silent(servers).length > 0)
    return waitForServersDecision(situation, step, 'unclear', 'stopped', silent(servers));
  // Do not take a server out of service while another server may have failed. A step that allows writes needs only its
  // own servers to respond.
  const others = allowsWrites(step)
    ? servers
    : outline.tracks.flatMap((track) => (position.runs(track) ? track.name : []));
  if (silent(others).length > 0) return waitForServersDecision(situation, step, 'before', 'serves', silent(others));
  return restoreRoles(situation, section) ?? offer(situation, step, servers);
}

/**
 * Returns the decision to undo a later step of the section, if one was run ahead of `step` and took a server out of
 * service.
 */
function undoEarly(position: UpgradePosition, step: StoredStep): NextStepDecision | undefined {
  const section = position.outline.sectionOf(step);
  const isEarly = (later: StoredStep) =>
    later.number > step.number && position.hasRun(later) && (isStopStep(later) || forbidsWrites(later));
  return !isBeforeCommittedStep(position, step) && section.some(isEarly)
    ? undoLastStepDecision(position, section, { kind: 'early' })
    : undefined;
}

/**
 * Whether a step may have been run undetectably while `follow` was not running: a change of permission on a broker that
 * has stopped since, or a restart without visible changes. Repeating such a restart can do harm, because it may include
 * emptying a store.
 */
function cannotBeSeen(position: UpgradePosition, step: StoredStep, pending: readonly string[]): boolean {
  const isHidden = (track: ServerWithRestarts) =>
    isStopStep(step)
      ? track.restarts.some((restart) => restart.stop === step && isRestartUndetectable(track, restart))
      : !isSuccessfulStartStep(step) && !position.runs(track);
  return (
    position.isUncertain(step) &&
    !position.isMissed(step) &&
    pending.every((name) => isHidden(position.outline.track(name)))
  );
}

/**
 * Returns a decision that causes a failover if the controllers have elected a different master than the runbook
 * expects. The steps that stop a whole group name its master, so the roles must be restored before those steps begin,
 * unless they elect that master themselves.
 */
function restoreRoles(situation: DecisionContext, current: RunbookSection): NextStepDecision | undefined {
  const { position, now } = situation;
  const { outline } = position;
  if (outline.sections.some((section) => position.hasBegun(section))) return undefined;
  for (const section of outline.sections.slice(outline.sections.indexOf(current))) {
    if (section.some((step) => storedEffects(step).record === 'elects')) continue;
    const [first, ...others] = section.filter(isStopStep);
    const planned = others.at(-1)?.servers;
    const group = first && outline.track(first.servers[0]!).group;
    if (planned?.length !== 1 || group == null || !outline.stopsWholeGroup(section, group)) continue;
    const { master, record } = groupOf(now, group);
    if (master === undefined || record === undefined || !runsInControllerMode(master) || master.name === planned[0])
      continue;
    const unmet = situation.check(first!, 'before', [
      { condition: 'has successor', step: { ...first!, servers: [master.name] } },
    ]);
    if (unmet.some(isBlocking)) return waitDecision(current[0]!, 'before', unmet);
    return { kind: 'stop', step: first!, servers: [master.name], cause: { kind: 'roles', master: planned[0]! } };
  }
  return undefined;
}

function doManually(situation: DecisionContext, step: StoredStep, pending: readonly string[]): NextStepDecision {
  const { position } = situation;
  if (!position.isMissed(step))
    return hasOperatorMovedPast(position, step) || position.isUncertain(step)
      ? { kind: 'ask', step, servers: pending }
      : offer(situation, step, pending);
  // Whether a later step that has already been run must be undone first: a store operation needs its group to be
  // stopped, and a wait needs it to be running.
  const isInTheWay = (later: StoredStep) =>
    later.number > step.number &&
    position.hasRun(later) &&
    (usesStore(step)
      ? isSuccessfulStartStep(later)
      : awaitsCondition(step) && isStopStep(later) && !isBeforeCommittedStep(position, step));
  const section = position.outline.sectionOf(step);
  const last = isFileEditStep(step) ? undefined : section.findLast(isInTheWay);
  if (last === undefined) return offer(situation, step, pending);
  const upTo = section.filter(({ number }) => !isSuccessfulStartStep(last) || number <= last.number);
  return undoLastStepDecision(position, upTo, { kind: 'missed', steps: [step] })!;
}

function offer(situation: DecisionContext, step: StoredStep, servers: readonly string[]): NextStepDecision {
  const results = situation.check(step, 'before', preconditions(situation.position, step));
  const resync = isSuccessfulStartStep(step) ? servers.filter((name) => isAheadOfMaster(situation, step, name)) : [];
  return (
    blockedBy(situation, step, 'before', results) ?? {
      kind: 'run',
      step,
      servers,
      verify: results.filter(isOpen),
      resync,
      laterEdits: laterEdits(situation.position, step, servers),
    }
  );
}

/**
 * Returns the edit steps after `first` that are offered together with it. This applies if they install a prepared file,
 * which contains the changes of several steps and is installed with one command.
 */
function laterEdits(position: UpgradePosition, first: StoredStep, servers: readonly string[]): StoredStep[] {
  const isPlain = (step: StoredStep) =>
    isFileEditStep(step) && step.after.length === 0 && step.noReturn === null && step.harm === undefined;
  const joins = (step: StoredStep) =>
    isPlain(step) && step.before.length === 0 && position.pending(step).join() === servers.join();
  const later = isPlain(first) ? position.outline.sectionOf(first).filter(({ number }) => number > first.number) : [];
  const end = later.findIndex((step) => !joins(step));
  const run = end === -1 ? later : later.slice(0, end);
  return run.some(installsPreparedFile) ? run : [];
}

/**
 * Whether this replica has a longer commit log than its master, because a replica with a shorter log was started first
 * and so became master.
 */
function isAheadOfMaster({ position, now }: DecisionContext, start: StoredStep, name: string): boolean {
  const track = position.outline.track(name);
  const master = position.outline.tracks.find(
    (otherTrack) => track.group !== null && groupWhereServerIsMaster(otherTrack.name, now) === track.group,
  );
  if (master === undefined || (position.restartOf(master)?.start.number ?? 0) <= start.number) return false;
  return Number(position.logEndOf(master)) < Number(position.logEndOf(track));
}

function verify(situation: DecisionContext, step: StoredStep): NextStepDecision {
  const results = situation.check(step, 'after', postconditions(situation.position, step));
  const problems = situation.problemsAfter(step);
  if (problems.length > 0) return { ...waitDecision(step, 'after', results.filter(isBlocking)), problems };
  return blockedBy(situation, step, 'after', results) ?? { kind: 'complete', step, results: results.filter(isOpen) };
}

/**
 * Handles unmet conditions: waits if they can still be met, and otherwise tries to undo a step. Undefined if no
 * condition blocks the step.
 */
function blockedBy(
  situation: DecisionContext,
  step: StoredStep,
  phase: WaitAction['phase'],
  results: readonly RequirementResult[],
): NextStepDecision | undefined {
  const { position, now } = situation;
  const { outline } = position;
  const section = outline.sectionOf(step);
  const isCommitted = lastCommittedStep(position, section) !== undefined;
  // Past the point of no return, unequal logs no longer block: a slave with a shorter log is resynchronized after it
  // starts.
  const isWaived = (result: RequirementResult) =>
    (isCommitted && result.condition === 'aligned' && canNeverBeMet(result)) || isStranded(position, section, result);
  const unmet = results.filter((result) => isBlocking(result) && !isWaived(result));
  if (unmet.length === 0) return undefined;
  if (!unmet.some(canNeverBeMet)) return waitDecision(step, phase, unmet);
  if (!isCommitted && section.some((step) => isStopStep(step) && position.hasRun(step)))
    return undoLastStepDecision(position, section, { kind: 'unmet', unmet: unmet.filter(canNeverBeMet) });
  // If the only replica that the controllers can elect is due to start in a later step, start it now. This happens
  // after a rollback, because the controllers keep their earlier record of the group.
  const candidates = step.groups.flatMap((group) => stoppedSyncStateSetMembers(now, group)).map(({ name }) => name);
  for (const later of section.filter(isSuccessfulStartStep)) {
    const servers = position.pending(later).filter((name) => candidates.includes(name));
    if (later.number > step.number && servers.length > 0)
      return { kind: 'run', step: later, servers, verify: [], resync: [] };
  }
  return waitDecision(step, phase, unmet);
}

/**
 * Whether a condition cannot be met because a broker of its group was stopped too early, and cannot be started again
 * until the upgrade reaches that broker's section.
 */
function isStranded(
  position: UpgradePosition,
  current: RunbookSection,
  { condition, step }: RequirementResult,
): boolean {
  const isAbout = (stop: StoredStep) =>
    isStopStep(stop) &&
    stop.groups.some((group) => step.groups.includes(group)) &&
    stop.number > current.at(-1)!.number;
  return (
    ['online', 'acknowledged', 'master elected'].includes(condition) &&
    position.outline.sections.some((section) => {
      const commit = lastCommittedStep(position, section);
      return commit !== undefined && isAbout(commit);
    })
  );
}
