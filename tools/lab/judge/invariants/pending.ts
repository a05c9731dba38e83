// One view of the kinds of messages that a broker holds back.
import { groupBy, type Violation } from '../history/ledger.ts';
import { checkPop, type PopStep } from './pop.ts';
import { checkRetries, type RetryStep } from './retries.ts';
import type { AnsweredStep } from './revoked.ts';
import { checkTimers, type TimedDelivery, type TimerStep } from './timers.ts';
import { checkTransactions, type TransactionStep } from './transactions.ts';

export type PendingHistory =
  | { readonly kind: 'timer'; readonly steps: readonly TimerStep[] }
  | { readonly kind: 'transaction'; readonly steps: readonly TransactionStep[] }
  | { readonly kind: 'pop'; readonly steps: readonly PopStep[] }
  | { readonly kind: 'retry'; readonly steps: readonly RetryStep[]; readonly topic: string };

/** How far an acknowledged message has come. */
export interface PendingProgress {
  readonly key: string;
  readonly sent: AnsweredStep;
  /** The earliest time of its last delivery. */
  readonly dueMs: number;
  readonly arrivedMs: number | undefined;
  /** It was recalled or rolled back. */
  readonly isWithdrawn?: boolean;
  /** A background service of the broker had to deliver it, so its arrival shows how far that service had come. */
  readonly wasHeld: boolean;
}

/** The violations among the messages that arrived. @param log everything that the master returns for the topic */
export function checkPending(history: PendingHistory, log: readonly TimedDelivery[]): Violation[] {
  if (history.kind === 'timer') return checkTimers(history.steps, log);
  if (history.kind === 'transaction') return checkTransactions(history.steps, log);
  return history.kind === 'retry' ? checkRetries(history.steps, history.topic) : checkPop(history.steps);
}

export function progressOf({ kind, steps }: PendingHistory, log: readonly TimedDelivery[]): PendingProgress[] {
  const stored = new Map(log.map(({ key, storedMs }) => [key, storedMs]));
  if (kind === 'timer')
    return ofEach(steps, ({ key, dueMs }, rows) => ({
      dueMs,
      arrivedMs: stored.get(key),
      isWithdrawn: rows.some(({ what }) => what === 'recalled'),
      wasHeld: true,
    }));
  if (kind === 'transaction')
    return ofEach(steps, ({ key, atMs, decision }, rows) => ({
      dueMs: atMs,
      arrivedMs: stored.get(key),
      isWithdrawn: decision === 'ROLLBACK_MESSAGE',
      wasHeld: rows.some(({ what }) => what === 'asked'),
    }));
  if (kind === 'retry')
    return ofEach(steps, ({ atMs }, rows) => {
      const failed = rows.findLast(({ what }) => what === 'failed');
      const arrivedMs = rows.find(({ what }) => what === 'consumed')?.atMs;
      return {
        dueMs: failed === undefined ? atMs : failed.atMs + failed.delayMs!,
        arrivedMs,
        wasHeld: failed !== undefined,
      };
    });
  return ofEach(steps, ({ atMs }, rows) => {
    const leases = rows.filter(({ what }) => what === 'given' || what === 'hidden');
    const arrivedMs = leases.length === 0 ? undefined : rows.find(({ what }) => what === 'acknowledged')?.atMs;
    const expired = leases.at(arrivedMs === undefined ? -1 : -2);
    return { dueMs: expired?.untilMs ?? atMs, arrivedMs, wasHeld: expired !== undefined };
  });
}

function ofEach<Step extends AnsweredStep & { readonly what: string; readonly key: string }>(
  steps: readonly Step[],
  progress: (sent: Step, rows: readonly Step[]) => Omit<PendingProgress, 'key' | 'sent'>,
): PendingProgress[] {
  return [...groupBy(steps, ({ key }) => key)].flatMap(([key, rows]) => {
    const sent = rows.find(({ what, outcome }) => what === 'sent' && outcome === 'SEND_OK');
    return sent === undefined ? [] : [{ key, sent, ...progress(sent, rows) }];
  });
}
