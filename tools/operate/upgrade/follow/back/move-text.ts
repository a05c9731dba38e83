import { t } from '../../../../base/text/language.ts';
import { firstBrokerId } from '../../../../lab/upgrade/script/rollback-task.ts';
import { replicasAt } from '../../../../model/cluster/conditions/record-conditions.ts';
import { groupOf } from '../../../../model/cluster/groups.ts';
import { addressNamed, serverNamed, type Snapshot } from '../../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../../model/cluster/unreachable.ts';
import { instructionBlock } from '../instruction.ts';
import type { OperatorMessage } from '../text/operator-message.ts';
import type { RunbookOutline } from '../outline.ts';
import { adviceDelayMs, remedyFor } from '../text/remedies.ts';
import { canNeverBeMet, describeRequirement, reasonsText, type RequirementResult } from '../decide/step-conditions.ts';
import { isManualMove } from './move-state.ts';
import { type RollbackMove, moveInstructions, moveTitle } from './moves.ts';
import { afterStopNotice, beforeStartNotice } from '../text/exit-notices.ts';
import { isStopStep, storedEffects, isLaunchStep, awaitsCondition } from '../observe/expected-state.ts';

/** The state of a rollback move. Its field `verify` lists the conditions that only the operator can check. */
export type MoveStatus = { readonly move: RollbackMove } & (
  | { readonly kind: 'needless'; readonly isChecked: boolean }
  | { readonly kind: 'due'; readonly servers: readonly string[]; readonly verify: readonly RequirementResult[] }
  | { readonly kind: 'done'; readonly verify: readonly RequirementResult[] }
  | Blocked
);

interface Blocked {
  readonly kind: 'blocked';
  readonly phase: 'before' | 'after';
  readonly unmet: readonly RequirementResult[];
  readonly problems: readonly string[];
  readonly waitedMs: number;
}

export const manualMovePrompt = () => t`Press Enter when that is done: follow cannot observe it.`;

export function closingMessage(isComplete: boolean): OperatorMessage {
  return isComplete
    ? { kind: 'event', text: t`The rollback is complete. For another attempt, run follow without --back.` }
    : {
        kind: 'next',
        text: t`follow cannot observe the remaining work. When it is done, ${t`the rollback is complete`}.`,
      };
}

/**
 * Returns a waiting message for each server that neither responds nor is known to have stopped. It is impossible to
 * tell which steps were run on such a server.
 */
export function unresponsiveServerMessages({ tracks }: RunbookOutline, now: Snapshot): string[] {
  return tracks.flatMap(({ name }) => {
    const server = serverNamed(now, name);
    if (server?.unreachable == null || isStopped(server)) return [];
    return t`Waiting until ${name} responds or has stopped. follow --back without --live prints the rollback without checks.`;
  });
}

export function statusMessages(status: MoveStatus, now: Snapshot, isInteractive: boolean): OperatorMessage[] {
  const { move } = status;
  const title = moveTitle(move);
  if (status.kind === 'blocked') return blockedMessages(move, status);
  if (status.kind === 'needless')
    return status.isChecked
      ? []
      : [{ kind: 'event', text: t`Left out, because the controllers have no leader: ${title}.` }];
  const verify = status.verify.map((result) => t` Verify that ${describeRequirement(result)}.`).join('');
  if (status.kind === 'done') {
    const text = isManualMove(move) ? t`Not seen: ${title}.` : t`Done: ${title}.`;
    const exit = isStopStep(move) ? ` ${afterStopNotice(move.servers)}` : '';
    return [{ kind: 'done', text: text + verify + exit }];
  }
  const lines = [
    ...notices(move, now),
    `${title}:${verify}${instructionBlock(moveInstructions(move, status.servers))}`,
    ...(isInteractive && isManualMove(move) ? [manualMovePrompt()] : []),
  ];
  return [{ kind: 'next', text: lines.join('\n'), topic: title, isOnce: true }];
}

function notices(move: RollbackMove, now: Snapshot): string[] {
  const { servers } = move;
  const { groups } = move.steps[0];
  const effects = storedEffects(move);
  const { name: group, master, record } = groupOf(now, groups[0] ?? '');
  if (effects.writes === 'suspends' || effects.writes === 'forbids')
    return [t`Downtime begins: writes to ${group} stop with this entry.`];
  if (isStopStep(move) && master !== undefined && servers.includes(master.name))
    return [t`${master.name} is now the master of ${group}.`];
  if (isLaunchStep(move)) return [beforeStartNotice(servers)];
  if (effects.record !== 'elects' || record === undefined) return [];
  const id = replicasAt(record, addressNamed(now, servers[0]!)).at(-1)?.brokerId ?? firstBrokerId;
  return id === firstBrokerId ? [] : [t`${servers[0]} has the brokerId ${id}.`];
}

function blockedMessages(move: RollbackMove, { phase, unmet, problems, waitedMs }: Blocked): OperatorMessage[] {
  const title = moveTitle(move);
  const prefix = phase === 'before' ? t`Do not begin "${title}" yet` : t`Waiting for "${title}"`;
  const waysOut = t`If you have done and verified this entry yourself, type skip. follow --back without --live prints the remaining entries.`;
  const isStuck = unmet.length > 0 && (waitedMs >= adviceDelayMs || unmet.some(canNeverBeMet));
  const advice = problems.length === 0 && isStuck ? [remedyFor(unmet[0]!)] : problems;
  const hand = move.task === null || !awaitsCondition(move) ? [] : [`${title}:${instructionBlock(move.task.hand)}`];
  const topic = `${prefix} ${unmet.map(({ condition }) => condition).join()}`;
  return [
    ...hand.map((text) => ({ kind: 'next', text }) as const),
    ...(unmet.length === 0 ? [] : [{ kind: 'waits', text: `${prefix}: ${reasonsText(unmet)}.`, topic } as const]),
    ...advice.map(
      (text, i) => ({ kind: 'event', text: `${text} ${waysOut}`, topic: `${prefix} ${i}`, isOnce: true }) as const,
    ),
  ];
}
