import type { WorkloadMessage } from './message.ts';

export const batch: WorkloadMessage = {
  judgedAs: 'batch',
  topic: 'WorkloadBatch',
  queues: 1,
  type: 'NORMAL',
  perSecond: 1,
  draw: () => ({ count: 3 }),
};
