import { groupBy, type Progress, queueName, type Violation, occurrencesOf } from './ledger.ts';

/** A time without faults: all replicas ran and reached each other, ms since the epoch. */
export interface CalmTime {
  readonly fromMs: number;
  readonly untilMs: number;
  /** How much longer than on a quiet machine things took meanwhile; absent: no longer. */
  readonly stretch?: number;
}

/** `SlaveSynchronize` looks every 3 s, and copies when its last copy ended more than 10 s ago. */
const pauseMs = 13_000;
/** One copy of all tables, on a quiet machine. */
const copyingMs = 2_000;

/** Slaves copy the progress of consumer groups from their master. What was committed so long before a failover, a new master must know. */
export function progressCopyMs(stretch = 1): number {
  return pauseMs + copyingMs * stretch;
}

/**
 * A new master lets consumer groups resume where they were, as far as its copy can reach: not further back than what they had
 * committed `progressCopyMs` before the end of the last calm time of the old master.
 * @param rows in the order in which they were noted
 */
export function progressKept(rows: readonly Progress[], calm: readonly CalmTime[]): Violation[] {
  const queues = groupBy(rows, (row) => `${row.consumerGroup} ${queueName(row)}`);
  const behind = [...queues.values()].flatMap((queue) => furtherBack(queue, calm));
  return occurrencesOf('group-progress', behind, "a new master moved a consumer group's offset backwards");
}

/** Of one group in one queue: what each new master had, where that is less than it must have. */
function furtherBack(rows: readonly Progress[], calm: readonly CalmTime[]): object[] {
  return masterships(rows).flatMap(({ before, found }) => {
    const due = progressDue(before, calm);
    if (due === null || (found.offset ?? 0) >= due) return [];
    const { consumerGroup, brokerName, queueId, address, offset } = found;
    return { consumerGroup, queue: `${brokerName}/${queueId}`, committed: due, found: offset, address };
  });
}

/** Whether any new master was asked for something that it must know: otherwise nothing was shown. */
export function provesProgress(rows: readonly Progress[], calm: readonly CalmTime[]): boolean {
  const queues = groupBy(rows, (row) => `${row.consumerGroup} ${queueName(row)}`);
  return [...queues.values()].some((queue) => masterships(queue).some(({ before }) => progressDue(before, calm)));
}

/** Each change of the broker that serves a queue: the rows of the one before it, and what the new one had. */
function masterships(rows: readonly Progress[]): { readonly before: readonly Progress[]; readonly found: Progress }[] {
  const starts = rows.flatMap(({ what }, i) => (what === 'found' ? [i] : []));
  return starts.slice(1).map((start, i) => ({ before: rows.slice(starts[i], start), found: rows[start]! }));
}

/** What every slave must have copied of these rows of one master; null when it had no time to. */
function progressDue(rows: readonly Progress[], calm: readonly CalmTime[]): number | null {
  const [fromMs, lastMs] = [rows[0]!.atMs, rows.at(-1)!.atMs];
  const within = calm.map((time) => ({
    fromMs: Math.max(time.fromMs, fromMs),
    untilMs: Math.min(time.untilMs, lastMs),
    copyMs: progressCopyMs(time.stretch),
  }));
  const last = within.findLast((time) => time.untilMs - time.fromMs >= time.copyMs);
  if (last === undefined) return null;
  const copied = rows.findLastIndex(({ what, atMs }) => what === 'committed' && atMs <= last.untilMs - last.copyMs);
  if (copied === -1) return null;
  // A consumer that was sent back commits less than before.
  return Math.min(...rows.slice(copied).map(({ offset }) => offset ?? 0));
}
