// Judges whether the slaves in the SyncStateSet hold what their master does.
import type { Judgement } from './account.ts';
import type { Violation } from './history/ledger.ts';
import type { BaseReading } from './history/reading.ts';
import {
  type ServedQueue,
  type LogComparison,
  logDifference,
  queueDifferences,
  queueEntryDifferences,
} from './invariants/replica-differences.ts';
import { checksIfEvidence } from './checks.ts';
import { epochDifferences, type EpochLists } from './invariants/epochs.ts';

export interface SlaveReading {
  readonly name: string;
  readonly log: LogComparison;
  /** The end of the master's log after the slave's was read. */
  readonly laterEnd: number;
  /**
   * The slave's queues, and the master's queues read again afterwards. They are not read if the logs differ, because
   * any difference in the queues would be a consequence.
   */
  readonly queues?: readonly [own: readonly ServedQueue[], master: readonly ServedQueue[]];
  /** True if the slave serves no consumers, so that only the entries of its queues are known. */
  readonly isUnreadable?: boolean;
  /** The epoch lists of the slave and its master, in controller mode. */
  readonly epochs?: EpochLists;
}

export interface ReplicasReading extends BaseReading {
  readonly type: 'replicas';
  /** A description of the faults injected since the previous check. */
  readonly after: string;
  readonly expiredBelow: number;
  /** The master's name and queues, which are read before the slaves. */
  readonly master: { readonly name: string; readonly queues: readonly ServedQueue[] };
  readonly slaves: readonly SlaveReading[];
}

export function judgeReplicas({ after, expiredBelow, master, slaves }: Omit<ReplicasReading, 'atMs'>): Judgement {
  const violations = slaves.flatMap(({ name, log, laterEnd, queues = [[], []], isUnreadable, epochs }) => {
    const ofQueues = isUnreadable ? queueEntryDifferences : queueDifferences;
    const ofLog = logDifference(log, laterEnd, expiredBelow);
    const ofEpochs = epochs === undefined ? [] : epochDifferences(epochs, expiredBelow);
    return (ofLog === null ? [...ofQueues(master.queues, ...queues, expiredBelow), ...ofEpochs] : [ofLog]).map(
      ({ check, id, text, topics = '', isOfMaster }): Violation => ({
        check,
        id,
        fields: { after, process: isOfMaster ? master.name : name, topics },
        text: `${name} is in sync, but ${text}`,
        rows: [],
        dependsOnTiming: id === 'behind' || undefined,
      }),
    );
  });
  const hasQueues = master.queues.length > 0 && slaves.some(({ queues }) => queues !== undefined);
  const checked = [
    ...checksIfEvidence(slaves.length > 0, 'replica-log'),
    ...checksIfEvidence(
      slaves.some(({ epochs }) => epochs !== undefined),
      'epochs-equal',
    ),
    ...checksIfEvidence(hasQueues, 'replica-queues', 'replica-topics'),
  ];
  return { fates: new Map(), violations, checked };
}
