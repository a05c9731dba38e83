import type { FaultName } from '../../../lab/faults/faults.ts';
import { type Action, faultOperation } from '../action.ts';
import { retryingConsumerPhrase, type SimulatedSchedule } from './vocabulary.ts';

/** A synchronous pair. Each step is a fault, a wait in ms, or a check. */
export function pairWith(...steps: (readonly [who: string, fault: FaultName] | number | 'check')[]): SimulatedSchedule {
  const actionOf = (step: (typeof steps)[number]): Action => {
    if (step === 'check') return { kind: 'check', at: null };
    return typeof step === 'number'
      ? { kind: 'wait', ms: step, at: null }
      : { ...faultOperation([step[0]], step[1]), at: null };
  };
  return {
    seed: 1,
    group: '2 replicas under an embedded controller',
    profile: 'tuned',
    settings: { allAckInSyncStateSet: 'true', reviveQueueNum: '1' },
    workload: { without: ['typed-topics'], isAlone: true },
    pending: retryingConsumerPhrase,
    actions: steps.map(actionOf),
  };
}

/** The master of 5.5.1 continues alone, while its slave is elected. */
export const loneMaster = {
  ...pairWith(
    ['a slave', 'paused'],
    100,
    ['the master', 'disconnected'],
    'check',
    ['the master', 'disconnected'],
    8_000,
  ),
  workload: { without: ['delayed', 'timer', 'transactional', 'pop'], isAlone: true },
  pending: undefined,
} as const;
