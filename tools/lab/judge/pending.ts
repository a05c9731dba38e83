// Judges timer, delayed, transactional, POP and retried messages.
import { isLoss } from './checks.ts';
import {
  checkPending,
  type PendingHistory,
  type PendingProgress,
  progressOf,
  waitingKeys,
} from './invariants/pending.ts';
import { withoutRevocable } from './invariants/revoked.ts';
import type { Fate, Judgement } from './account.ts';
import { granted, type GroupEvidence } from './allowance.ts';
import { type BornDelivery, earlyTransactionChecks } from './invariants/early-transaction-checks.ts';
import { overtakenMs } from './deadlines.ts';
import type { SavedCheck } from './history/reading.ts';

export interface PendingEvidence extends SavedCheck {
  readonly type: 'pending';
  readonly group: GroupEvidence;
  readonly history: PendingHistory;
  /** Everything that the master returned for the topic, and when. Null if it could not be read. */
  readonly read: { readonly log: readonly BornDelivery[]; readonly atMs: number } | null;
  /** `full`: every message had its time, on a machine that was not overloaded. `none`: the group was not known to be healthy, so no deadline applied. */
  readonly wait: 'full' | 'overloaded' | 'none';
  readonly transactionTimeOutMs: number;
}

export type PendingInput = Omit<PendingEvidence, 'type' | 'atMs'>;

export function judgePending({
  group,
  history,
  read,
  wait,
  transactionTimeOutMs,
}: PendingInput): Judgement & { readonly waiting: readonly string[] } {
  const progress = progressOf(history, read?.log ?? []);
  if (read === null)
    return { fates: new Map(progress.map(({ key }) => [key, { class: 'unchecked' }])), violations: [], waiting: [] };
  const { mayLose, brokerAt } = granted(group);
  const allowanceAt = (address: string, atMs: number) =>
    mayLose.find(({ broker, afterMs, untilMs }) => broker === brokerAt(address) && atMs > afterMs && atMs <= untilMs);
  const passedMs = progress
    .filter(({ wasHeld, arrivedMs = Infinity }) => wasHeld && arrivedMs + overtakenMs < read.atMs)
    .reduce((latest, { dueMs }) => Math.max(latest, dueMs), -Infinity);
  const fateOf = ({ sent, dueMs, arrivedMs, isWithdrawn }: PendingProgress): Fate => {
    if (arrivedMs !== undefined) return { class: 'found' };
    if (isWithdrawn) return { class: 'deleted' };
    const by = allowanceAt(sent.address ?? '', sent.atMs);
    if (by !== undefined) return { class: 'allowed', by };
    return { class: wait === 'full' || dueMs < passedMs ? 'lost' : 'unchecked' };
  };
  const fates = new Map(progress.map((one) => [one.key, fateOf(one)]));
  const isOvertaken = progress.some(({ key, dueMs }) => fates.get(key)!.class === 'lost' && dueMs < passedMs);

  const isUndue = (key: string) => wait === 'none' && fates.get(key)?.class === 'unchecked';
  const steps = withoutRevocable<PendingHistory['steps'][number]>(
    history.steps,
    (address, atMs) => allowanceAt(address, atMs) !== undefined,
  );
  const promised = { ...history, steps: steps.filter(({ key }) => !isUndue(key)) } as PendingHistory;
  const early =
    history.kind === 'transaction' ? earlyTransactionChecks(history.steps, read.log, transactionTimeOutMs) : [];
  const violations = checkPending(promised, read.log).map((one) =>
    isOvertaken && isLoss(one) ? Object.assign(one, { isOvertaken }) : one,
  );
  return { fates, violations: [...violations, ...early], waiting: waitingKeys(promised, read.log) };
}
