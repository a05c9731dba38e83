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
import { checksIf } from './checks.ts';
import { epochDifferences, type EpochLists } from './invariants/epochs.ts';

export interface SlaveReading {
  readonly name: string;
  readonly log: LogComparison;
  /** The end of the master's log after the slave's was read. */
  readonly laterEnd: number;
  /**
   * Its queues, and then the master's again. They are not read if the logs differ, since their differences would be a
   * consequence.
   */
  readonly queues?: readonly [own: readonly ServedQueue[], master: readonly ServedQueue[]];
  /** It serves no consumers, so only the entries of its queues are known. */
  readonly isUnreadable?: boolean;
  /** Its epoch list and the master's, in controller mode. */
  readonly epochs?: EpochLists;
}

export interface ReplicasReading extends BaseReading {
  readonly type: 'replicas';
  /** The faults since the last reading. */
  readonly after: string;
  readonly expiredBelow: number;
  /** Read before the slaves. */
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
    ...checksIf(slaves.length > 0, 'replica-log'),
    ...checksIf(
      slaves.some(({ epochs }) => epochs !== undefined),
      'epochs-equal',
    ),
    ...checksIf(hasQueues, 'replica-queues', 'replica-topics'),
  ];
  return { fates: new Map(), violations, checked };
}
