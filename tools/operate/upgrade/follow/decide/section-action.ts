import { groupOf } from '../../../../model/cluster/groups.ts';
import { responds, runsInControllerMode, serverNamed } from '../../../../model/cluster/snapshot.ts';
import type { Wait } from './action.ts';
import { groupLedBy } from './current-section.ts';
import { type Decision, type Situation, undoLast, wait, waitFor } from './decision.ts';
import { leavesNoTrace } from '../observe/evidence.ts';
import {
  changesServerState,
  isEdit,
  starts,
  type StoredStep,
  usesStore,
  stops,
  allowsWrites,
  forbidsWrites,
  awaitsCondition,
} from '../observe/expected-state.ts';
import type { Section, Track } from '../outline.ts';
import type { Position } from '../observe/position.ts';
import { awaited, commitOf, isOvertaken, isPassed, postconditions, preconditions } from './requirements.ts';
import { blocks, isHopeless, isManualStep, type RequirementResult, stoppedCandidates } from './step-conditions.ts';
import { installsPreparedFile } from '../instruction.ts';

/**
 * Decides what to do for a section's first incomplete step. If a later start has already been run, the upgrade
 * continues and catches up on the skipped step. Any other later step is undone first.
 */
export function withinSection(situation: Situation, section: Section): Decision {
  const { position } = situation;
  const step = section.find((step) => !position.isComplete(step))!;
  const pending = position.pending(step);
  if (pending.length === 0) return verify(situation, step);
  if (changesServerState(step)) return change(situation, step, pending);
  if (isManualStep(step)) return doManually(situation, step, pending);
  const results = situation.check(step, 'during', awaited(position, step));
  const blocked = blockedBy(situation, step, 'during', results);
  if (blocked !== undefined) return (blocked.kind === 'wait' && undoEarly(position, step)) || blocked;
  const after = verify(situation, step);
  return after.kind === 'complete' ? { ...after, results: [...results.filter(isOpen), ...after.results] } : after;
}

const isOpen = ({ answer }: RequirementResult) => answer.value !== 'yes';

function change(situation: Situation, step: StoredStep, pending: readonly string[]): Decision {
  const { position, now } = situation;
  const { outline } = position;
  const section = outline.sectionOf(step);
  if (cannotBeSeen(position, step, pending)) return { kind: 'ask', step, servers: pending };
  const undo = undoEarly(position, step);
  if (undo !== undefined) return undo;
  if (starts(step)) return offer(situation, step, pending);
  const servers = pending.filter((name) => position.runs(outline.track(name)));
  if (servers.length === 0) return { kind: 'complete', step, results: [] };
  const silent = (names: readonly string[]) => names.filter((name) => !responds(serverNamed(now, name)));
  if (stops(step) && silent(servers).length > 0) return waitFor(situation, step, 'unclear', 'stopped', silent(servers));
  // Take no server out of service while another one may have failed. `allow writes` needs only its own servers to
  // respond.
  const others = allowsWrites(step)
    ? servers
    : outline.tracks.flatMap((track) => (position.runs(track) ? track.name : []));
  if (silent(others).length > 0) return waitFor(situation, step, 'before', 'serves', silent(others));
  return restoreRoles(situation, section) ?? offer(situation, step, servers);
}

/** Undoes a later step of the section that has taken a server out of service before `step`. */
function undoEarly(position: Position, step: StoredStep): Decision | undefined {
  const section = position.outline.sectionOf(step);
  const isEarly = (later: StoredStep) =>
    later.number > step.number && position.hasRun(later) && (stops(later) || forbidsWrites(later));
  return !isOvertaken(position, step) && section.some(isEarly)
    ? undoLast(position, section, { kind: 'early' })
    : undefined;
}

/**
 * Whether a step may have been run undetectably while `follow` was not running: a change of permission on a broker that
 * has stopped since, or a restart without visible changes. Repeating such a restart can do harm, because it may include
 * emptying a store.
 */
function cannotBeSeen(position: Position, step: StoredStep, pending: readonly string[]): boolean {
  const isHidden = (track: Track) =>
    stops(step)
      ? track.restarts.some((restart) => restart.stop === step && leavesNoTrace(track, restart))
      : !starts(step) && !position.runs(track);
  return (
    position.isUncertain(step) &&
    !position.isMissed(step) &&
    pending.every((name) => isHidden(position.outline.track(name)))
  );
}

/**
 * Requests a failover if the controllers have elected another master than the runbook expects. The steps that stop a
 * whole group name its master, so the roles must be restored before they begin.
 */
function restoreRoles(situation: Situation, current: Section): Decision | undefined {
  const { position, now } = situation;
  const { outline } = position;
  if (outline.sections.some((section) => position.hasBegun(section))) return undefined;
  for (const section of outline.sections.slice(outline.sections.indexOf(current))) {
    const [first, ...others] = section.filter(stops);
    const planned = others.at(-1)?.servers;
    const group = first && outline.track(first.servers[0]!).group;
    if (planned?.length !== 1 || group == null || !outline.stopsWholeGroup(section, group)) continue;
    const { master, record } = groupOf(now, group);
    if (master === undefined || record === undefined || !runsInControllerMode(master) || master.name === planned[0])
      continue;
    const unmet = situation.check(first!, 'before', [
      { condition: 'has successor', step: { ...first!, servers: [master.name] } },
    ]);
    if (unmet.some(blocks)) return wait(current[0]!, 'before', unmet);
    return { kind: 'stop', step: first!, servers: [master.name], cause: { kind: 'roles', master: planned[0]! } };
  }
  return undefined;
}

function doManually(situation: Situation, step: StoredStep, pending: readonly string[]): Decision {
  const { position } = situation;
  if (!position.isMissed(step))
    return isPassed(position, step) || position.isUncertain(step)
      ? { kind: 'ask', step, servers: pending }
      : offer(situation, step, pending);
  // A store operation needs its group stopped, and a wait needs it running.
  const isInTheWay = (later: StoredStep) =>
    later.number > step.number &&
    position.hasRun(later) &&
    (usesStore(step) ? starts(later) : awaitsCondition(step) && stops(later) && !isOvertaken(position, step));
  const section = position.outline.sectionOf(step);
  const last = isEdit(step) ? undefined : section.findLast(isInTheWay);
  if (last === undefined) return offer(situation, step, pending);
  const upTo = section.filter(({ number }) => !starts(last) || number <= last.number);
  return undoLast(position, upTo, { kind: 'missed', steps: [step] })!;
}

function offer(situation: Situation, step: StoredStep, servers: readonly string[]): Decision {
  const results = situation.check(step, 'before', preconditions(situation.position, step));
  const resync = starts(step) ? servers.filter((name) => isAheadOfMaster(situation, step, name)) : [];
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

/** A prepared file has the changes of several steps, and one command installs them all. */
function laterEdits(position: Position, first: StoredStep, servers: readonly string[]): StoredStep[] {
  const isPlain = (step: StoredStep) =>
    isEdit(step) && step.after.length === 0 && step.noReturn === null && step.harm === undefined;
  const joins = (step: StoredStep) =>
    isPlain(step) && step.before.length === 0 && position.pending(step).join() === servers.join();
  const later = isPlain(first) ? position.outline.sectionOf(first).filter(({ number }) => number > first.number) : [];
  const end = later.findIndex((step) => !joins(step));
  const run = end === -1 ? later : later.slice(0, end);
  return run.some(installsPreparedFile) ? run : [];
}

/** Whether a replica with a shorter log has started before this one, and has thereby become master. */
function isAheadOfMaster({ position, now }: Situation, start: StoredStep, name: string): boolean {
  const track = position.outline.track(name);
  const master = position.outline.tracks.find(
    (otherTrack) => track.group !== null && groupLedBy(otherTrack.name, now) === track.group,
  );
  if (master === undefined || (position.restartOf(master)?.start.number ?? 0) <= start.number) return false;
  return Number(position.logEndOf(master)) < Number(position.logEndOf(track));
}

function verify(situation: Situation, step: StoredStep): Decision {
  const results = situation.check(step, 'after', postconditions(situation.position, step));
  const problems = situation.problemsAfter(step);
  if (problems.length > 0) return { ...wait(step, 'after', results.filter(blocks)), problems };
  return blockedBy(situation, step, 'after', results) ?? { kind: 'complete', step, results: results.filter(isOpen) };
}

/**
 * Handles unmet conditions: waits if they can still be met, and otherwise tries to undo a step. Undefined if no
 * condition blocks the step.
 */
function blockedBy(
  situation: Situation,
  step: StoredStep,
  phase: Wait['phase'],
  results: readonly RequirementResult[],
): Decision | undefined {
  const { position, now } = situation;
  const { outline } = position;
  const section = outline.sectionOf(step);
  const isCommitted = commitOf(position, section) !== undefined;
  // Past the point of no return, unequal logs no longer block: a slave with a shorter log is resynchronized after it
  // starts.
  const isWaived = (result: RequirementResult) =>
    (isCommitted && result.condition === 'aligned' && isHopeless(result)) || isStranded(position, section, result);
  const unmet = results.filter((result) => blocks(result) && !isWaived(result));
  if (unmet.length === 0) return undefined;
  if (!unmet.some(isHopeless)) return wait(step, phase, unmet);
  if (!isCommitted && section.some((step) => stops(step) && position.hasRun(step)))
    return undoLast(position, section, { kind: 'unmet', unmet: unmet.filter(isHopeless) });
  // After a rollback, the controllers keep their earlier record, and may be able to elect only a replica that starts
  // later. Start it now.
  const candidates = step.groups.flatMap((group) => stoppedCandidates(now, group)).map(({ name }) => name);
  for (const later of section.filter(starts)) {
    const servers = position.pending(later).filter((name) => candidates.includes(name));
    if (later.number > step.number && servers.length > 0)
      return { kind: 'run', step: later, servers, verify: [], resync: [] };
  }
  return wait(step, phase, unmet);
}

/**
 * Whether a condition depends on a group with a broker that has stopped early and cannot start again before its turn.
 */
function isStranded(position: Position, current: Section, { condition, step }: RequirementResult): boolean {
  const isAbout = (stop: StoredStep) =>
    stops(stop) && stop.groups.some((group) => step.groups.includes(group)) && stop.number > current.at(-1)!.number;
  return (
    ['online', 'acknowledged', 'master elected'].includes(condition) &&
    position.outline.sections.some((section) => {
      const commit = commitOf(position, section);
      return commit !== undefined && isAbout(commit);
    })
  );
}
