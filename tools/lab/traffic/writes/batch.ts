import type { WorkloadMessage } from './send-kind.ts';

export const batch: WorkloadMessage = {
  judgedAs: 'batch',
  direct: { isBatch: true },
  topic: 'WorkloadBatch',
  queues: 1,
  type: 'NORMAL',
  perSecond: 1,
  draw: () => ({ count: 3 }),
};
