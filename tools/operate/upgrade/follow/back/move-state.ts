// What one snapshot says about a move of the rollback.

import { t } from '../../../../base/text/language.ts';
import { isTriggered } from '../../../../lab/upgrade/script/rollback-task.ts';
import { evaluate } from '../../../../model/cluster/conditions/conditions.ts';
import { groupOf } from '../../../../model/cluster/groups.ts';
import {
  brokerNamed,
  responds,
  type BrokerSnapshot,
  serverNamed,
  type Snapshot,
} from '../../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../../model/cluster/unreachable.ts';
import { type Verdict, verdictOn } from '../observe/evidence.ts';
import {
  liveSwitches,
  replacesLog,
  starts,
  stops,
  launches,
  forbidsWrites,
  awaitsCondition,
  storedEffects,
} from '../observe/expected-state.ts';
import type { Outline, Section } from '../outline.ts';
import { Position } from '../observe/position.ts';
import type { RollbackProgress } from '../progress.ts';
import { isManualStep } from '../decide/step-conditions.ts';
import type { Move } from './moves.ts';
import { takesNoRole } from '../observe/stale-records.ts';

export interface Scene {
  readonly outline: Outline;
  readonly now: Snapshot;
  readonly brokers: RollbackProgress['brokers'];
}

/** Whether only the operator can tell that a move is done. A task with a trigger ends that trigger. */
export function isManualMove({ steps, task, verb, condition, after }: Move): boolean {
  return task === null ? isManualStep({ ...steps[0], verb, condition, after }) : task.onlyIf === null;
}

/** Whether a move is needed; `unchecked` if no controller can tell, and null if one may yet. */
export function isNeeded({ task, steps }: Move, { now }: Scene): boolean | 'unchecked' | null {
  if (task?.onlyIf == null) return true;
  const master = brokerNamed(now, task.master);
  const group = master?.brokerName ?? steps[0].groups[0]!;
  const isHandover = task.place === 'before';
  if (isHandover && hasLeftControllerMode(master)) return false;
  // Once the last master has stopped, its slaves have no one to follow.
  const trigger = isHandover && master !== undefined && isStopped(master) ? 'another is master' : task.onlyIf;
  const answer = isTriggered(trigger, now, group, task.master);
  if (answer !== null || evaluate('no leader', now).value !== 'yes') return answer;
  return isHandover && (groupOf(now, group).master ?? master) !== master ? null : 'unchecked';
}

/** The servers on which a move that a snapshot can show is not in effect yet. */
export function pendingServers(move: Move, scene: Scene): string[] {
  const live = liveSwitches.find(({ after }) => after(move) !== undefined);
  const isInEffect = (name: string) => {
    const server = serverNamed(scene.now, name);
    if (server === undefined) return false;
    if (stops(move)) return isStopped(server) || hasRestarted(move, name, scene);
    if (live === undefined) return launches(move) && responds(server);
    if (isStopped(server)) return forbidsWrites(move);
    return responds(server) && live.isOn(server) === live.after(move);
  };
  return awaitsCondition(move) ? [] : move.servers.filter((name) => !isInEffect(name));
}

/** A pod can stop and start between two polls. */
function hasRestarted(move: Move, name: string, scene: Scene): boolean {
  const seen = scene.brokers.find((broker) => broker.name === name && broker.step === move.steps[0].number);
  const isNewProcess = Number(brokerNamed(scene.now, name)?.bootMs) > (seen?.bootMs ?? Number.POSITIVE_INFINITY);
  const verdict = verdictFor(move, name, scene);
  return verdict === 'before' || (verdict === 'unknown' && isNewProcess);
}

/** How a server relates to the restart that a move undoes; null if it does not respond. */
function verdictFor({ steps: [step] }: Move, name: string, { outline, now }: Scene): Verdict | null {
  const track = outline.track(name);
  const server = serverNamed(now, name);
  const restart = track.restarts.find(({ stop, start }) => stop === step || start === step);
  if (restart === undefined || !responds(server)) return null;
  return verdictOn(track, restart, server!, new Position(outline, { done: 0 }));
}

/** Why a move would lose data now, although its conditions hold. */
export function dangersOf(move: Move, scene: Scene): string[] {
  const master = displacedMaster(move, scene);
  if (master !== undefined)
    return [
      t`Stop no broker: the rollback makes ${master} the master again, but another replica is the master now. A runbook from this version of Switchlab has the entries that elect ${master} first.`,
    ];
  return (storedEffects(move).store === 'renames epochs' ? move.servers : [])
    .filter((name) => !hasLeftControllerMode(brokerNamed(scene.now, name)))
    .map((name) => t`${name} is not known to run outside controller mode, so it may still need its epoch file.`);
}

const hasLeftControllerMode = (broker: BrokerSnapshot | undefined) => responds(broker) && takesNoRole(broker!);

/** What is wrong with the servers that a move has started. */
export function startProblems(move: Move, scene: Scene): string[] {
  const section = scene.outline.sectionOf(move.steps[0]);
  return (launches(move) ? move.servers : []).flatMap((name) => {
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
function fixedMasterOf(outline: Outline, section: Section): string | undefined {
  const first = section.find(starts);
  if (first?.back == null || !first.after.includes('elected')) return undefined;
  const { name, group } = outline.track(first.servers[0]!);
  return outline.stopsWholeGroup(section, group) && !section.some((step) => storedEffects(step).store === 'converts')
    ? name
    : undefined;
}

/** The broker that has to be master before a move stops a replica, if another one is. */
export function displacedMaster(move: Move, scene: Scene): string | undefined {
  const { outline, now } = scene;
  const master = fixedMasterOf(outline, outline.sectionOf(move.steps[0]));
  if (master === undefined || !stops(move) || pendingServers(move, scene).length === 0) return undefined;
  const group = outline.track(master).group!;
  const isAnother = isTriggered('another is master', now, group, master);
  return (isAnother ?? (groupOf(now, group).master?.name ?? master) !== master) ? master : undefined;
}
