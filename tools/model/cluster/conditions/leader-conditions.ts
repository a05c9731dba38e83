import type { ControllerMetadata } from '../../../../reference-impl/client/controller-calls.ts';
import { t } from '../../../base/text/language.ts';
import { type ConditionAnswer, no, type ConditionScope, unknown } from './answer.ts';
import { addressNamed, type ControllerSnapshot, isResponding, type Snapshot } from '../snapshot.ts';
import { hasNoRoute } from '../unreachable.ts';
import { respondingOrStopped } from './known.ts';

export function leadersIn({ controllers }: Snapshot): (string | null)[] {
  return controllers.flatMap(({ metadata }) => (metadata === null ? [] : [metadata.controllerLeaderAddress]));
}

export function hasAgreedLeader(now: Snapshot, { servers }: ConditionScope): ConditionAnswer {
  const leaders = new Set(leadersIn(now));
  if (leaders.size > 1 || leaders.has(null)) return no(t`the controllers do not agree on a leader`);
  const mute = now.controllers.filter((controller) => isResponding(controller) && controller.metadata === null);
  if (mute.length > 0) return unknown(...mute.map(({ name }) => t`${name} has not reported its leader`));
  if (leaders.size === 0) return (now.controllers.some(hasNoRoute) ? unknown : no)(t`no controller responds`);
  // A controller that has moved into a NameServer shares its address with the stopped one.
  const atAddress = now.controllers.filter(({ address }) => leaders.has(address));
  const leader = atAddress.find(isResponding) ?? atAddress[0];
  if (leader?.unreachable?.kind === 'stopped')
    return no(t`the controllers still follow ${leader.name}, which is not running`);
  if (servers !== undefined && !servers.includes(leader?.name ?? ''))
    return no(t`the leader is ${leader?.name ?? [...leaders][0]}`);
  // The leader may be in the snapshot under another of its addresses, so also accept any controller that reports being
  // the leader.
  if (leader === undefined && !now.controllers.some(({ metadata }) => metadata?.isLeader))
    return unknown(t`the leader ${[...leaders][0]} has not responded`);
  return respondingOrStopped(now.controllers);
}

type Reporting = ControllerSnapshot & { readonly metadata: ControllerMetadata };

/**
 * Evaluates `holds` on the running controllers. The answer is unknown until every controller that may be running has
 * reported its leader.
 */
function byRunning({ controllers }: Snapshot, holds: (running: readonly Reporting[]) => boolean): ConditionAnswer {
  if (controllers.length === 0) return unknown(t`no controller is known`);
  const mute = controllers.filter((controller) => isResponding(controller) && controller.metadata === null);
  if (mute.length > 0) return unknown(...mute.map(({ name }) => t`${name} has not reported its leader`));
  const running = controllers.filter((controller): controller is Reporting => isResponding(controller));
  if (holds(running)) return respondingOrStopped(controllers);
  return running.length === 0 ? no(t`no controller responds`) : no(...running.map(reportText));
}

function reportText({ name, metadata: { controllerLeaderAddress: leader, peers } }: Reporting): string {
  return t`${name} reports ${leader === null ? t`no leader` : t`${leader} as leader of ${peers.length} peers`}`;
}

/**
 * Checks that every running controller names the same Raft group and the same running leader, and has all controllers
 * as peers.
 */
export function oneGroup(now: Snapshot): ConditionAnswer {
  return byRunning(now, (running) => {
    if (running.length === 0) return false;
    const { group, controllerLeaderId: id, controllerLeaderAddress: leader } = running[0]!.metadata;
    const agrees = ({ metadata }: Reporting) =>
      metadata.group === group &&
      metadata.controllerLeaderId === id &&
      metadata.controllerLeaderAddress === leader &&
      metadata.peers.length === now.controllers.length &&
      // DLedger lists peers as `id:address`, jRaft by their address alone.
      metadata.peers.some((peer) => peer === `${id}:${leader}` || peer === leader);
    return running.some(({ address }) => address === leader) && running.every(agrees);
  });
}

export function noLeader(now: Snapshot): ConditionAnswer {
  return byRunning(now, (running) => running.every(({ metadata }) => metadata.controllerLeaderAddress === null));
}

/** Checks that `outsider` has no leader, while every other controller has a leader other than `outsider`. */
export function outsideTheGroup(now: Snapshot, outsider: string): ConditionAnswer {
  const agrees = ({ name, metadata: { controllerLeaderAddress: leader } }: Reporting) =>
    leader !== addressNamed(now, outsider) && (name === outsider) === (leader === null);
  return byRunning(now, (running) => running.every(agrees));
}
