import type { WorkloadMessage } from './send-kind.ts';

/**
 * Queues that get almost no messages between bursts. A wrong entry stays visible in them, whereas in a busy queue new
 * entries soon overwrite it.
 */
export const quiet: WorkloadMessage = {
  judgedAs: 'quiet',
  topic: 'WorkloadQuiet',
  queues: 8,
  type: 'NORMAL',
  perSecond: 0.02,
};
