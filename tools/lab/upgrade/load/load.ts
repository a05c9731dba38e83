import type { SendAttempt } from '../../judge/history/ledger.ts';

/** A topic and consumer group whose lag shows whether everything was consumed. */
export interface LoadConsumer {
  readonly topic: string;
  readonly consumerGroup: string;
}

export interface LoadCounts {
  readonly sent: number;
  readonly acknowledged: number;
  readonly refused: number;
  /** Sends without a response, which may or may not have been stored. */
  readonly unknown: number;
  readonly delivered: number;
}

/** The traffic that runs during an upgrade, as the plan runner sees it. */
export interface Load {
  readonly topics: readonly string[];
  readonly consumers: readonly LoadConsumer[];
  /** The consumers of delayed messages, of retries and of the production workload, if the load has any. */
  readonly delayedConsumers: readonly LoadConsumer[];
  readonly attempts: readonly SendAttempt[];
  readonly figures: LoadCounts;
  on(): Promise<void>;
  /** Stops the producers and resolves when no send is in flight. Consumers keep running. */
  off(): Promise<void>;
  /**
   * Announces that a group's store is about to be discarded. From then on, its messages count as kept if they were
   * delivered.
   */
  giveUp(group: string): void;
  /** Stops one of the consumers from reading, so that it falls behind. */
  holdConsumer?(): void;
}

/** A group's longest time without an acknowledgement, in ms, and when it began. */
export interface Downtime {
  readonly group: string;
  readonly ms: number;
  readonly sinceMs: number;
  /** False if the group was still down at the end of the period. */
  readonly ended: boolean;
}

/**
 * The longest time without an acknowledgement in each group, between `fromMs` and `toMs`. For `expected` groups, the
 * time up to `toMs` counts too. Other groups are listed only if they acknowledged something.
 */
export function longestDowntimes(
  attempts: readonly SendAttempt[],
  fromMs: number,
  toMs: number,
  expected: readonly string[] = [],
): Downtime[] {
  const longest = new Map<string, Downtime>();
  const last = new Map<string, number>();
  const acknowledged = attempts.filter(({ outcome }) => outcome === 'SEND_OK');
  for (const { brokerName: group, answeredMs } of [...acknowledged].sort((a, b) => a.answeredMs - b.answeredMs)) {
    if (answeredMs > toMs) break;
    const sinceMs = Math.max(last.get(group) ?? fromMs, fromMs);
    const ms = answeredMs - sinceMs;
    if (answeredMs >= fromMs && ms >= (longest.get(group)?.ms ?? 0))
      longest.set(group, { group, ms, sinceMs, ended: true });
    last.set(group, answeredMs);
  }
  for (const group of expected) {
    const sinceMs = Math.max(last.get(group) ?? fromMs, fromMs);
    const ms = toMs - sinceMs;
    if (ms > (longest.get(group)?.ms ?? 0)) longest.set(group, { group, ms, sinceMs, ended: false });
  }
  return [...longest.values()].sort((a, b) => a.group.localeCompare(b.group));
}
