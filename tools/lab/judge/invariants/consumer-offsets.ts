import {
  type ConsumerProgress,
  queueName,
  type Violation,
  occurrenceViolations,
  violation,
} from '../history/ledger.ts';

/** A period in which all replicas were running and connected. Unix time in ms. */
export interface FaultFreePeriod {
  readonly fromMs: number;
  readonly untilMs: number;
  /** The factor by which machine load slowed things down in this period. Absent means 1. */
  readonly stretch?: number;
}

/**
 * The longest pause between two copies of the master's metadata. `SlaveSynchronize` runs every 3 s, and copies if its
 * last copy finished more than 10 s ago.
 */
const pauseMs = 13_000;
/** The time to copy all metadata tables on an idle machine. */
const copyingMs = 2_000;

/**
 * How long slaves may take to copy consumer offsets. A new master must have the offsets committed this long before the
 * failover.
 */
export function offsetCopyMs(stretch = 1): number {
  return pauseMs + copyingMs * stretch;
}

/**
 * Checks that a new master's consumer offsets are no lower than those committed `offsetCopyMs` before the end of the
 * old master's last fault-free period.
 * @param rows in the order in which they were recorded
 */
export function checkConsumerOffsets(rows: readonly ConsumerProgress[], calm: readonly FaultFreePeriod[]): Violation[] {
  return rewoundOffsetViolations(requiredOffsets(rows, calm));
}

/**
 * A consumer offset across a change of master. `found` is the offset that the new master had for a queue, and
 * `committed` is the offset that it must have copied by `copiedMs`.
 */
export interface OffsetHandover {
  readonly found: ConsumerProgress;
  readonly committed: number;
  readonly copiedMs: number;
}

export function requiredOffsets(rows: readonly ConsumerProgress[], calm: readonly FaultFreePeriod[]): OffsetHandover[] {
  const queues = Map.groupBy(rows, (row) => `${row.consumerGroup} ${queueName(row)}`);
  return [...queues.values()].flatMap(masterships).flatMap(({ before, found }) => {
    const due = progressDue(before, calm);
    return due === null || due.committed === 0 ? [] : [{ found, ...due }];
  });
}

export function rewoundOffsetViolations(handovers: readonly OffsetHandover[]): Violation[] {
  const behind = handovers.flatMap(({ found: { consumerGroup, brokerName, queueId, address, offset }, committed }) =>
    (offset ?? 0) >= committed
      ? []
      : { consumerGroup, queue: `${brokerName}/${queueId}`, committed, found: offset, address },
  );
  return occurrenceViolations('group-progress', behind, "a new master moved a consumer group's offset backwards");
}

/**
 * Checks that no consumer offset is past the end of its queue. A consumer with such an offset would skip the queue's
 * next messages.
 */
export function checkOffsetsWithinQueues(
  queues: readonly { consumerOffset: number; brokerOffset: number }[],
): Violation[] {
  const beyond = queues.filter(({ consumerOffset, brokerOffset }) => consumerOffset > brokerOffset);
  return beyond.length === 0 ? [] : [violation('no-skip', 'consumer offsets are past the end of their queue', beyond)];
}

/**
 * Whether any new master was required to have an offset. If not, `checkConsumerOffsets` passes without checking
 * anything.
 */
export function hasRequiredOffsets(rows: readonly ConsumerProgress[], calm: readonly FaultFreePeriod[]): boolean {
  return requiredOffsets(rows, calm).length > 0;
}

/**
 * For each change of the broker that serves a queue: the rows of the previous broker, and the offset found on the new
 * one.
 */
function masterships(
  rows: readonly ConsumerProgress[],
): { readonly before: readonly ConsumerProgress[]; readonly found: ConsumerProgress }[] {
  const starts = rows.flatMap(({ what }, i) => (what === 'found' ? [i] : []));
  return starts.slice(1).map((start, i) => ({ before: rows.slice(starts[i], start), found: rows[start]! }));
}

/** The offset that every slave must have copied, given one master's rows. Null if there was no time to copy any. */
function progressDue(
  rows: readonly ConsumerProgress[],
  calm: readonly FaultFreePeriod[],
): Omit<OffsetHandover, 'found'> | null {
  const fromMs = rows[0]!.atMs;
  const lastMs = rows.at(-1)!.atMs;
  const within = calm.map((time) => ({
    fromMs: Math.max(time.fromMs, fromMs),
    untilMs: Math.min(time.untilMs, lastMs),
    copyMs: offsetCopyMs(time.stretch),
  }));
  const last = within.findLast((time) => time.untilMs - time.fromMs >= time.copyMs);
  if (last === undefined) return null;
  const copied = rows.findLastIndex(({ what, atMs }) => what === 'committed' && atMs <= last.untilMs - last.copyMs);
  if (copied === -1) return null;
  // Take the minimum, because a consumer that was rewound commits a lower offset than before.
  return { committed: Math.min(...rows.slice(copied).map(({ offset }) => offset ?? 0)), copiedMs: last.untilMs };
}
