// Judges timer, delayed, transactional, POP and retried messages.
import { checkPending, type PendingHistory, type PendingProgress, progressOf } from './invariants/pending.ts';
import { withoutRevocable } from './invariants/revoked.ts';
import type { Judgement } from './account.ts';
import { Allowances } from './allowance.ts';
import { type BornDelivery, earlyTransactionChecks } from './invariants/early-transaction-checks.ts';
import { overtakenMs } from './deadlines.ts';
import type { BaseReading, Wait, GroupEvidence } from './history/reading.ts';
import { classify } from './classify.ts';
import { type SendReceipt, keysOf, repeatedRows } from './history/ledger.ts';
import { openTransactions } from './invariants/transactions.ts';
import type { Sighting } from './sighting.ts';
import { type Check, checksIf } from './checks.ts';

export interface PendingEvidence extends BaseReading {
  readonly type: 'pending';
  /** Without it, no loss is allowed. */
  readonly group?: GroupEvidence;
  readonly history: PendingHistory;
  /** Everything that the master returned for the topic, and when. Null if it could not be read. */
  readonly read: { readonly log: readonly BornDelivery[]; readonly atMs: number } | null;
  readonly wait: Wait;
  readonly transactionTimeOutMs: number;
}

/** What is checked among the messages that arrived. */
const checksOfKind: Readonly<Record<PendingHistory['kind'], readonly Check[]>> = {
  timer: ['timer-once', 'timer-not-early'],
  transaction: ['committed-once', 'rolled-back-never'],
  pop: ['pop-acknowledged', 'pop-invisible'],
  retry: ['retry-topic', 'retry-pause'],
};

export function judgePending(reading: Omit<PendingEvidence, 'type' | 'atMs'>): Judgement {
  const { group, history, read, transactionTimeOutMs } = reading;
  const { log = [], atMs: readMs = 0 } = read ?? {};
  const [progress, stored] = [progressOf(history, log), keysOf(log)];
  const passedMs = progress
    .filter(({ wasHeld, arrivedMs = Infinity }) => wasHeld && arrivedMs + overtakenMs < readMs)
    .reduce((latest, { dueMs }) => Math.max(latest, dueMs), -Infinity);
  const stateOf = ({ dueMs, arrivedMs, isWithdrawn }: PendingProgress): Sighting['state'] => {
    if (read === null) return 'unread';
    if (arrivedMs !== undefined) return 'found';
    if (isWithdrawn) return 'deleted';
    return dueMs < passedMs ? 'gone' : 'missing';
  };
  const sendOf = ({ key, sent: { address, atMs, offsetMsgId = null } }: PendingProgress): SendReceipt | undefined =>
    group?.brokers.has(address ?? '')
      ? { key, brokerName: group.name, address, sentMs: atMs, answeredMs: atMs, outcome: 'SEND_OK', offsetMsgId }
      : undefined;
  const judgement = classify(
    progress.map((one) => ({
      key: one.key,
      kind: history.kind,
      state: stateOf(one),
      send: sendOf(one),
      isIntact: stored.has(one.key),
    })),
    reading,
  );

  const periods = group === undefined ? [] : new Allowances(group).periods;
  const steps = withoutRevocable<PendingHistory['steps'][number]>(history.steps, (address, atMs) =>
    periods.some(
      ({ broker, afterMs, untilMs }) => broker === group!.brokers.get(address) && atMs > afterMs && atMs <= untilMs,
    ),
  );
  const promised = { ...history, steps } as PendingHistory;
  const early = history.kind === 'transaction' ? earlyTransactionChecks(history.steps, log, transactionTimeOutMs) : [];
  // An overtaken message keeps its whole deadline, because brokers do not check transactions or redeliver in order.
  const late = judgement.violations.flatMap(({ keys = [] }) => keys);
  const open = promised.kind === 'transaction' ? openTransactions(promised.steps, log) : [];
  return {
    ...judgement,
    checked: [
      ...judgement.checked,
      ...checksIf(judgement.checked.length > 0, ...checksOfKind[history.kind]),
      ...checksIf(
        read !== null && history.kind === 'timer' && progress.some(({ isWithdrawn }) => isWithdrawn),
        'recalled-never',
      ),
      ...checksIf(
        history.steps.some(({ what, key }) => what === 'asked' && stored.has(key)),
        'asked-in-time',
      ),
    ],
    duplicates: keysOf(repeatedRows(log)),
    violations: [...judgement.violations, ...checkPending(promised, log), ...early],
    awaited: [...new Set([...judgement.awaited!, ...late, ...open])],
  };
}
