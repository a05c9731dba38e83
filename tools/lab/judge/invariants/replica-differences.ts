// Compares what a replica stores with what its master had a moment earlier.
import type { TimedDelivery } from './timers.ts';

/**
 * A message that a broker serves from a queue. The time of the read is omitted, so that a history stores the entry only
 * once, however often it is read.
 */
export type QueueEntry = Omit<TimedDelivery, 'readMs'>;

/** One queue, as a broker serves it to consumers. */
export interface ServedQueue {
  /** The queue's name, in the form `topic/queueId`. */
  readonly name: string;
  readonly minOffset: number;
  readonly maxOffset: number;
  readonly messages: readonly QueueEntry[];
  /**
   * The commit log offsets in the queue's entries. They are used instead of `messages` for a slave that serves no
   * messages.
   */
  readonly physicalOffsets?: readonly number[];
}

export interface ReplicaDifference {
  readonly check: 'replica-log' | 'replica-queues' | 'replica-topics' | 'epochs-equal';
  /**
   * The kind of difference.
   *
   * - `behind`: the replica lacks the end, which it may still copy.
   * - `gap`: the replica lacks something before its end.
   * - `extra`: the replica or the master has something that the other cannot get.
   * - `restarted`: the replica or the master reuses the offsets of expired messages.
   */
  readonly id: 'behind' | 'gap' | 'differs' | 'extra' | 'restarted';
  /** A description that completes the sentence "the replica is in sync, but". */
  readonly text: string;
  /** The topics of all queues that differ. */
  readonly topics?: string;
  /** Set if the master, not the replica, is the damaged broker. The cause must then appear in the master's log. */
  readonly isOfMaster?: true;
}

export interface StoredLog {
  readonly maxOffset: number;
  readonly segments: readonly { readonly startOffset: number; readonly bytes: Buffer }[];
}

/** The result of comparing two commit logs byte by byte. */
export interface LogComparison {
  readonly masterEnd: number;
  readonly replicaEnd: number;
  /**
   * The master's commit log files that the replica lacks, or whose copy differs. `differsAt` is the offset of the first
   * byte that differs.
   */
  readonly unequal: readonly { readonly startOffset: number; readonly differsAt?: number }[];
}

export function compareLogBytes(master: StoredLog, replica: StoredLog): LogComparison {
  const end = Math.min(master.maxOffset, replica.maxOffset);
  const unequal = master.segments
    .filter(({ startOffset }) => startOffset < end)
    .flatMap(({ startOffset, bytes }) => {
      const replicaBytes = replica.segments.find((segment) => segment.startOffset === startOffset)?.bytes;
      if (replicaBytes === undefined) return [{ startOffset }];
      const wanted = bytes.subarray(0, end - startOffset);
      if (wanted.equals(replicaBytes.subarray(0, wanted.length))) return [];
      return [{ startOffset, differsAt: startOffset + wanted.findIndex((byte, at) => byte !== replicaBytes[at]) }];
    });
  return { masterEnd: master.maxOffset, replicaEnd: replica.maxOffset, unequal };
}

/**
 * Describes how a replica's commit log differs from its master's, or returns null if it does not.
 * @param laterEnd the end of the master's log after the replica was read
 * @param expiredBelow either broker may have deleted the files below this offset
 */
export function logDifference(
  { masterEnd, replicaEnd, unequal }: LogComparison,
  laterEnd: number,
  expiredBelow: number,
): ReplicaDifference | null {
  const check = 'replica-log';
  const file = unequal.find(({ startOffset }) => startOffset >= expiredBelow);
  if (file?.differsAt !== undefined)
    return { check, id: 'differs', text: `its log differs from the master's at offset ${file.differsAt}` };
  if (file !== undefined) return { check, id: 'gap', text: `lacks the log file at offset ${file.startOffset}` };
  if (replicaEnd > laterEnd)
    return { check, id: 'extra', text: `its log ends at ${replicaEnd}, beyond the master's at ${laterEnd}` };
  return replicaEnd >= masterEnd
    ? null
    : { check, id: 'behind', text: `its log ends at ${replicaEnd}, and the master's at ${masterEnd}` };
}

/**
 * Compares a replica's queues with its master's, and returns the first difference of each kind.
 * @param before the master's queues, read before the replica's
 * @param after the master's queues, read again after the replica's
 */
export function queueDifferences(
  before: readonly ServedQueue[],
  replica: readonly ServedQueue[],
  after: readonly ServedQueue[],
  expiredBelow: number,
): ReplicaDifference[] {
  const differencesOf = (wanted: ServedQueue): ReplicaDifference[] => {
    const { name, messages, maxOffset } = wanted;
    const copy = replica.find((queue) => queue.name === name);
    if (copy === undefined) return absentQueue(wanted);
    const masterEnd = after.find((queue) => queue.name === name)?.maxOffset ?? maxOffset;
    const places = new Map(copy.messages.map(({ queueOffset, physicalOffset }) => [queueOffset, physicalOffset]));
    const kept = messages.filter(({ physicalOffset }) => physicalOffset >= expiredBelow);
    const at = kept.find(({ queueOffset, physicalOffset }) => places.get(queueOffset) !== physicalOffset)?.queueOffset;
    const ends = `its queue ${name} ends at ${copy.maxOffset}, and the master's at ${masterEnd}`;
    // A replica that rebuilds a queue cannot know where it ended if all its messages have expired.
    const hasExpired =
      servedEnd(copy) >= copy.maxOffset && copy.messages.every(({ physicalOffset }) => physicalOffset < expiredBelow);
    // Detect a queue that was started again at offset 0. A broker appends an entry with queue offset 0 at any position,
    // skipping the check that makes it drop other misplaced entries.
    const isZeroMisplaced = kept[0]?.queueOffset === 0 && (wanted.minOffset > 0 || messages[0] !== kept[0]);
    if (expiredBelow > 0 && isZeroMisplaced && copy.maxOffset < maxOffset)
      return [{ check: 'replica-queues', id: 'restarted', text: `has started ${name} again at offset 0` }];
    const hasMasterExtra = Math.max(servedEnd(wanted), copy.maxOffset) < maxOffset;
    if (at === undefined && hasMasterExtra)
      return [{ check: 'replica-queues', id: 'extra', text: ends, isOfMaster: true }];
    // Entries at too low a position still point to the right messages, so only the end of the queue reveals them.
    if (at === undefined && kept.length > 0 && copy.maxOffset < Math.max(servedEnd(wanted), servedEnd(copy)))
      return [{ check: 'replica-queues', id: 'differs', text: `its queue ${name} has entries at too low an offset` }];
    if (at === undefined)
      return copy.maxOffset > masterEnd && !hasExpired ? [{ check: 'replica-queues', id: 'extra', text: ends }] : [];
    if (at >= copy.maxOffset) return [{ check: 'replica-queues', id: 'behind', text: ends }];
    if (kept[0]!.queueOffset === 0 && hasExpired && expiredBelow > 0)
      return [{ check: 'replica-queues', id: 'restarted', text: `ignores that ${name} has started again at offset 0` }];
    return places.has(at)
      ? [{ check: 'replica-queues', id: 'differs', text: `serves another message at offset ${at} of ${name}` }]
      : [{ check: 'replica-queues', id: 'gap', text: `does not serve offset ${at} of ${name}` }];
  };
  const found = before.flatMap((queue) =>
    differencesOf(queue).map((difference) => ({ difference, topic: queue.name.split('/')[0] })),
  );
  const kinds = Map.groupBy(found, ({ difference: { check, id, isOfMaster } }) => `${check} ${id} ${isOfMaster}`);
  return Array.from(kinds.values(), (same) => ({
    ...same[0]!.difference,
    topics: [...new Set(same.map(({ topic }) => topic))].join(),
  }));
}

/** Like `queueDifferences`, for a replica that serves no messages. Returns the first difference. */
export function queueEntryDifferences(
  before: readonly ServedQueue[],
  replica: readonly ServedQueue[],
  after: readonly ServedQueue[],
  expiredBelow: number,
): ReplicaDifference[] {
  const found = before.flatMap((wanted): ReplicaDifference | ReplicaDifference[] => {
    const { name, maxOffset } = wanted;
    const topics = name.split('/')[0];
    const copy = replica.find((queue) => queue.name === name);
    if (copy === undefined) return absentQueue(wanted);
    const masterEnd = after.find((queue) => queue.name === name)?.maxOffset ?? maxOffset;
    const ends = `its queue ${name} ends at ${copy.maxOffset}, and the master's at ${masterEnd}`;
    if (copy.maxOffset < maxOffset) return { check: 'replica-queues', id: 'behind', text: ends, topics };
    if (copy.maxOffset > masterEnd) return { check: 'replica-queues', id: 'extra', text: ends, topics };
    const offset = firstWithoutEntry(wanted, copy, expiredBelow);
    if (offset === undefined) return [];
    const text = `has no entry for the message at offset ${offset} of ${name}`;
    return { check: 'replica-queues', id: 'differs', text, topics };
  });
  return found.slice(0, 1);
}

/** An absent queue equals an empty one. Whether the replicas list the same queues is a matter of their topic tables. */
function absentQueue({ name, maxOffset }: ServedQueue): ReplicaDifference[] {
  if (maxOffset === 0) return [];
  return [{ check: 'replica-topics', id: 'behind', text: `has no queue ${name}`, topics: name.split('/')[0] }];
}

/**
 * Returns the queue offset of the master's first message for which the replica's queue has no entry. Entries are
 * matched by commit log offset, not by position, because one entry of a batch queue covers several messages.
 */
function firstWithoutEntry(wanted: ServedQueue, copy: ServedQueue, expiredBelow: number): number | undefined {
  if (copy.physicalOffsets === undefined) return undefined;
  const entries = new Set(copy.physicalOffsets);
  const kept = wanted.messages.filter(({ physicalOffset }) => physicalOffset >= expiredBelow);
  return kept.find(({ physicalOffset }) => !entries.has(physicalOffset))?.queueOffset;
}

function servedEnd({ messages, minOffset }: ServedQueue): number {
  return (messages.at(-1)?.queueOffset ?? minOffset - 1) + 1;
}
