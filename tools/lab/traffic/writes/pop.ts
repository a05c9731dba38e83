import { timer } from './timer.ts';
import type { WorkloadMessage } from './send-kind.ts';

/** Ordinary messages for a POP consumer. All other kinds have pull consumers. */
export const pop: WorkloadMessage = {
  judgedAs: 'pop',
  topic: 'WorkloadPop',
  queues: 1,
  type: 'NORMAL',
  perSecond: 1,
  needsRelease5: true,
  dependsOnClock: true,
  // POP keeps its state in timer messages.
  unusableWith: (broker) => timer.unusableWith!(broker),
};
