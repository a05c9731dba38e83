import type { Violation } from './history/ledger.ts';
import type { Check } from './checks.ts';

/**
 * What can become of an acknowledged message.
 *
 * - `allowed`: lost, as the settings allow after an observed event.
 * - `deleted`: removed on purpose: expired, recalled, rolled back, or sacrificed to demonstrate a harmful upgrade step.
 * - `unchecked`: no check decided, because it could not read, or the message may yet have appeared.
 */
export const messageClasses = ['found', 'lost', 'allowed', 'deleted', 'unchecked'] as const;
export type MessageClass = (typeof messageClasses)[number];

/** The events that can cost a broker's latest messages. `crash`: its process ended without a clean shutdown. */
export const lossEvents = ['failover', 'power-loss', 'crash'] as const;

export interface LossEvent {
  readonly event: (typeof lossEvents)[number];
  readonly broker: string;
  readonly atMs: number;
}

export type Fate =
  | { readonly class: Exclude<MessageClass, 'allowed'> }
  | { readonly class: 'allowed'; readonly by: LossEvent; readonly survivor?: string };

/** The result of one check: the fate of each acknowledged message by its key, and the violations. */
export interface Judgement {
  readonly fates: ReadonlyMap<string, Fate>;
  readonly violations: readonly Violation[];
  /** The checks for which the reading had something to examine. */
  readonly checked: readonly Check[];
  /** The keys of the messages that are stored in their topic more than once. */
  readonly duplicates?: ReadonlySet<string>;
  /** A replica that the check needed did not answer. No later check makes up for that. */
  readonly lacksAnswer?: boolean;
  /**
   * The keys of the protected messages that are missing, and may yet arrive. For a timeline, what has yet to make
   * progress.
   */
  readonly awaited?: readonly string[];
  /** The keys that it reports, or accepts as lost. */
  readonly settles?: readonly string[];
}

/** The keys of the messages that are certainly gone, whether or not that is allowed or intended. */
export function absentKeys({ fates }: Judgement): Set<string> {
  return new Set([...fates.keys()].filter((key) => !['found', 'unchecked'].includes(fates.get(key)!.class)));
}

export type MessageAccount = Readonly<Record<MessageClass | 'acknowledged', number>> & {
  /** How many were stored in their topic more than once. Absent if none was. */
  readonly duplicated?: number;
  readonly allowances: readonly (LossEvent & { readonly count: number; readonly survivor?: string })[];
};

export function accountOf(acknowledged: number, fates: ReadonlyMap<string, Fate>, duplicated = 0): MessageAccount {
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

/** False if a check judged a message that no sender recorded. */
export function addsUp(account: MessageAccount): boolean {
  return messageClasses.reduce((sum, name) => sum + account[name], 0) === account.acknowledged;
}
