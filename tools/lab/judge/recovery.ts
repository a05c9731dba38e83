// Judges a simulated group that has not recovered from its faults.
import type { Judgement } from './account.ts';
import type { Violation } from './history/ledger.ts';
import type { BaseReading } from './history/reading.ts';

/** In simulated time, how long a group without faults may take to recover, or to deliver a message that is due. */
export const recoveryDeadlineMs = 180_000;

const needs = {
  process: 'a server has not started',
  controller: 'no controller reports the group',
  master: 'the group has no master',
  'sync-state-set': 'a replica stays outside the SyncStateSet',
  route: 'the NameServer does not list the master',
  response: 'a broker does not serve its queues',
  writes: 'the master acknowledges no message',
};

export interface RecoveryReading extends BaseReading {
  readonly type: 'recovery';
  /** A description of the faults injected since the previous check. */
  readonly after: string;
  /** How long the group was given to recover. The default is `recoveryDeadlineMs`. */
  readonly deadlineMs?: number;
  /** What was missing at the deadline. */
  readonly lacks: keyof typeof needs;
  /** The servers that have exited by themselves. */
  readonly crashed: readonly { readonly server: string; readonly status: number }[];
}

export function judgeRecovery({
  after,
  lacks,
  deadlineMs = recoveryDeadlineMs,
  crashed: [first],
}: RecoveryReading): Judgement {
  const found: Pick<Violation, 'id' | 'fields' | 'text'> =
    first === undefined
      ? { id: lacks, fields: { after }, text: `${needs[lacks]} after ${deadlineMs / 1000} s without faults` }
      : {
          id: 'exit',
          fields: { after, process: first.server },
          text: `${first.server} exits with code ${first.status}`,
        };
  return { fates: new Map(), checked: ['recovery'], violations: [{ check: 'recovery', rows: [], ...found }] };
}
