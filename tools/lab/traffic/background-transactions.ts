import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import { refusalCode } from '../../../reference-impl/client/refused.ts';
import { createTransactionProducer } from '../../../reference-impl/client/transaction-producer.ts';
import { keyOf } from '../judge/history/contents.ts';
import type { TransactionDecision, TransactionStep } from '../judge/invariants/transactions.ts';
import { type PendingOptions, pendingIntervals } from './pending-options.ts';
import { pendingSends } from './pending-sends.ts';
import type { PendingTraffic } from './pending-traffic.ts';
import { contentsOf } from './lab-messages.ts';

export interface BackgroundTransactions extends PendingTraffic {
  readonly steps: readonly TransactionStep[];
}

/**
 * Sends transactional messages, also during faults. Half of the transactions end immediately, and the rest when a
 * broker checks them. The seed decides between commit and rollback, and the decision never changes.
 */
export async function startBackgroundTransactions(options: PendingOptions): Promise<BackgroundTransactions> {
  const { client, topic } = options;
  const { steps, random, resources, note, begin, keep } = pendingSends<TransactionStep>(options);
  const decisions = new Map<string, TransactionDecision>();
  const producer = await createTransactionProducer({
    ...client,
    ...pendingIntervals,
    producerGroup: `PG_${topic}`,
    topic,
    checkLocalTransaction(message) {
      const key = keyOf(message);
      const decision = decisions.get(key);
      if (decision === undefined) return 'UNKNOW';
      note({ what: 'asked', key, decision, atMs: Date.now() });
      return decision;
    },
  });
  resources.use(producer);

  async function send(queue: MessageQueue, key: string): Promise<void> {
    const decision = random.int(2) === 0 ? 'COMMIT_MESSAGE' : 'ROLLBACK_MESSAGE';
    const endsAtOnce = random.int(2) === 0;
    decisions.set(key, decision);
    const half = await producer.sendHalf(queue, contentsOf(key));
    const { kind, address } = half.outcome;
    note({ what: 'sent', key, decision, queueId: queue.queueId, outcome: kind, address, atMs: Date.now() });
    if (!endsAtOnce || kind !== 'SEND_OK') return;
    // If the broker misses or rejects this request, it checks the transaction later.
    const outcome = await producer.end(half, decision).then(
      () => 'SEND_OK' as const,
      (thrown: unknown) => (refusalCode(thrown) === null ? 'unknown' : 'refused'),
    );
    if (outcome === 'SEND_OK') keep(() => producer.end(half, decision));
    if (outcome !== 'refused') note({ what: 'ended', key, decision, outcome, atMs: Date.now() });
  }

  return {
    ...begin(producer, send),
    steps,
    history: { kind: 'transaction', steps },
  };
}
