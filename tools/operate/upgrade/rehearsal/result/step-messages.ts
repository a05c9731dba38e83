import { isLoss } from '../../../../lab/judge/checks.ts';
import { lostCount, type MessageCheck } from '../../../../lab/upgrade/load/message-check.ts';
import type { RehearsalResult } from '../rehearsal.ts';

/** Some acknowledged messages, and how many of them were lost. `lost` is null if the loss could not be counted here. */
export interface MessageTally {
  readonly acknowledged: number;
  readonly lost: number | null;
}

/**
 * Tallies the ordinary messages by the step during which they were acknowledged. A later step may have lost them. Empty
 * if the messages were not checked.
 */
export function messagesByStep({
  stepStarts = [],
  messageCheck,
}: Pick<RehearsalResult, 'stepStarts' | 'messageCheck'>): MessageTally[] {
  if (messageCheck === null) return [];
  const { lost, figures } = messageCheck;
  const isCounted = countedLoss(messageCheck) === lost.length;
  const end = { atMs: Infinity, acknowledged: figures.acknowledged };
  return stepStarts.map((start, i) => {
    const from = i === 0 ? { atMs: -Infinity, acknowledged: 0 } : start;
    const until = stepStarts[i + 1] ?? end;
    const during = lost.filter(({ answeredMs }) => from.atMs <= answeredMs && answeredMs < until.atMs);
    return { acknowledged: until.acknowledged - from.acknowledged, lost: isCounted ? during.length : null };
  });
}

export function tallyOf(check: MessageCheck): MessageTally {
  return { acknowledged: check.figures.acknowledged + (check.production?.acknowledged ?? 0), lost: countedLoss(check) };
}

function countedLoss(check: MessageCheck): number | null {
  return lostCount(check) === 0 && check.violations.some(isLoss) ? null : lostCount(check);
}
