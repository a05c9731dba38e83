import type { FaultFreePeriod } from './consumer-offsets.ts';

/**
 * A broker first writes the consumer offsets this long after its start, whatever `flushConsumerOffsetInterval` says.
 */
const firstFlushMs = 10_000;
/** Time for the periodic task to be scheduled and to write the file. */
const slackMs = 1_000;

/**
 * Returns the time by which the brokers must have written a changed consumer offset to disk, which is after a whole
 * flush interval without a fault. Returns `Infinity` if there is no such interval.
 */
export function offsetFlushDeadlineMs(calm: readonly FaultFreePeriod[], changedMs: number, intervalMs: number): number {
  for (const { fromMs, untilMs } of calm) {
    const dueMs = Math.max(fromMs + firstFlushMs, Math.max(fromMs, changedMs) + intervalMs) + slackMs;
    if (dueMs <= untilMs) return dueMs;
  }
  return Infinity;
}
