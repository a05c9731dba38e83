import type { Violation } from './history/ledger.ts';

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
  /** A replica that the check needed did not answer. No later check makes up for that. */
  readonly lacksAnswer?: boolean;
}

export type MessageAccount = Readonly<Record<MessageClass | 'acknowledged', number>> & {
  readonly allowances: readonly (LossEvent & { readonly count: number; readonly survivor?: string })[];
};

/**
 * Puts each message into one class. The latest check decides, except that a loss stands, and so does the reason why a message is gone.
 * @param acknowledged the keys that the senders recorded, independently of the checks
 */
export function accountOf(acknowledged: ReadonlySet<string>, checks: readonly Judgement[]): MessageAccount {
  const fates = new Map<string, Fate>(Array.from(acknowledged, (key) => [key, { class: 'unchecked' }]));
  for (const check of checks)
    for (const [key, fate] of check.fates) if (replaces(fate, fates.get(key))) fates.set(key, fate);
  const counts = { found: 0, lost: 0, allowed: 0, deleted: 0, unchecked: 0 };
  for (const fate of fates.values()) counts[fate.class]++;
  const allowed = [...fates.values()].filter((fate) => fate.class === 'allowed');
  const groups = Map.groupBy(allowed, ({ by, survivor }) => [by.event, by.broker, by.atMs, survivor].join());
  const allowances = Array.from(groups.values(), (same) => {
    const { by, survivor } = same[0]!;
    return { event: by.event, broker: by.broker, atMs: by.atMs, count: same.length, ...(survivor && { survivor }) };
  });
  return { acknowledged: acknowledged.size, ...counts, allowances };
}

/** False if a check judged a message that no sender recorded. */
export function addsUp(account: MessageAccount): boolean {
  return messageClasses.reduce((sum, name) => sum + account[name], 0) === account.acknowledged;
}

function replaces(later: Fate, earlier: Fate | undefined): boolean {
  if (earlier?.class === 'lost') return false;
  return later.class !== 'unchecked' || (earlier?.class !== 'allowed' && earlier?.class !== 'deleted');
}
