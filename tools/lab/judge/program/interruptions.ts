// Measures how long a program stopped sending and consuming.
import type { Interruption, ProgramResult } from './result.ts';
import { isComplete, queueName, type TappedDelivery, type TappedSend, type Traffic } from './traffic.ts';

export interface Watch {
  readonly faultMs: number;
  /** When the cluster must have noticed the failure. Earlier messages do not show that the program has recovered. */
  readonly noticedMs: number;
  readonly endMs: number;
  /** The newest master. */
  readonly master: string;
}

/** A subscription is steady if, in this time before the failure, no pause took half of it. */
export const steadyMs = 3_000;

/** False if only the lab was sending just before the failure. The program may have sent a message when it started. */
export function sendsSteadily(sends: readonly TappedSend[], faultMs: number): boolean {
  const ofProgram = sends.filter(({ isFed }) => !isFed);
  return (
    ofProgram.length === sends.length ||
    ofProgram.some(({ sentMs }) => sentMs > faultMs - steadyMs / 2 && sentMs <= faultMs)
  );
}

/** Null unless the program sends steadily. */
export function sendingInterruption({ sends }: Traffic, watch: Watch): Interruption | null {
  const { faultMs, endMs, master } = watch;
  // A one-way send to a failed master looks like any other.
  const completedSends = sends.filter(
    (send) => !send.isFed && isComplete(send) && (!send.isOneway || send.sentMs <= faultMs || send.broker === master),
  );
  if (!sendsSteadily(sends, faultMs)) return null;
  return {
    stoppedMs: longestGapMs(
      completedSends.map(({ answeredMs }) => answeredMs),
      faultMs,
      endMs,
    ),
    hasResumed: completedSends.some((send) => isFresh(send, watch)),
  };
}

/**
 * The interruption of consuming as a whole, and the worst one among the steady subscriptions and queues, which the
 * others would hide.
 * @param processedMs when the program first reported each message as processed
 */
export function consumingInterruptions(
  { sends, deliveries, subscriptions }: Traffic,
  processedMs: readonly number[],
  watch: Watch,
): Required<Pick<ProgramResult, 'consuming' | 'worstQueue'>> {
  const { faultMs, noticedMs, endMs } = watch;
  const firsts = Array.from(
    Map.groupBy(deliveries, ({ group, key }) => `${group} ${key}`).values(),
    ([first]) => first!,
  );
  if (!firsts.some(({ atMs }) => atMs <= faultMs)) return { consuming: null, worstQueue: null };
  const freshSends = sends.filter((send) => isFresh(send, watch) || (send.dueMs ?? 0) > noticedMs);
  const fresh = new Set(freshSends.map(({ key }) => key));
  const timesOf = (delivered: readonly TappedDelivery[]) => delivered.map(({ atMs }) => atMs);
  const isSteady = (times: readonly number[]) => longestGapMs(times, faultMs - steadyMs, faultMs) < steadyMs / 2;
  const topics = Map.groupBy(firsts, ({ group, topic }) => `${group} ${topic}`);
  // A producer may choose other queues after the failure, so a queue counts only if it has a fresh message for the
  // group.
  const written = new Set(
    subscriptions.flatMap(({ group, filtered }) =>
      freshSends.filter(({ key }) => !filtered.has(key)).map((send) => queueName(group, send)),
    ),
  );
  const queues = [...Map.groupBy(firsts, (delivery) => queueName(delivery.group, delivery))].filter(([name]) =>
    written.has(name),
  );
  const steady = [...topics, ...queues].map(([, series]) => series).filter((series) => isSteady(timesOf(series)));
  const reported = [processedMs].filter((times) => times.some((ms) => ms <= faultMs));
  const worstOf = (parts: readonly (readonly TappedDelivery[])[]): Interruption => {
    const resumedMs = Math.max(...parts.map((part) => part.find(({ key }) => fresh.has(key))?.atMs ?? Infinity));
    return {
      stoppedMs: Math.max(...[...parts.map(timesOf), ...reported].map((times) => longestGapMs(times, faultMs, endMs))),
      hasResumed: resumedMs <= endMs && reported.every((times) => times.some((ms) => ms >= resumedMs)),
    };
  };
  // A program that works off what it has already received has not stopped.
  const stoppedMs = longestGapMs(reported[0] ?? timesOf(firsts), faultMs, endMs);
  return { consuming: { ...worstOf([firsts]), stoppedMs }, worstQueue: worstOf([firsts, ...steady]) };
}

function isFresh(send: TappedSend, { noticedMs, master }: Watch): boolean {
  return isComplete(send) && send.sentMs >= noticedMs && send.broker === master;
}

/** The longest time without an event between two moments. */
export function longestGapMs(times: readonly number[], fromMs: number, untilMs: number): number {
  const all = [fromMs, ...times.filter((ms) => ms > fromMs && ms < untilMs).sort((a, b) => a - b), untilMs];
  return all.reduce((longest, ms, i) => Math.max(longest, ms - (all[i - 1] ?? ms)), 0);
}
