import { delayByLevel, delayLevelsMs } from '../sender.ts';
import type { WorkloadMessage } from './send-kind.ts';

export const delayed: WorkloadMessage = {
  judgedAs: 'delayed',
  direct: { delayLevel: 2 },
  topic: 'WorkloadDelayed',
  queues: 1,
  type: 'DELAY',
  perSecond: 1,
  dependsOnClock: true,
  draw: (_random, nowMs) => ({ count: 1, hold: { ...delayByLevel(1), dueMs: nowMs + delayLevelsMs[0]! } }),
  unusableWith: ({ messageDelayLevel = '1s' }) =>
    String(messageDelayLevel).startsWith('1s') ? undefined : `messageDelayLevel=${messageDelayLevel}`,
};
