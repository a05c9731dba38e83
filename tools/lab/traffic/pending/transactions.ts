import { type PendingTraffic, createPendingClients, type PendingTrafficOptions } from './pending-traffic.ts';
import { endTransaction } from '../writes/commit.ts';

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
    const half = await send({ kind: 'transactional', decision });
    if (!endsAtOnce || half.end === undefined) return;
    const row = await endTransaction(half);
    if (row.outcome === 'SEND_OK') keep(half.end);
    if (row.outcome !== 'refused') note(row);
  });
}
