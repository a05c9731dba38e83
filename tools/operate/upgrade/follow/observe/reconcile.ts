import {
  brokerNamed,
  isResponding,
  serverNamed,
  type ServerSnapshot,
  type Snapshot,
} from '../../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../../model/cluster/unreachable.ts';
import { isStepSeenInEffect, isRestartUndetectable, judgeRestart } from './evidence.ts';
import {
  changesServerState,
  isFileEditStep,
  type LiveSwitch,
  liveSwitches,
  replacesLog,
  isSuccessfulStartStep,
  type StoredStep,
  isStopStep,
  switchesRelease,
  storedEffects,
} from './expected-state.ts';
import type { PlannedRestart, ServerWithRestarts } from '../outline.ts';
import type { UpgradePosition } from './position.ts';

/**
 * A step that has taken effect on a server since the last poll, or the earliest step that is no longer in effect on it.
 */
export interface ObservedStepChange {
  readonly kind: 'run' | 'undone';
  readonly step: StoredStep;
  readonly server: string;
}

/**
 * Corrects the position from a snapshot, server by server. Only the current state is used, so missed transitions do not
 * matter. A server that neither responds nor has stopped is skipped.
 * @param watched the servers that have responded since `follow` was started
 */
export function reconcile(
  position: UpgradePosition,
  now: Snapshot,
  watched: ReadonlySet<string>,
): ObservedStepChange[] {
  const { tracks } = position.outline;
  const changes: ObservedStepChange[] = [];
  // Process running servers first, then controllers, then stopped servers. The NameServers' progress shows whether a
  // controller is embedded, and the running servers' progress shows whether a broker's stop was planned.
  const rank = (track: ServerWithRestarts) =>
    track.role === 'controller' ? 1 : isKnownToBeDown(position, track, now) ? 2 : 0;
  for (const track of tracks.toSorted((a, b) => rank(a) - rank(b))) {
    const server = serverNamed(now, track.name);
    if (isKnownToBeDown(position, track, now))
      changes.push(...whenStopped(position, track, now, watched.has(track.name)));
    else if (isResponding(server))
      changes.push(
        ...whenRunning(position, track, server!, now),
        ...liveSwitches.flatMap((liveSwitch) => switchChanges(liveSwitch, position, track, server!)),
      );
  }
  for (const { kind, step, server } of changes)
    if (kind === 'run' && !watched.has(server) && !isAnnounced(position, step)) markGap(position, step);
  return [...changes, ...undoLastStarts(position, now)];
}

/**
 * Whether `follow` has already told the operator to run this start step, in which case no earlier step can have been
 * missed.
 */
const isAnnounced = (position: UpgradePosition, step: StoredStep) =>
  isSuccessfulStartStep(step) && position.isShown(step);

/**
 * Marks as uncertain the pending steps before a step (`found`) that was run while `follow` was not watching, because
 * they may have been run too. If `found` is a stop, the same applies to the work before the next start.
 */
function markGap(position: UpgradePosition, found: StoredStep): void {
  const { runbook, tracks } = position.outline;
  const work = tracks.flatMap(({ restarts }) =>
    restarts.flatMap((restart) => (restart.stop === found ? restart.work : [])),
  );
  const isAllStopped = (step: StoredStep) => stoppedAmong(position, step).length === step.servers.length;
  for (const step of [...runbook.steps.slice(0, found.number - 1), ...work.filter(isAllStopped)])
    if (position.pending(step).length > 0) position.markUncertain(step);
}

/** Whether a server is known not to run. */
export function isKnownToBeDown(position: UpgradePosition, track: ServerWithRestarts, now: Snapshot): boolean {
  const server = serverNamed(now, track.name);
  return server !== undefined && (isStopped(server) || isEmbedded(position, track));
}

/**
 * Whether a controller that the plan moves is currently embedded in a NameServer. A response at its address then comes
 * from the NameServer.
 */
function isEmbedded(position: UpgradePosition, { role, steps }: ServerWithRestarts): boolean {
  if (role !== 'controller' || steps.length !== 1) return false;
  const { outline } = position;
  const start = outline
    .sectionOf(steps[0]!)
    .find((step) => isSuccessfulStartStep(step) && outline.track(step.servers[0]!).role === 'namesrv');
  if (start === undefined) return false;
  return isSuccessfulStartStep(steps[0]!) ? !position.hasRun(start) : position.hasRun(start);
}

function whenStopped(
  position: UpgradePosition,
  track: ServerWithRestarts,
  now: Snapshot,
  isWatched: boolean,
): ObservedStepChange[] {
  const { name } = track;
  position.processes.set(name, 'stopped');
  const logEnd = brokerNamed(now, name)?.logEnd;
  if (logEnd != null) position.logEnds.set(name, logEnd.offset);
  if (!position.runs(track)) return [];
  const passed = isWatched ? undefined : skipPassedRestarts(position, track);
  const restart = position.restartOf(track);
  if (restart !== undefined && hasMissedRestartWork(position, restart, name)) {
    const changes = undoFrom(position, track, restart.start);
    undoStaleStores(position, restart.start);
    return changes;
  }
  if (restart !== undefined && restart !== passed && !position.isComplete(restart.start))
    return undoFrom(position, track, restart.start);
  const stop = track.steps.find((step) => isStopStep(step) && step.number > (restart?.start.number ?? 0));
  if (stop === undefined) return [];
  position.markRun(stop, name);
  return [{ kind: 'run', step: stop, server: name }];
}

/**
 * Infers the progress of a stopped server, which cannot report its release. If the plan restarts it several times, it
 * is assumed to have completed the same restarts as the other servers. Returns the last of those restarts.
 */
function skipPassedRestarts(
  position: UpgradePosition,
  { name, restarts }: ServerWithRestarts,
): PlannedRestart | undefined {
  const { outline } = position;
  const reached =
    outline.runbook.steps.findLast((step) => isSuccessfulStartStep(step) && position.hasRun(step))?.number ?? 0;
  const passed = restarts
    .slice(0, -1)
    .filter(({ start }) => !position.hasRun(start, name) && outline.sectionOf(start).at(-1)!.number < reached);
  for (const { stop, start } of passed) for (const step of [stop ?? start, start]) position.markRun(step, name);
  return passed.at(-1);
}

export const hasMissedRestartWork = (position: UpgradePosition, { work }: PlannedRestart, name: string): boolean =>
  work.some((step) => position.isMissed(step, name));

/**
 * Marks the most recent start steps as undone for servers that have stopped again. Such a server has either failed or
 * is being rolled back; if no later step is in effect, the start has to be run again in both cases.
 */
function undoLastStarts(position: UpgradePosition, now: Snapshot): ObservedStepChange[] {
  const { outline } = position;
  const changes: ObservedStepChange[] = [];
  for (const step of outline.runbook.steps.toReversed()) {
    if (!changesServerState(step) || !position.hasRun(step)) continue;
    if (!isSuccessfulStartStep(step) || step.number <= position.accepted) break;
    const tracks = outline.serversOf(step).map((name) => outline.track(name));
    for (const track of tracks)
      if (position.hasRun(step, track.name) && isKnownToBeDown(position, track, now))
        changes.push(...undoFrom(position, track, step));
    if (position.hasRun(step)) break;
  }
  return changes;
}

function whenRunning(
  position: UpgradePosition,
  track: ServerWithRestarts,
  server: ServerSnapshot,
  now: Snapshot,
): ObservedStepChange[] {
  const { name, restarts } = track;
  const known = position.processes.get(name);
  const bootMs = brokerNamed(now, name)?.bootMs ?? null;
  const wasStopped = !position.runs(track);
  const hasRestarted = wasStopped || known === 'stopped' || (known !== undefined && bootMs !== null && bootMs > known);
  if (bootMs === null) position.processes.delete(name);
  else position.processes.set(name, bootMs);

  const verdicts = restarts.map((restart) => judgeRestart(track, restart, server, position));
  const current = restarts.findLastIndex(({ start }) => position.hasRun(start, name));
  const reached = restarts.findLastIndex((restart, i) => {
    if (i <= current || verdicts[i] === 'before') return false;
    const isUpgraded = restart.work.some((step) => switchesRelease(step) && isStepSeenInEffect(step, track, server));
    if (verdicts[i] === 'after' || isUpgraded) return true;
    if (i > current + 1 || !(hasRestarted || restart.stop === null)) return false;
    return verdicts[i] === 'mixed' || isInTurn(position, restart, name);
  });
  if (reached !== -1) return advance(position, track, restarts[reached]!, server);

  const reverted = restarts.findIndex((_, i) => i <= current && verdicts[i] === 'before');
  if (reverted !== -1) return rollBack(position, track, restarts[reverted]!);
  const restart = restarts[current];
  if (restart === undefined || position.isComplete(restart.start)) position.logEnds.delete(name);
  // Detect that a skipped step has since been run. The operator may stop the server, run the step and restart the
  // server between two polls, so that the stop is never observed.
  const isMissedWorkDone =
    restart !== undefined && verdicts[current] === 'after' && hasMissedRestartWork(position, restart, name);
  if (restart !== undefined && (verdicts[current] === 'mixed' || isMissedWorkDone))
    markEvidence(position, track, restart, server);
  // If the server has restarted and does not reveal whether it kept the changes, forget those steps, so that the
  // operator is asked about them again.
  if (restart !== undefined && verdicts[current] === 'unknown' && hasRestarted && position.isComplete(restart.start))
    for (const step of restart.work) position.forget(step, name);
  if (!wasStopped) return [];
  const stop = track.steps.findLast((step) => isStopStep(step) && position.hasRun(step, name))!;
  const work = restarts.find((restart) => restart.stop === stop)?.work ?? [];
  const attempted = work.filter(
    (step) => position.hasRun(step) || position.isShown(step) || position.isUncertain(step),
  );
  undoStaleStores(position, stop);
  const changes = undoFrom(position, track, stop);
  // This server started without the edit, so the operator may also have skipped it on the servers that are still
  // stopped.
  for (const step of attempted.filter(isFileEditStep))
    for (const other of stoppedAmong(position, step)) {
      position.markMissed(step, other);
      position.markUncertain(step);
    }
  return changes;
}

const stoppedAmong = (position: UpgradePosition, { servers }: StoredStep) =>
  servers.filter((name) => !position.runs(position.outline.track(name)));

/**
 * Marks store operations as undone after a server has run in the middle of a section. The server may have written more
 * data, so copying a store, or emptying a controller's store, must be repeated.
 */
function undoStaleStores(position: UpgradePosition, within: StoredStep): void {
  const { outline } = position;
  const section = outline.sectionOf(within);
  if (section.some((step) => isSuccessfulStartStep(step) && position.hasRun(step))) return;
  const isStale = (name: string) =>
    outline.track(name).role === 'controller' ||
    section.some((step) => storedEffects(step).store === 'copies' && step.servers.includes(name));
  for (const step of section.filter(replacesLog))
    for (const name of step.servers.filter(isStale)) position.undo(step, name);
}

/**
 * Whether a restart without visible changes is the planned one, rather than a recovery from a failure or from an early
 * stop.
 */
function isInTurn(position: UpgradePosition, { stop, start }: PlannedRestart, name: string): boolean {
  if (stop === null) return true;
  if (position.isMissed(start, name)) return false;
  const section = position.outline.sectionOf(start);
  const earlier = section.filter((step) => step.number <= stop.number && changesServerState(step));
  // Ignore whether this server's own stop was observed, because the stop can fall between two polls.
  const isRun = (step: StoredStep) =>
    position.pending(step).every((pendingName) => step === stop && pendingName === name);
  return section === position.current && earlier.every(isRun);
}

function advance(
  position: UpgradePosition,
  track: ServerWithRestarts,
  reached: PlannedRestart,
  server: ServerSnapshot,
): ObservedStepChange[] {
  const { name, steps, restarts } = track;
  for (const step of steps) {
    if (step.number > reached.start.number) break;
    if (changesServerState(step)) position.markRun(step, name);
    else if (!position.hasRun(step, name)) {
      position.forget(step, name);
      position.markUncertain(step);
    }
  }
  for (const restart of restarts.slice(0, restarts.indexOf(reached) + 1))
    markEvidence(position, track, restart, server);
  return [{ kind: 'run', step: reached.start, server: name }];
}

function markEvidence(
  position: UpgradePosition,
  track: ServerWithRestarts,
  { work }: PlannedRestart,
  server: ServerSnapshot,
): void {
  for (const step of work) {
    const evidence = isStepSeenInEffect(step, track, server);
    if (evidence === true) position.markRun(step, track.name);
    if (evidence !== false) continue;
    // Mark the step as missed on the stopped servers too: a step that was skipped on one server has probably also been
    // skipped on those that have not started yet.
    for (const name of [track.name, ...stoppedAmong(position, step)]) position.markMissed(step, name);
  }
}

/**
 * Updates the position for a server whose planned restart has been rolled back. A rollback runs in reverse order, so
 * the operator may also have undone later restarts of other servers. Those that no poll can detect must be confirmed
 * again.
 */
function rollBack(
  position: UpgradePosition,
  track: ServerWithRestarts,
  { stop, work }: PlannedRestart,
): ObservedStepChange[] {
  for (const other of position.outline.tracks)
    for (const later of other.restarts)
      if (later.start.number > stop!.number && isRestartUndetectable(other, later))
        for (const step of later.work) position.forget(step, other.name);
  for (const step of work) position.undo(step, track.name);
  return undoFrom(position, track, stop!);
}

function undoFrom(
  position: UpgradePosition,
  { name, steps }: ServerWithRestarts,
  first: StoredStep,
): ObservedStepChange[] {
  for (const step of steps) if (step.number >= first.number) position.undo(step, name);
  return [{ kind: 'undone', step: first, server: name }];
}

/**
 * Compares a run-time setting of a server, such as its write permission, with the steps that change the setting without
 * a restart. Marks such a step as run or as undone accordingly, and returns that change.
 */
function switchChanges(
  { isOn, after }: LiveSwitch,
  position: UpgradePosition,
  track: ServerWithRestarts,
  server: ServerSnapshot,
): ObservedStepChange[] {
  const { name, steps } = track;
  const since = steps.filter(({ number }) => number > (position.restartOf(track)?.start.number ?? 0));
  const stop = since.findIndex(isStopStep);
  const switching = since.slice(0, stop === -1 ? undefined : stop).filter((step) => after(step) !== undefined);
  const state = isOn(server);
  if (switching.length === 0 || state === null) return [];
  const last = switching.findLast((step) => position.hasRun(step, name));
  const next = switching.find((step) => !position.hasRun(step, name));
  const isDue = (step: StoredStep) => last === undefined || position.done >= step.number - 1;
  if (next !== undefined && after(next) === state && isDue(next)) {
    position.markRun(next, name);
    return [{ kind: 'run', step: next, server: name }];
  }
  if (last === undefined || after(last) === state) return [];
  position.undo(last, name);
  return [{ kind: 'undone', step: last, server: name }];
}
