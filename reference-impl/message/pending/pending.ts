import { findUnackedCheckPoints } from './check-points.ts';
import type { BoundedCount, PendingMessageSource } from './source.ts';
import { pendingTimerMessages } from './timer-messages.ts';

/** Counts of the messages in a store that depend on the timer for delivery. */
export interface PendingMessageCounts {
  readonly timerMessages: BoundedCount;
  readonly popCheckPoints: BoundedCount;
}

/**
 * The default number of records to scan in each queue. A broker scans before it starts serving, so the scan must be
 * fast.
 */
const recordsMaxDefault = 20_000;

/** Counts the pending messages in bounded time and memory. A count is a lower bound if the scan limit was reached. */
export function countPendingMessages(
  source: PendingMessageSource,
  recordsMax = recordsMaxDefault,
): PendingMessageCounts {
  const inTimer = pendingTimerMessages(source, recordsMax);
  const checkPoints = findUnackedCheckPoints(source, inTimer, recordsMax);
  return {
    timerMessages: countOf(inTimer.messages, inTimer.isAll),
    popCheckPoints: countOf(checkPoints.open, checkPoints.isAll),
  };
}

function countOf({ length: atLeast }: readonly unknown[], isExact: boolean): BoundedCount {
  return { atLeast, isExact };
}

/**
 * Formats the counts, such as `at least 6 timer messages and 1 POP check point without acknowledgement`. Null if both
 * are 0.
 */
export function formatPendingCounts({ timerMessages, popCheckPoints }: PendingMessageCounts): string | null {
  const parts = [
    part(timerMessages, 'timer message'),
    part(popCheckPoints, 'POP check point', ' without acknowledgement'),
  ].filter((text) => text !== null);
  return parts.length === 0 ? null : parts.join(', ').replace(/, (?!.*, )/, ' and ');
}

function part({ atLeast, isExact }: BoundedCount, name: string, more = ''): string | null {
  if (atLeast === 0) return null;
  return `${isExact ? '' : 'at least '}${atLeast} ${name}${atLeast === 1 ? '' : 's'}${more}`;
}
