// Pure functions on the epoch list, which records which master wrote which part of the log. Each entry extends to the
// start of the next. `epoch-file.ts` persists the list.
//
// Epochs and start offsets ascend strictly, as in `EpochFileCache` of 5.3.3, but one rule differs. Apache RocketMQ
// drops a new entry that starts at the same offset as the last entry. After two elections with no record in between,
// the newer master's records are then filed under the older epoch. A replica that has unreplicated records in the older
// epoch keeps them and diverges (apache/rocketmq #9942). Here the newer epoch replaces the empty older epoch, so such a
// replica truncates those records. The list stays strictly ascending, which is all that Apache's brokers check.
import type { EpochEntry } from './types.ts';

export interface EpochStart {
  readonly epoch: number;
  readonly startOffset: number;
}

/** Returns the list with `entry` appended, or null if the result would not ascend. */
export function appendEpoch(list: readonly EpochStart[], entry: EpochStart): readonly EpochStart[] | null {
  const last = list.at(-1);
  if (last !== undefined && (last.epoch >= entry.epoch || last.startOffset > entry.startOffset)) return null;
  return [...(last?.startOffset === entry.startOffset ? list.slice(0, -1) : list), entry];
}

/** Removes the entries for `epoch` and later, which a new master rewrites. */
export function dropEpochsFrom(list: readonly EpochStart[], epoch: number): readonly EpochStart[] {
  return list.filter((entry) => entry.epoch < epoch);
}

/** Removes the entries that start at or after `offset`, to follow a truncation of the log. */
export function dropStartsFrom(list: readonly EpochStart[], offset: number): readonly EpochStart[] {
  return list.filter((entry) => entry.startOffset < offset);
}

/**
 * Removes the entries that end before `minOffset`, to follow the deletion of old segments. The last entry is always
 * kept.
 */
export function dropEpochsEndingBefore(list: readonly EpochStart[], minOffset: number): readonly EpochStart[] {
  return list.filter((_, i) => (list[i + 1]?.startOffset ?? Infinity) > minOffset - 1);
}

/**
 * Adds each entry's end offset.
 * @param end the end of the last entry: Infinity, or the end of the log
 */
export function withEndOffsets(list: readonly EpochStart[], end: number): readonly EpochEntry[] {
  return list.map(({ epoch, startOffset }, i) => ({ epoch, startOffset, endOffset: list[i + 1]?.startOffset ?? end }));
}

/**
 * Returns the entry that contains `offset`, or null for an empty list. Data before the first entry predates controller
 * mode; it is sent under the first epoch, with `endOffset` set to that epoch's start.
 */
export function epochAt(list: readonly EpochStart[], offset: number): EpochEntry | null {
  const first = list[0];
  if (first === undefined) return null;
  if (offset < first.startOffset) return { ...first, endOffset: first.startOffset };
  const at = list.findLastIndex((entry) => entry.startOffset <= offset);
  const { epoch, startOffset } = list[at]!;
  return { epoch, startOffset, endOffset: list[at + 1]?.startOffset ?? Infinity };
}

/** The number of entries that fit into Apache RocketMQ's handshake. */
const maxHandshakeEpochs = 1_000;

/**
 * Returns the epoch list that a master sends in a handshake. If the list starts at offset 0, all older epochs are
 * prepended as empty entries. Without them, a master that replaced or never saw an empty first epoch would have no
 * entry in common with a slave that knows only that epoch. Switchlab's own slave handles this case in
 * `commonPrefixEnd`, but Apache's slave would never rejoin. With the added entries, Apache's slave truncates what it
 * wrote in that epoch.
 */
export function handshakeEpochs(list: readonly EpochStart[]): readonly EpochStart[] {
  const first = list[0];
  if (first === undefined || first.startOffset > 0) return list;
  const older = Math.max(0, Math.min(first.epoch - 1, maxHandshakeEpochs - list.length));
  return [...Array.from({ length: older }, (_, i) => ({ epoch: first.epoch - older + i, startOffset: 0 })), ...list];
}

/** The epochs and end offset of a log, as exchanged in a handshake. */
export interface LogHistory {
  readonly epochs: readonly EpochStart[];
  readonly maxOffset: number;
}

/**
 * Returns the offset to which a slave must truncate so that its log is a prefix of the master's. This is the end of the
 * newest epoch that both have, on whichever side it ends first (`EpochFileCache.findConsistentPoint`). After a crash
 * the slave's epochs may be ahead of its log, so the result can exceed the log's end. Returns null if no common prefix
 * is known, in which case an operator must intervene. The function also handles two cases in which Apache RocketMQ's
 * slave never rejoins:
 * - Both lists start at the same offset with different epochs: nothing of the slave's first epoch was replicated.
 * - The slave has no epochs: all its records predate controller mode, and the master's older records end at its first
 *   epoch.
 */
export function commonPrefixEnd(slave: LogHistory, master: LogHistory): number | null {
  const masterStart = master.epochs[0]?.startOffset ?? master.maxOffset;
  if (slave.epochs.length === 0) return Math.min(slave.maxOffset, masterStart);
  const masterEntries = withEndOffsets(master.epochs, master.maxOffset);
  for (const slaveEntry of withEndOffsets(slave.epochs, slave.maxOffset).toReversed()) {
    const same = masterEntries.find(
      (entry) => entry.epoch === slaveEntry.epoch && entry.startOffset === slaveEntry.startOffset,
    );
    if (same !== undefined) return Math.min(slaveEntry.endOffset, same.endOffset);
  }
  return slave.epochs[0]!.startOffset === masterStart ? Math.min(masterStart, slave.maxOffset) : null;
}
