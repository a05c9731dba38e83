import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import path from 'node:path';
import { readInt64, dataViewOf } from '../../../reference-impl/base/bytes.ts';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { ConfigFile } from '../../../reference-impl/base/config-file.ts';
import { consumeQueueUnitBytes } from '../../../reference-impl/store/queues/consume-queue.ts';
import { SetupError } from '../../base/errors.ts';

/** A table of offsets, keyed first by a name such as `TopicA@GroupA`, and then by queue id or delay level. */
export type OffsetTable = Readonly<Record<string, Readonly<Record<string, number>>>>;

export interface QueueEnd {
  readonly topic: string;
  readonly queueId: number;
  /** The queue offset of the next message. */
  readonly next: number;
  readonly physicalOffset: number;
  readonly size: number;
}

/**
 * The state of a DLedger member that is not in its log, and must be carried over to the converted store. Each member of
 * a group may have different parts of that state.
 */
export interface CarriedOverState {
  /** Tables of `consumerOffset.json` by their names. */
  readonly progress: Readonly<Record<string, OffsetTable>>;
  /** `delayOffset.json`: queue offset by level. */
  readonly delayProgress: Readonly<Record<string, number>>;
  /** Queues whose messages have all expired. Only their last entry records the next queue offset. */
  readonly spentQueues: readonly QueueEnd[];
}

export const consumerOffsetTableNames = ['offsetTable', 'pullOffsetTable'] as const;

/**
 * Reads the consumer offsets, delay offsets and expired queues of the store at `root`.
 * @param queueEnds the queue ends of the same store
 * @param logBegin the log's first remaining offset
 */
export function readCarriedOverState(root: string, queueEnds: readonly QueueEnd[], logBegin: number): CarriedOverState {
  const offsets = readConfigTable(root, 'consumerOffset.json');
  const delays = readConfigTable(root, 'delayOffset.json');
  return {
    progress: Object.fromEntries(
      consumerOffsetTableNames.map((name) => [name, (offsets?.[name] ?? {}) as OffsetTable]),
    ),
    delayProgress: (delays?.offsetTable ?? {}) as Record<string, number>,
    spentQueues: queueEnds.filter(({ physicalOffset }) => physicalOffset < logBegin),
  };
}

/** Loads a file in `config`, or its `.bak`; null if neither exists. Throws `SetupError` if neither is readable. */
export function readConfigTable(root: string, name: string): Record<string, unknown> | null {
  try {
    return new ConfigFile(path.join(root, 'config', name), silentLog).load();
  } catch (thrown) {
    throw new SetupError(`${errorText(thrown)} Copy config/${name} from another member.`);
  }
}

/**
 * Merges the states of several members by taking the maximum of each offset. A member that was never the leader may be
 * behind, but no member is ever too far ahead.
 */
export function mergeCarriedOverStates(all: readonly CarriedOverState[]): CarriedOverState {
  const spent = new Map<string, QueueEnd>();
  for (const queue of all.flatMap(({ spentQueues }) => spentQueues)) {
    const key = `${queue.topic}/${queue.queueId}`;
    if (queue.next > (spent.get(key)?.next ?? 0)) spent.set(key, queue);
  }
  return {
    progress: Object.fromEntries(
      consumerOffsetTableNames.map((table) => [table, mergeOffsets(all.map(({ progress }) => progress[table] ?? {}))]),
    ),
    delayProgress: largest(all.map(({ delayProgress }) => delayProgress)),
    spentQueues: [...spent].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, queue]) => queue),
  };
}

function mergeOffsets(tables: readonly OffsetTable[]): OffsetTable {
  const names = new Set(tables.flatMap((table) => Object.keys(table)));
  return Object.fromEntries(
    [...names].toSorted().map((name) => [name, largest(tables.map((table) => table[name] ?? {}))]),
  );
}

function largest(tables: readonly Readonly<Record<string, number>>[]): Record<string, number> {
  const merged: Record<string, number> = {};
  for (const [key, offset] of tables.flatMap((table) => Object.entries(table))) {
    merged[key] = Math.max(merged[key] ?? 0, offset);
  }
  return merged;
}

export function readQueueEnds(root: string): QueueEnd[] {
  const folder = path.join(root, 'consumequeue');
  const folders = (name: string) => systemDisk.list(name).filter((entry) => entry.isDirectory);
  return folders(folder).flatMap(({ name: topic }) =>
    folders(path.join(folder, topic)).flatMap(({ name: queueId }) => {
      const last = lastUnit(path.join(folder, topic, queueId));
      return last === null ? [] : [{ topic, queueId: Number(queueId), ...last }];
    }),
  );
}

/** The size of a store's consume queue files; null if it has none. */
export function queueFileBytes(root: string): number | null {
  const folder = path.join(root, 'consumequeue');
  const files = systemDisk.list(folder).flatMap((topic) =>
    systemDisk.list(path.join(folder, topic.name)).flatMap((queue) => {
      const directory = path.join(folder, topic.name, queue.name);
      return systemDisk.list(directory).map(({ name }) => path.join(directory, name));
    }),
  );
  return files[0] === undefined ? null : statSync(files[0]).size;
}

function lastUnit(folder: string): Omit<QueueEnd, 'topic' | 'queueId'> | null {
  const names = readdirSync(folder).filter((name) => /^\d{20}$/.test(name));
  for (const name of names.toSorted().reverse()) {
    const file = path.join(folder, name);
    const fd = openSync(file, 'r');
    try {
      const bytes = Buffer.alloc(consumeQueueUnitBytes);
      const sizeAt = (unit: number) => (
        readSync(fd, bytes, 0, consumeQueueUnitBytes, unit * consumeQueueUnitBytes), bytes.readInt32BE(8)
      );
      let low = 0;
      let high = Math.floor(statSync(file).size / consumeQueueUnitBytes);
      while (low < high) {
        const middle = Math.floor((low + high) / 2);
        if (sizeAt(middle) > 0) low = middle + 1;
        else high = middle;
      }
      if (low === 0) continue;
      const size = sizeAt(low - 1);
      return {
        next: Number(name) / consumeQueueUnitBytes + low,
        physicalOffset: readInt64(dataViewOf(bytes), 0),
        size,
      };
    } finally {
      closeSync(fd);
    }
  }
  return null;
}
