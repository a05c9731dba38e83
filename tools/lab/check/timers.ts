import { inChosenQueue } from './chosen-queue.ts';
import { contentsKept } from './contents.ts';
import { type Delivery, groupBy, type OutcomeKind, queueName, type Violation, violationsOf } from './ledger.ts';

/** A step of a timer message. */
export interface TimerStep {
  /** `recalled`: the broker took the order to drop it, before it was due. */
  readonly what: 'sent' | 'recalled';
  readonly key: string;
  /** When it is to be delivered, ms since the epoch. */
  readonly dueMs: number;
  readonly atMs: number;
  /** The broker that answered. */
  readonly address?: string | null;
  /** Of `sent`: the queue that its producer chose. */
  readonly queueId?: number;
  /** How the send ended, of the message or of the order to drop it; `unknown` orders promise nothing. */
  readonly outcome: OutcomeKind;
}

/** A message with the time at which it came into its topic, by the broker. */
export interface TimedDelivery extends Delivery {
  readonly storedMs: number;
}

/**
 * A timer message comes once, and not before its time; one that was recalled never. One whose send was not acknowledged may come or
 * not, and never twice.
 * @param steps in any order
 * @param log every message of the topic, read after the last one was due
 */
export function timersKept(steps: readonly TimerStep[], log: readonly TimedDelivery[]): Violation[] {
  const orders = recalls(steps);
  const places = groupBy(log, ({ key }) => key);
  const found = steps.flatMap(({ what, key, dueMs, outcome }) => {
    if (what !== 'sent') return [];
    const came = places.get(key) ?? [];
    return { key, dueMs, outcome, came: came.map((row) => `${queueName(row)}@${row.queueOffset} at ${row.storedMs}`) };
  });
  const kept = found.filter(({ key }) => !orders.has(key));
  const lost = kept.filter(({ outcome, came }) => outcome === 'SEND_OK' && came.length === 0);
  const doubled = found.filter(({ came }) => came.length > 1);
  const early = found.filter(({ key, dueMs }) => places.get(key)?.some(({ storedMs }) => storedMs < dueMs));
  const unwanted = found.filter(({ key, came }) => orders.get(key) === 'SEND_OK' && came.length > 0);
  return [
    ...violationsOf('timer-delivered', lost, 'timer messages were not delivered'),
    ...violationsOf('timer-once', doubled, 'timer messages were delivered more than once'),
    ...violationsOf('timer-not-early', early, 'timer messages were delivered early'),
    ...violationsOf('recalled-never', unwanted, 'timer messages were delivered although they were recalled'),
    ...inChosenQueue(steps, log, 'timer messages'),
    ...contentsKept(steps, log, 'timer messages'),
  ];
}

/** Acknowledged timer messages that were not recalled: what has to be delivered in the end. */
export function wantedTimers(steps: readonly TimerStep[]): string[] {
  const orders = recalls(steps);
  return steps.filter(({ key, outcome }) => outcome === 'SEND_OK' && !orders.has(key)).map(({ key }) => key);
}

/** Those of them that are not in the log yet. */
export function undeliveredTimers(steps: readonly TimerStep[], log: readonly Delivery[]): string[] {
  const there = new Set(log.map(({ key }) => key));
  return wantedTimers(steps).filter((key) => !there.has(key));
}

/** Orders to drop a message by its key, with their end. */
function recalls(steps: readonly TimerStep[]): ReadonlyMap<string, OutcomeKind> {
  return new Map(steps.flatMap(({ what, key, outcome }) => (what === 'recalled' ? [[key, outcome] as const] : [])));
}
