import type { Violation } from './history/ledger.ts';
import type { CheckName } from './checks.ts';

/**
 * What can become of an acknowledged message.
 *
 * - `allowed`: lost, but the settings allow the loss after an event that was observed.
 * - `deleted`: removed on purpose: expired, recalled, rolled back, or lost deliberately to demonstrate a harmful
 *   upgrade step.
 * - `unchecked`: undecided, because no check could read the messages, or because the message might still have appeared.
 */
export const messageClasses = ['found', 'lost', 'allowed', 'deleted', 'unchecked'] as const;
export type MessageClass = (typeof messageClasses)[number];

/**
 * The events in which a broker can lose its latest messages. `crash` means that its process ended without a clean
 * shutdown.
 */
export const lossEvents = ['failover', 'power-loss', 'crash'] as const;

export interface LossEvent {
  readonly event: (typeof lossEvents)[number];
  readonly broker: string;
  readonly atMs: number;
}

export type MessageFate =
  | { readonly class: Exclude<MessageClass, 'allowed'> }
  | { readonly class: 'allowed'; readonly by: LossEvent; readonly survivor?: string };

/** The result of one check: the fate of each acknowledged message by its key, and the violations. */
export interface Judgement {
  readonly fates: ReadonlyMap<string, MessageFate>;
  readonly violations: readonly Violation[];
  /** The checks that had any data to examine. */
  readonly checked: readonly CheckName[];
  /** The keys of the messages that are stored in their topic more than once. */
  readonly duplicates?: ReadonlySet<string>;
  /** True if a replica that the check needed did not respond. A later check cannot compensate for that. */
  readonly lacksAnswer?: boolean;
  /**
   * The keys of the protected messages that are missing but may still arrive. When a timeline is judged, this lists
   * what has not yet made progress.
   */
  readonly awaited?: readonly string[];
  /** The keys of the missing messages that this judgement reports as violations or accepts as allowed losses. */
  readonly settles?: readonly string[];
}

/** The keys of the messages that are certainly gone, whether or not that is allowed or intended. */
export function absentKeys({ fates }: Judgement): Set<string> {
  return new Set([...fates.keys()].filter((key) => !['found', 'unchecked'].includes(fates.get(key)!.class)));
}

export type MessageAccount = Readonly<Record<MessageClass | 'acknowledged', number>> & {
  /** How many messages were stored in their topic more than once. Absent if there were none. */
  readonly duplicated?: number;
  readonly allowances: readonly (LossEvent & { readonly count: number; readonly survivor?: string })[];
};

export function tallyMessageFates(
  acknowledged: number,
  fates: ReadonlyMap<string, MessageFate>,
  duplicated = 0,
): MessageAccount {
  const counts = { found: 0, lost: 0, allowed: 0, deleted: 0, unchecked: 0 };
  for (const fate of fates.values()) counts[fate.class]++;
  const allowed = [...fates.values()].filter((fate) => fate.class === 'allowed');
  const groups = Map.groupBy(allowed, ({ by, survivor }) => [by.event, by.broker, by.atMs, survivor].join());
  const allowances = Array.from(groups.values(), (same) => {
    const { by, survivor } = same[0]!;
    return { event: by.event, broker: by.broker, atMs: by.atMs, count: same.length, ...(survivor && { survivor }) };
  });
  return { acknowledged, ...counts, ...(duplicated > 0 && { duplicated }), allowances };
}

/**
 * Whether the counts of all message classes add up to the number of acknowledged messages. They do not if a check
 * judged a message that no sender recorded.
 */
export function isAccountBalanced(account: MessageAccount): boolean {
  return messageClasses.reduce((sum, name) => sum + account[name], 0) === account.acknowledged;
}
