import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import type { TransactionDecision, TransactionStep } from '../../judge/invariants/transactions.ts';
import { type PendingTraffic, pendingClients, type PendingOptions } from './pending-traffic.ts';

export interface BackgroundTransactions extends PendingTraffic {
  readonly steps: readonly TransactionStep[];
}

/**
 * Sends transactional messages, also during faults. Half of the transactions end immediately, and the rest when a
 * broker checks them. The seed decides between commit and rollback, and the decision never changes.
 */
export function startBackgroundTransactions(options: PendingOptions): BackgroundTransactions {
  const onCheck = (key: string, decision: TransactionDecision): void =>
    note({ what: 'asked', key, decision, atMs: Date.now() });
  const { steps, random, note, send, begin, keep } = pendingClients<TransactionStep>(options, onCheck);
  return begin({ kind: 'transaction', steps }, async () => {
    const decision = random.int(2) === 0 ? 'COMMIT_MESSAGE' : 'ROLLBACK_MESSAGE';
    const endsAtOnce = random.int(2) === 0;
    const { step, end } = await send({ decision });
    note({ ...step, decision });
    if (!endsAtOnce || end === undefined) return;
    // If the broker misses or rejects this request, it checks the transaction later.
    const outcome = await end().then(
      () => 'SEND_OK' as const,
      (thrown: unknown) => (refusalCode(thrown) === null ? 'unknown' : 'refused'),
    );
    if (outcome === 'SEND_OK') keep(end);
    if (outcome !== 'refused') note({ what: 'ended', key: step.key, decision, outcome, atMs: Date.now() });
  });
}
