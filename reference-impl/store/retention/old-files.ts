import type { Disk } from '../../base/disk.ts';
import type { AnyConsumeQueue } from '../queues/queue-table.ts';
import type { Checkpointer } from '../recovery/checkpointer.ts';
import type { DLedgerLog } from '../dledger/dledger-log.ts';
import type { StoreParts } from '../recovery/recovery.ts';
import type { RetentionOperations } from './types.ts';

type Parts = Pick<StoreParts, 'log' | 'queues' | 'index'> & { readonly dledger: DLedgerLog | null };

export function createRetentionTarget(
  { log, queues, index, dledger }: Parts,
  disk: Disk,
  rootDir: string,
  checkpointer: Pick<Checkpointer, 'durableOffset' | 'start'>,
): RetentionOperations {
  /** Whether all of a queue's messages have been deleted from the log and none awaits dispatch. */
  const isEmpty = ({ maxPhysicOffset, nextOffset, maxOffset }: AnyConsumeQueue) =>
    maxPhysicOffset > 0 && maxPhysicOffset <= log.minOffset && nextOffset === maxOffset;
  return {
    usedPercent() {
      const folders = log.directories.map((directory) => disk.usedPercent(directory));
      return { log: Math.min(...folders), queues: disk.usedPercent(rootDir) };
    },
    skipFullDirectories(usedPercent) {
      if (log.directories.length === 1) return;
      log.fullDirectories = log.directories.filter((directory) => disk.usedPercent(directory) > usedPercent);
    },
    diskShareUsed(replicas) {
      const partBytes = disk.totalBytes(log.directories[0]!) / replicas;
      return (log.fileBytes + queues.fileBytes + index.fileBytes) / partBytes;
    },
    firstSegment() {
      const [first, second] = log.segments;
      // Keep the segment with the last record, because the log continues from it.
      if (first === undefined || second === undefined || log.writtenOffset <= second.startOffset) return null;
      // Keep the segment until a checkpoint covers it. If a crash lost the consume queue units of deleted messages,
      // later messages would get different queue offsets.
      if (first.endOffset > checkpointer.durableOffset) {
        checkpointer.start();
        return null;
      }
      return { endOffset: first.endOffset, modifiedMs: disk.modifiedMs(first.path) };
    },
    deleteFirstSegment() {
      log.deleteFirstSegment();
      dledger?.shortened();
    },
    *deleteStaleQueueFiles() {
      index.forgetBefore(log.minOffset);
      for (const queue of queues.all()) yield queue.forgetBefore(log.minOffset, checkpointer.durableOffset);
    },
    queueEndsBefore: (logStart) =>
      [...queues.all()]
        .filter(({ maxOffset, maxPhysicOffset }) => maxOffset > 0 && maxPhysicOffset <= logStart)
        .map(({ topic, queueId, isBatch, maxOffset }) => ({ topic, queueId, isBatch, maxOffset })),
    adoptQueueEnds(ends) {
      const moved = ends.flatMap(({ topic, queueId, isBatch, maxOffset }) => {
        const entry = queues.topic(topic);
        if (!entry.isStorable || queueId < 0 || maxOffset <= 0) return [];
        const queue = queues.queue(entry, queueId, isBatch);
        return queue.skipTo(maxOffset) ? [queue] : [];
      });
      for (const queue of moved) queue.files.write();
      if (moved.length > 0) checkpointer.start();
    },
    deleteEmptyQueues(mayGo) {
      const empty = [...queues.all()].filter((queue) => isEmpty(queue) && mayGo(queue.topic, queue.queueId));
      for (const queue of empty) queues.deleteQueue(queue);
      return empty.length;
    },
  };
}
