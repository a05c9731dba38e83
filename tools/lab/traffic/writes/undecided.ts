import type { SentMessage } from './send-kind.ts';
import { transactional } from './transactional.ts';

/** A transactional message that is committed only when a broker checks the transaction. */
export const undecided: SentMessage = {
  judgedAs: 'transactional',
  direct: { commits: 'when asked' },
  unusableWith: (broker) => transactional.unusableWith!(broker),
};
