import type { SendRequestResult } from '../sender.ts';
import { followUp, type FollowUpKind, type FollowUpRow } from './follow-up.ts';
import { transactional } from './transactional.ts';

/** Sends the decision about an acknowledged half message. A broker that misses it checks the transaction later. */
export function endTransaction({ rows, end }: SendRequestResult): Promise<FollowUpRow> {
  return followUp({ what: 'ended', key: rows[0]!.key }, end!);
}

export const commit: FollowUpKind = {
  exception: 'a broker checks a transaction again if its commit is lost',
  unusableWith: (broker) => transactional.unusableWith!(broker),
  tryOn: async (broker) => await endTransaction(await broker.send({ decision: 'COMMIT_MESSAGE' })),
};
