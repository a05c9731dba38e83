import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { type PendingTraffic, createPendingClients, type PendingTrafficOptions } from './pending-traffic.ts';

/**
 * Sends transactional messages, also during faults. Half of the transactions end immediately, and the rest when a
 * broker checks them. The seed decides between commit and rollback, and the decision never changes.
 */
export function startBackgroundTransactions(options: PendingTrafficOptions): PendingTraffic {
  const onCheck = (key: string): void => note({ what: 'asked', key, atMs: Date.now() });
  const { random, note, send, begin, keep } = createPendingClients(options, onCheck);
  return begin(async () => {
    const decision = random.int(2) === 0 ? 'COMMIT_MESSAGE' : 'ROLLBACK_MESSAGE';
    const endsAtOnce = random.int(2) === 0;
    const { key, end } = await send({ kind: 'transactional', decision });
    if (!endsAtOnce || end === undefined) return;
    // If the broker misses or rejects this request, it checks the transaction later.
    const outcome = await end().then(
      () => 'SEND_OK' as const,
      (thrown: unknown) => (refusalCode(thrown) === null ? 'unknown' : 'refused'),
    );
    if (outcome === 'SEND_OK') keep(end);
    if (outcome !== 'refused') note({ what: 'ended', key, outcome, atMs: Date.now() });
  });
}
