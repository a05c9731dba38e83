// Measures how long a program stopped sending and consuming.
import type { Interruption, ProgramResult } from './result.ts';
import {
  isSendComplete,
  groupQueueName,
  type TappedDelivery,
  type TappedSend,
  type ProgramTraffic,
} from './traffic.ts';

export interface FailureObservationWindow {
  readonly faultMs: number;
  /** When the cluster must have noticed the failure. Earlier messages do not show that the program has recovered. */
  readonly noticedMs: number;
  readonly endMs: number;
  /** The name of the newest master. */
  readonly master: string;
}

/**
 * The length of the period before the failure in which activity is examined. A subscription counts as steady if no
 * pause took half of this period.
 */
export const steadyActivityWindowMs = 3_000;

/**
 * Whether the program itself was sending just before the failure. False if only the lab was sending then, even if the
 * program sent a message when it started.
 */
export function isSendingSteadily(sends: readonly TappedSend[], faultMs: number): boolean {
  const ofProgram = sends.filter(({ isFed }) => !isFed);
  return (
    ofProgram.length === sends.length ||
    ofProgram.some(({ sentMs }) => sentMs > faultMs - steadyActivityWindowMs / 2 && sentMs <= faultMs)
  );
}

/**
 * Measures how long the program's sending was interrupted. Returns null unless the program was sending steadily before
 * the failure.
 */
export function sendingInterruption({ sends }: ProgramTraffic, watch: FailureObservationWindow): Interruption | null {
  const { faultMs, endMs, master } = watch;
  // After the fault, count a one-way send only if it went to the newest master, because a one-way send to a failed
  // master also appears to succeed.
  const completedSends = sends.filter(
    (send) =>
      !send.isFed && isSendComplete(send) && (!send.isOneway || send.sentMs <= faultMs || send.broker === master),
  );
  if (!isSendingSteadily(sends, faultMs)) return null;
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
 * Measures how long consuming was interrupted overall, and in the worst of the steady subscriptions and queues. The
 * overall figure alone would hide a single stalled queue.
 * @param processedMs when the program first reported each message as processed
 */
export function consumingInterruptions(
  { sends, deliveries, subscriptions }: ProgramTraffic,
  processedMs: readonly number[],
  watch: FailureObservationWindow,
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
  const isSteady = (times: readonly number[]) =>
    longestGapMs(times, faultMs - steadyActivityWindowMs, faultMs) < steadyActivityWindowMs / 2;
  const topics = Map.groupBy(firsts, ({ group, topic }) => `${group} ${topic}`);
  // A producer may choose other queues after the failure, so a queue counts only if it has since received a new message
  // for the group.
  const written = new Set(
    subscriptions.flatMap(({ group, filtered }) =>
      freshSends.filter(({ key }) => !filtered.has(key)).map((send) => groupQueueName(group, send)),
    ),
  );
  const queues = [...Map.groupBy(firsts, (delivery) => groupQueueName(delivery.group, delivery))].filter(([name]) =>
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
  // Prefer the program's own reports, because a program that is still processing messages that it has already received
  // has not stopped.
  const stoppedMs = longestGapMs(reported[0] ?? timesOf(firsts), faultMs, endMs);
  return { consuming: { ...worstOf([firsts]), stoppedMs }, worstQueue: worstOf([firsts, ...steady]) };
}

function isFresh(send: TappedSend, { noticedMs, master }: FailureObservationWindow): boolean {
  return isSendComplete(send) && send.sentMs >= noticedMs && send.broker === master;
}

/** The longest time without an event between two moments. */
export function longestGapMs(times: readonly number[], fromMs: number, untilMs: number): number {
  const all = [fromMs, ...times.filter((ms) => ms > fromMs && ms < untilMs).sort((a, b) => a - b), untilMs];
  return all.reduce((longest, ms, i) => Math.max(longest, ms - (all[i - 1] ?? ms)), 0);
}
