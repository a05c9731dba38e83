import { inChosenQueue } from './chosen-queue.ts';
import { contentsKept } from '../history/contents.ts';
import {
  type Delivery,
  groupBy,
  type OutcomeKind,
  queueName,
  type Violation,
  violationsOf,
} from '../history/ledger.ts';

/** An event in the life of a timer message. */
export interface TimerStep {
  /** `recalled`: a request to cancel the message was sent before it was due. */
  readonly what: 'sent' | 'recalled';
  readonly key: string;
  /** The requested delivery time, as Unix time in ms. */
  readonly dueMs: number;
  readonly atMs: number;
  /** The broker that answered. */
  readonly address?: string | null;
  /** Only for `sent`: the queue that the producer chose. */
  readonly queueId?: number;
  /** The outcome of the send or of the recall. A recall with the outcome `unknown` guarantees nothing. */
  readonly outcome: OutcomeKind;
}

/** A delivery with the time at which the broker stored the message in its real topic. */
export interface TimedDelivery extends Delivery {
  readonly storedMs: number;
}

/**
 * Checks that a timer message is delivered at most once and not early, and a recalled one never.
 * @param steps in any order
 * @param log every message of the topic, read after the last one was due
 */
export function checkTimers(steps: readonly TimerStep[], log: readonly TimedDelivery[]): Violation[] {
  const orders = recalls(steps);
  const places = groupBy(log, ({ key }) => key);
  const found = steps.flatMap(({ what, key, dueMs, outcome }) => {
    if (what !== 'sent') return [];
    const came = places.get(key) ?? [];
    return { key, dueMs, outcome, came: came.map((row) => `${queueName(row)}@${row.queueOffset} at ${row.storedMs}`) };
  });
  const doubled = found.filter(({ came }) => came.length > 1);
  const early = found.filter(({ key, dueMs }) => places.get(key)?.some(({ storedMs }) => storedMs < dueMs));
  const unwanted = found.filter(({ key, came }) => orders.get(key) === 'SEND_OK' && came.length > 0);
  return [
    ...violationsOf('timer-once', doubled, 'timer messages were delivered more than once'),
    ...violationsOf('timer-not-early', early, 'timer messages were delivered early'),
    ...violationsOf('recalled-never', unwanted, 'timer messages were delivered although they were recalled'),
    ...inChosenQueue(steps, log, 'timer messages'),
    ...contentsKept(steps, log, 'timer messages'),
  ];
}

/** The keys of acknowledged timer messages that were not recalled, all of which must be delivered. */
export function wantedTimers(steps: readonly TimerStep[]): string[] {
  const orders = recalls(steps);
  return steps.filter(({ key, outcome }) => outcome === 'SEND_OK' && !orders.has(key)).map(({ key }) => key);
}

function recalls(steps: readonly TimerStep[]): ReadonlyMap<string, OutcomeKind> {
  return new Map(steps.flatMap(({ what, key, outcome }) => (what === 'recalled' ? [[key, outcome] as const] : [])));
}
