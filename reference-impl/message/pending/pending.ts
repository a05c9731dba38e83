import { openCheckPoints } from './check-points.ts';
import type { Count, PendingSource } from './source.ts';
import { waitingInTimer } from './timer-messages.ts';

/** Counts of the messages in a store that depend on the timer for delivery. */
export interface Pending {
  readonly timerMessages: Count;
  readonly popCheckPoints: Count;
}

/** Scan limit per queue. A broker scans before it starts serving, so the scan must be fast. */
const recordsMaxDefault = 20_000;

/** Counts the pending messages in bounded time and memory. A count is a lower bound if the scan limit was reached. */
export function countPending(source: PendingSource, recordsMax = recordsMaxDefault): Pending {
  const inTimer = waitingInTimer(source, recordsMax);
  const checkPoints = openCheckPoints(source, inTimer, recordsMax);
  return {
    timerMessages: countOf(inTimer.messages, inTimer.isAll),
    popCheckPoints: countOf(checkPoints.open, checkPoints.isAll),
  };
}

function countOf({ length: atLeast }: readonly unknown[], isExact: boolean): Count {
  return { atLeast, isExact };
}

/**
 * Formats the counts, such as `at least 6 timer messages and 1 POP check point without acknowledgement`. Null if both
 * are 0.
 */
export function pendingText({ timerMessages, popCheckPoints }: Pending): string | null {
  const parts = [
    part(timerMessages, 'timer message'),
    part(popCheckPoints, 'POP check point', ' without acknowledgement'),
  ].filter((text) => text !== null);
  return parts.length === 0 ? null : parts.join(', ').replace(/, (?!.*, )/, ' and ');
}

function part({ atLeast, isExact }: Count, name: string, more = ''): string | null {
  if (atLeast === 0) return null;
  return `${isExact ? '' : 'at least '}${atLeast} ${name}${atLeast === 1 ? '' : 's'}${more}`;
}
