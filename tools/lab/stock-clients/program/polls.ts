import { setTimeout as delay } from 'node:timers/promises';
import { LoadAwareDeadline } from '../../../base/waiting/load-aware-deadline.ts';

export type PolledCondition = () => boolean | Promise<boolean>;

/**
 * Polls a condition, and returns whether it held by the deadline. A timeout does not throw, because callers report it
 * as a measurement.
 */
export async function pollUntilDeadline(holds: PolledCondition, deadlineMs: number, everyMs = 250): Promise<boolean> {
  const deadline = new LoadAwareDeadline(deadlineMs);
  for (;;) {
    const startedMs = Date.now();
    if (await holds()) return true;
    if (deadline.leftMs() <= 0) return false;
    // Wait at least twice as long as the condition took. Evaluating it under heavy traffic is slow, and blocks the
    // relays, which run in the same thread.
    await delay(Math.max(everyMs, 2 * (Date.now() - startedMs)));
  }
}
