import { isSettingTrue } from '../../../base/input/settings-file.ts';
import type { WorkloadMessage } from './send-kind.ts';

export const transactional: WorkloadMessage = {
  judgedAs: 'transactional',
  direct: { commits: 'at once' },
  topic: 'WorkloadTransactional',
  queues: 1,
  type: 'TRANSACTION',
  perSecond: 1,
  dependsOnClock: true,
  draw: (random, _nowMs, isBrief) => ({
    count: 1,
    decision: random.int(4) === 0 ? 'ROLLBACK_MESSAGE' : 'COMMIT_MESSAGE',
    awaitsCheck: !isBrief && random.int(8) === 0,
  }),
  unusableWith: ({ rejectTransactionMessage }) =>
    isSettingTrue(rejectTransactionMessage) ? 'rejectTransactionMessage=true' : undefined,
};
