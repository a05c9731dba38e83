import { type Violation, violationsOf } from '../history/ledger.ts';
import type { TimedDelivery } from './timers.ts';
import type { TransactionStep } from './transactions.ts';

export interface BornDelivery extends TimedDelivery {
  readonly bornMs: number;
}

/**
 * Finds transaction checks that came before `transactionTimeOut`. The local transaction may still be running then, and
 * the producer might roll it back.
 * @param log the committed messages, which keep the born timestamp of their half message
 */
export function earlyTransactionChecks(
  steps: readonly TransactionStep[],
  log: readonly BornDelivery[],
  timeOutMs: number,
): Violation[] {
  const born = new Map(log.map(({ key, bornMs }) => [key, bornMs]));
  const early = steps.flatMap(({ what, key, atMs }) => {
    const ageMs = atMs - (born.get(key) ?? Number.NEGATIVE_INFINITY);
    return what === 'asked' && ageMs < timeOutMs ? [{ key, ageMs }] : [];
  });
  return violationsOf(
    'asked-in-time',
    early,
    `transactions were checked before transactionTimeOut, ${timeOutMs} ms, had elapsed`,
  );
}
