import type { WorkloadMessage } from './send-kind.ts';

export const ordered: WorkloadMessage = {
  judgedAs: 'ordered',
  direct: { properties: { __SHARDINGKEY: 'direct' } },
  topic: 'WorkloadOrdered',
  queues: 1,
  type: 'FIFO',
  perSecond: 2,
  isSerial: true,
};
