import { contentsKept } from '../history/contents.ts';
import { type Alteration, groupBy, type OutcomeKind, type Violation, violationsOf } from '../history/ledger.ts';

/** An event in the life of a message that a consumer may fail to process. */
export interface RetryStep extends Alteration {
  /** `given`: delivered. `failed`: the consumer sent it back for a retry. `consumed`: the consumer processed it. */
  readonly what: 'sent' | 'given' | 'failed' | 'consumed';
  readonly key: string;
  readonly atMs: number;
  /** Only for `sent`. */
  readonly outcome?: OutcomeKind;
  /** The number of failures so far: as reported by the broker for `given`, and including this one for `failed`. */
  readonly times?: number;
  /** Only for `failed`: the minimum delay before the retry. */
  readonly delayMs?: number;
  /** Only for `given`: the topic that the application sees. */
  readonly topic?: string;
}

/**
 * Checks that a failed message is redelivered no earlier than its retry delay, with its original contents and topic.
 * Duplicates are allowed.
 * @param steps in the order in which the consumer saw them
 */
export function checkRetries(steps: readonly RetryStep[], topic: string): Violation[] {
  const given = steps.filter(({ what }) => what === 'given');
  const early = [...groupBy(steps, ({ key }) => key).values()].flatMap(tooEarly);
  const renamed = given.filter((row) => row.topic !== topic);
  return [
    ...violationsOf('retry-pause', early, 'failed messages were retried before their retry delay had elapsed'),
    ...violationsOf('retry-topic', renamed, 'failed messages were retried with a different topic'),
    ...contentsKept(steps, given, 'messages on which a consumer failed'),
  ];
}

function tooEarly(rows: readonly RetryStep[]): object[] {
  return rows.flatMap(({ what, key, times, atMs }) => {
    const failed = rows.find((row) => row.what === 'failed' && row.times === times);
    if (what !== 'given' || failed === undefined) return [];
    const pausedMs = atMs - failed.atMs;
    return pausedMs < failed.delayMs! ? [{ key, times, pausedMs, delayMs: failed.delayMs }] : [];
  });
}
