import { type Violation, violationsFromRows } from '../history/ledger.ts';
import type { MessageRows } from '../history/messages-reading.ts';

/** Checks that a failed message is redelivered no earlier than its retry delay. Duplicates are allowed. */
export function checkRetryDelay({ deliveries = [], followUps = [] }: MessageRows): Violation[] {
  const failures = Map.groupBy(
    followUps.filter(({ what }) => what === 'failed'),
    ({ key }) => key,
  );
  const early = deliveries.flatMap(({ key, times, readMs = Infinity }) => {
    const failure = failures.get(key)?.find((failed) => failed.times === times);
    if (failure === undefined) return [];
    const { atMs, delayMs = 0 } = failure;
    const pausedMs = readMs - atMs;
    return pausedMs < delayMs ? [{ key, times, pausedMs, delayMs }] : [];
  });
  return violationsFromRows('retry-pause', early, 'failed messages were retried before their retry delay had elapsed');
}

/** Checks that the application sees a retried message under its original topic. */
export function checkRetryTopic({ sends, deliveries = [] }: MessageRows): Violation[] {
  const counted = deliveries.filter(({ times }) => times !== undefined);
  if (counted.length === 0) return [];
  const topics = new Set(sends.map(({ topic }) => topic));
  const renamed = counted.filter(({ topic }) => !topics.has(topic));
  return violationsFromRows('retry-topic', renamed, 'failed messages were retried with a different topic');
}
