import type { WorkloadMessage } from './message.ts';

export const ordinary: WorkloadMessage = {
  judgedAs: 'ordinary',
  topic: 'WorkloadOrdinary',
  queues: 2,
  type: 'NORMAL',
  perSecond: 5,
};
