import type { WorkloadMessage } from './send-kind.ts';

export const ordinary: WorkloadMessage = {
  judgedAs: 'ordinary',
  direct: {},
  topic: 'WorkloadOrdinary',
  queues: 2,
  type: 'NORMAL',
  perSecond: 5,
};
