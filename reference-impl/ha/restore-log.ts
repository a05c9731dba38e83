import { blankMagic } from '../message/record.ts';
import type { MessageStore } from '../store/types.ts';
import { commonPrefixEnd, type LogHistory } from './epoch-list.ts';
import type { PersistentEpochList } from './epochs.ts';
import type { ReplicaLogSource } from './types.ts';

interface LocalLog {
  readonly store: MessageStore;
  readonly epochs: PersistentEpochList;
  readonly isCancelled: () => boolean;
}

/** The number of records that are read before they are stored. */
const batchRecords = 16;

/**
 * Makes the local log equal to the most advanced of the replicas' logs: the log with the newest epoch or, among those,
 * the longest. That log contains every acknowledged message that any of the logs has, because a master has all
 * acknowledged messages of earlier epochs.
 */
export async function restoreLog(log: LocalLog, sources: readonly ReplicaLogSource[]): Promise<void> {
  log.store.truncateIncompleteTail();
  await copyLogs(log, sources);
}

async function copyLogs(log: LocalLog, sources: readonly ReplicaLogSource[]): Promise<void> {
  const source = sources.toSorted(compareLogs).at(-1);
  if (source === undefined) return;
  const others = sources.filter((candidate) => candidate !== source);
  if (others.length > 0) {
    // A source with `syncFromLastFile` may lack the older segments. Copy those first from another log that extends at
    // least to the start of the source's first segment.
    const start = await oldestSegmentOffset(source, log.store.segmentSize);
    const older = others.filter(({ maxOffset }) => maxOffset >= start);
    if (start > log.store.maxPhyOffset) await copyLogs(log, older);
  }
  await copyLog(log, source);
}

async function copyLog(log: LocalLog, source: ReplicaLogSource): Promise<void> {
  const { store, epochs, isCancelled } = log;
  if (isCancelled()) throw new Error('the role of this broker has changed');
  const history = { epochs: epochs.list, maxOffset: store.truncateIncompleteTail() };
  if (compareLogs(source, history) <= 0) return;
  keepCommonPrefix(log, history, source);
  const isEmpty = store.maxPhyOffset === store.minPhyOffset;
  let offset = isEmpty ? await oldestSegmentOffset(source, store.segmentSize) : store.maxPhyOffset;
  for (;;) {
    const records = await readBatch(source, offset, store.segmentSize);
    if (isCancelled()) throw new Error('the role of this broker has changed');
    if (records.length === 0) return;
    for (const record of records) {
      const entry = epochOf(source, offset);
      if (entry !== undefined && entry.epoch > epochs.lastEpoch) epochs.append(entry);
      store.appendRaw(offset, record);
      offset += record.length;
    }
    store.writeNow();
  }
}

function compareLogs(a: LogHistory, b: LogHistory): number {
  // Use the epoch at the end of the log. After a power loss, the last entries of the epoch list can start beyond the
  // end of the log.
  const lastEpoch = (log: LogHistory) => epochOf(log, log.maxOffset)?.epoch ?? -1;
  return lastEpoch(a) - lastEpoch(b) || a.maxOffset - b.maxOffset;
}

function epochOf({ epochs }: LogHistory, offset: number) {
  return epochs.findLast(({ startOffset }) => startOffset <= offset);
}

function keepCommonPrefix({ store, epochs }: LocalLog, history: LogHistory, source: LogHistory): void {
  if (history.maxOffset === store.minPhyOffset) return epochs.truncateTo(0);
  const cut = commonPrefixEnd(history, source);
  if (cut === null || cut < store.minPhyOffset) throw new Error('the logs have no epoch in common');
  if (cut < history.maxOffset) store.truncateTo(cut);
  epochs.truncateTo(store.maxPhyOffset);
}

/** Returns the start offset of the oldest segment that the source has not deleted. */
async function oldestSegmentOffset(source: ReplicaLogSource, segmentSize: number): Promise<number> {
  let start = source.maxOffset - (source.maxOffset % segmentSize);
  while (start > 0 && (await source.recordAt(start - segmentSize)) !== null) start -= segmentSize;
  return start;
}

async function readBatch(source: ReplicaLogSource, from: number, segmentSize: number): Promise<Buffer[]> {
  const records: Buffer[] = [];
  let offset = from;
  while (offset < source.maxOffset && records.length < batchRecords) {
    const record = (await source.recordAt(offset)) ?? (await segmentEndAt(source, offset, segmentSize));
    if (record === null) break;
    records.push(record);
    offset += record.length;
  }
  // Check that the source's log has not changed during the reads. If the source has started to follow a new master, it
  // may have overwritten these offsets.
  if (!(await source.isUnchangedUpTo(offset))) throw new Error('the log of the other replica has changed');
  return records;
}

/** Returns the marker and padding that end a full segment, or null where the log ends within a record. */
async function segmentEndAt(source: ReplicaLogSource, offset: number, segmentSize: number): Promise<Buffer | null> {
  const start = offset - (offset % segmentSize);
  if (source.maxOffset < start + segmentSize) return null;
  if ((await source.recordAt(start)) === null) throw new Error(`the other replica has deleted offset ${offset}`);
  const padding = Buffer.alloc(start + segmentSize - offset);
  padding.writeInt32BE(padding.length, 0);
  padding.writeInt32BE(blankMagic, 4);
  return padding;
}
