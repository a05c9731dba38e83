// Judges messages of which a check knows only whether they are there.
import { type SendAttempt, type Violation, violationsOf } from './history/ledger.ts';
import type { Fate, Judgement } from './account.ts';
import { allowedFate, type Granted, granted, grantedUnderLoad, type GroupEvidence } from './allowance.ts';
import { withLossContext, withOrigins } from './loss-context.ts';
import type { SavedCheck } from './history/reading.ts';

const losses = {
  message: { check: 'no-acknowledged-loss', what: 'acknowledged messages are lost' },
  timer: { check: 'timer-delivered', what: 'acknowledged timer or delayed messages were not delivered' },
  transaction: { check: 'committed-delivered', what: 'committed messages are missing' },
  pop: { check: 'pop-delivered', what: 'messages were never processed by the POP consumer' },
  retry: { check: 'retry-delivered', what: 'accepted retries were not delivered' },
  scheduled: { check: 'waiting', id: 'undelivered', what: 'scheduled messages are not delivered' },
} as const;

export interface PresenceEvidence extends SavedCheck {
  readonly type: 'presence';
  readonly kind: keyof typeof losses;
  /** A row without an outcome was acknowledged. */
  readonly sent: readonly (SendAttempt | { readonly key: string })[];
  /** Null if nothing could be read. */
  readonly found: ReadonlySet<string> | null;
  /** Keys that may yet appear. */
  readonly late?: ReadonlySet<string>;
  /** Keys that the scenario gives up on purpose. */
  readonly deleted?: ReadonlySet<string>;
  /** Added to the violation, to tell its causes apart. */
  readonly marks?: Pick<Violation, 'id' | 'fields' | 'isOvertaken'>;
  /** Without it, no loss is allowed. */
  readonly group?: GroupEvidence;
}

export type PresenceInput = Omit<PresenceEvidence, 'type' | 'atMs'>;

export function judgePresence({ kind, sent, found, late, deleted, marks, group }: PresenceInput): Judgement {
  const acknowledged = sent.filter((row) => !('outcome' in row) || row.outcome === 'SEND_OK');
  const [accepted, underLoad] = group === undefined ? [] : [granted(group), grantedUnderLoad(group)];
  const allowedBy = (allowances: Granted | undefined, row: (typeof sent)[number]) =>
    allowances && 'outcome' in row ? allowedFate(row, allowances, group!.copies) : undefined;
  const fateOf = (row: (typeof sent)[number]): Fate => {
    if (found === null) return { class: 'unchecked' };
    if (found.has(row.key)) return { class: 'found' };
    if (deleted?.has(row.key)) return { class: 'deleted' };
    return allowedBy(underLoad, row) ?? { class: late?.has(row.key) ? 'unchecked' : 'lost' };
  };
  const fates = new Map(acknowledged.map((row) => [row.key, fateOf(row)]));
  const missing = acknowledged.filter(
    (row) => found?.has(row.key) === false && !deleted?.has(row.key) && !allowedBy(accepted, row),
  );
  const { check, what, ...ofKind } = losses[kind];
  const keys = missing.map(({ key }) => key);
  const isCertain = keys.some((key) => fates.get(key)!.class === 'lost');
  const violations = violationsOf(check, missing, what, {
    ...ofKind,
    ...marks,
    keys,
    ...(!isCertain && { dependsOnTiming: true }),
  });
  if (group === undefined) return { fates, violations };
  const sends = { ...accepted, attempts: missing.filter((row) => 'outcome' in row) };
  return { fates, violations: withLossContext(withOrigins(violations, sends, group.history), sends, group.history) };
}

export function keysOf(rows: readonly { readonly key: string }[]): Set<string> {
  return new Set(rows.map(({ key }) => key));
}
