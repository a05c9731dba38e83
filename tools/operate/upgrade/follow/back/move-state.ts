// Evaluates one move (a unit of the operator's work in a rollback) against a snapshot of the cluster.

import { t } from '../../../../base/text/language.ts';
import { isTriggered } from '../../../../lab/upgrade/script/rollback-task.ts';
import { evaluateClusterCondition } from '../../../../model/cluster/conditions/conditions.ts';
import { groupOf } from '../../../../model/cluster/groups.ts';
import {
  brokerNamed,
  isResponding,
  type BrokerSnapshot,
  serverNamed,
  type Snapshot,
} from '../../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../../model/cluster/unreachable.ts';
import { type RestartVerdict, judgeRestart } from '../observe/evidence.ts';
import {
  liveSwitches,
  replacesLog,
  isSuccessfulStartStep,
  isStopStep,
  isLaunchStep,
  forbidsWrites,
  awaitsCondition,
  storedEffects,
} from '../observe/expected-state.ts';
import type { RunbookOutline, RunbookSection } from '../outline.ts';
import { UpgradePosition } from '../observe/position.ts';
import type { RollbackProgress } from '../progress.ts';
import { isManualStep } from '../decide/step-conditions.ts';
import type { RollbackMove } from './moves.ts';
import { isOutsideControllerMode } from '../observe/stale-records.ts';

export interface RollbackMoveContext {
  readonly outline: RunbookOutline;
  readonly now: Snapshot;
  readonly brokers: RollbackProgress['brokers'];
}

/**
 * Whether only the operator can tell that a move is done. A task with a trigger (`onlyIf`) is not manual: it is done
 * when the trigger no longer holds.
 */
export function isManualMove({ steps, task, verb, condition, after }: RollbackMove): boolean {
  if (task !== null) return task.onlyIf === null;
  // Only on the way forward does `follow` wait for the result of an election.
  return storedEffects({ verb }).record === 'elects' || isManualStep({ ...steps[0], verb, condition, after });
}

/**
 * Whether a rollback move is needed. Returns `unchecked` if that cannot be checked because the controllers have no
 * leader, and null if the answer may still come in a later snapshot.
 */
export function isMoveNeeded(
  { task, steps }: RollbackMove,
  { now }: RollbackMoveContext,
): boolean | 'unchecked' | null {
  if (task?.onlyIf == null) return true;
  const master = brokerNamed(now, task.master);
  const group = master?.brokerName ?? steps[0].groups[0]!;
  const isHandover = task.place === 'before';
  if (isHandover && hasLeftControllerMode(master)) return false;
  // If the original master is stopped, the handover tasks are needed only if another replica is master. Otherwise the
  // slaves have no master to replicate from.
  const trigger = isHandover && master !== undefined && isStopped(master) ? 'another is master' : task.onlyIf;
  const answer = isTriggered(trigger, now, group, task.master);
  if (answer !== null || evaluateClusterCondition('no leader', now).value !== 'yes') return answer;
  return isHandover && (groupOf(now, group).master ?? master) !== master ? null : 'unchecked';
}

/**
 * Returns the servers on which a move has not taken effect yet. This applies only to moves whose effect is visible in a
 * snapshot.
 */
export function pendingServers(move: RollbackMove, scene: RollbackMoveContext): string[] {
  const live = liveSwitches.find(({ after }) => after(move) !== undefined);
  const isInEffect = (name: string) => {
    const server = serverNamed(scene.now, name);
    if (server === undefined) return false;
    if (isStopStep(move)) return isStopped(server) || hasRestarted(move, name, scene);
    if (live === undefined) return isLaunchStep(move) && isResponding(server);
    if (isStopped(server)) return forbidsWrites(move);
    return isResponding(server) && live.isOn(server) === live.after(move);
  };
  return awaitsCondition(move) ? [] : move.servers.filter((name) => !isInEffect(name));
}

/** Whether a server has already been stopped and started again for this move. A pod can do both between two polls. */
function hasRestarted(move: RollbackMove, name: string, scene: RollbackMoveContext): boolean {
  const seen = scene.brokers.find((broker) => broker.name === name && broker.step === move.steps[0].number);
  const isNewProcess = Number(brokerNamed(scene.now, name)?.bootMs) > (seen?.bootMs ?? Number.POSITIVE_INFINITY);
  const verdict = verdictFor(move, name, scene);
  return verdict === 'before' || (verdict === 'unknown' && isNewProcess);
}

/**
 * Returns whether a server runs as it did before or after the restart that a move undoes; null if the server does not
 * respond.
 */
function verdictFor(
  { steps: [step] }: RollbackMove,
  name: string,
  { outline, now }: RollbackMoveContext,
): RestartVerdict | null {
  const track = outline.track(name);
  const server = serverNamed(now, name);
  const restart = track.restarts.find(({ stop, start }) => stop === step || start === step);
  if (restart === undefined || !isResponding(server)) return null;
  return judgeRestart(track, restart, server!, new UpgradePosition(outline, { done: 0 }));
}

/** Returns the reasons why a move would lose data now, even though its preconditions hold. */
export function dataLossDangersOfMove(move: RollbackMove, scene: RollbackMoveContext): string[] {
  const master = displacedMaster(move, scene);
  if (master !== undefined)
    return [
      t`Stop no broker: the rollback makes ${master} the master again, but another replica is the master now. A runbook from this version of Switchlab has the entries that elect ${master} first.`,
    ];
  return (storedEffects(move).store === 'renames epochs' ? move.servers : [])
    .filter((name) => !hasLeftControllerMode(brokerNamed(scene.now, name)))
    .map((name) => t`${name} is not known to run outside controller mode, so it may still need its epoch file.`);
}

const hasLeftControllerMode = (broker: BrokerSnapshot | undefined) =>
  isResponding(broker) && isOutsideControllerMode(broker!);

/**
 * Returns a message for each server that a move has started, if it still has the upgraded release or settings, or if
 * its commit log has become shorter.
 */
export function problemsOfStartedServers(move: RollbackMove, scene: RollbackMoveContext): string[] {
  const section = scene.outline.sectionOf(move.steps[0]);
  return (isLaunchStep(move) ? move.servers : []).flatMap((name) => {
    const verdict = verdictFor(move, name, scene);
    if (verdict === 'after' || verdict === 'mixed')
      return t`Do not continue: ${name} still runs with the release or the settings of the upgrade. Stop it, wait for its exit, revert its files as the runbook says, and start it again.`;
    const before = scene.brokers.find((broker) => broker.name === name)?.logEnd;
    const end = brokerNamed(scene.now, name)?.logEnd?.offset;
    const isReplaced = section.some((step) => replacesLog(step) && step.servers.includes(name));
    if (isReplaced || before == null || end === undefined || end >= before) return [];
    return t`Do not continue: the commit log of ${name} had reached ${before} before it stopped, and ends at ${end} now. If it stays shorter, stop the broker, delete nothing, and check that it has its own store.`;
  });
}

/** The broker that the rollback of a section makes master, whichever replica the controllers have elected since. */
function fixedMasterOf(outline: RunbookOutline, section: RunbookSection): string | undefined {
  const first = section.find(isSuccessfulStartStep);
  if (first?.back == null || !first.after.includes('elected')) return undefined;
  const { name, group } = outline.track(first.servers[0]!);
  return outline.stopsWholeGroup(section, group) && !section.some((step) => storedEffects(step).store === 'converts')
    ? name
    : undefined;
}

/**
 * Returns the broker that must be made master again before a move stops a replica, if another replica is the master
 * now; otherwise undefined.
 */
export function displacedMaster(move: RollbackMove, scene: RollbackMoveContext): string | undefined {
  const { outline, now } = scene;
  const master = fixedMasterOf(outline, outline.sectionOf(move.steps[0]));
  if (master === undefined || !isStopStep(move) || pendingServers(move, scene).length === 0) return undefined;
  const group = outline.track(master).group!;
  const isAnother = isTriggered('another is master', now, group, master);
  return (isAnother ?? (groupOf(now, group).master?.name ?? master) !== master) ? master : undefined;
}
