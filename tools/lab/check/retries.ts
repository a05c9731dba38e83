import { contentsKept } from './contents.ts';
import { type Alteration, groupBy, type OutcomeKind, type Violation, violationsOf } from './ledger.ts';

/** A step of a message on which a consumer may fail. */
export interface RetryStep extends Alteration {
  /** `failed`: its consumer sent it back; `consumed`: it needs it no more. */
  readonly what: 'sent' | 'given' | 'failed' | 'consumed';
  readonly key: string;
  readonly atMs: number;
  /** Of `sent`. */
  readonly outcome?: OutcomeKind;
  /** How often the consumer had failed on it: of `given` by the word of the broker, of `failed` with this time. */
  readonly times?: number;
  /** Of `failed`: how long it is to wait at least. */
  readonly delayMs?: number;
  /** Of `given`: the topic that the code of the consumer is told. */
  readonly topic?: string;
}

/**
 * A message on which a consumer failed comes again until it succeeds: not before its pause is over, with all that it was sent with, and
 * under the name of its own topic. It may come more often than that.
 * @param steps in the order in which the consumer saw them
 */
export function retriesKept(steps: readonly RetryStep[], topic: string): Violation[] {
  const given = steps.filter(({ what }) => what === 'given');
  const early = [...groupBy(steps, ({ key }) => key).values()].flatMap(tooEarly);
  const renamed = given.filter((row) => row.topic !== topic);
  return [
    ...violationsOf('retry-pause', early, 'failed messages were retried before their retry delay had elapsed'),
    ...violationsOf('retry-topic', renamed, 'failed messages were retried with a different topic'),
    ...contentsKept(steps, given, 'messages on which a consumer failed'),
  ];
}

/** Acknowledged sends that no consumer has finished. */
export function unfinished(steps: readonly RetryStep[]): string[] {
  const done = new Set(steps.filter(({ what }) => what === 'consumed').map(({ key }) => key));
  return steps.filter(({ key, outcome }) => outcome === 'SEND_OK' && !done.has(key)).map(({ key }) => key);
}

function tooEarly(rows: readonly RetryStep[]): object[] {
  return rows.flatMap(({ what, key, times, atMs }) => {
    const failed = rows.find((row) => row.what === 'failed' && row.times === times);
    if (what !== 'given' || failed === undefined) return [];
    const pausedMs = atMs - failed.atMs;
    return pausedMs < failed.delayMs! ? [{ key, times, pausedMs, delayMs: failed.delayMs }] : [];
  });
}
