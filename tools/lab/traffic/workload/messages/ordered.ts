import type { WorkloadMessage } from './message.ts';

export const ordered: WorkloadMessage = {
  judgedAs: 'ordered',
  topic: 'WorkloadOrdered',
  queues: 1,
  type: 'FIFO',
  perSecond: 2,
  isSerial: true,
};
