import { statSync } from 'node:fs';
import path from 'node:path';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import { folderLockHolder } from '../../../reference-impl/base/folder-lock.ts';
import { SetupError } from '../../base/errors.ts';
import { systemErrorText } from '../../base/system-errors.ts';

const onEveryReplica =
  'A deletion must reach every replica: see docs/reference/known-issues.md#deleted-topic-stays-on-slaves';

/** Throws `SetupError` if a store is in use, or holds data that a conversion would lose. */
export async function assertStoreConvertible(root: string): Promise<void> {
  const holder = await folderLockHolder(root);
  if (holder !== null) throw new SetupError(`${root} is in use by ${holder}: stop this broker first.`);
  const [batch] = subfolders(path.join(root, 'batchconsumequeue'));
  if (batch !== undefined) {
    throw new SetupError(
      `${root}: the topic ${batch} has queues of type BatchCQ, which cannot be converted. Consume its messages, and then delete the topic. ${onEveryReplica}`,
    );
  }
  const [compacted] = subfolders(path.join(root, 'compaction', 'compactionLog'));
  if (compacted !== undefined) {
    throw new SetupError(
      `${root}: the topic ${compacted} is compacted (cleanup.policy=COMPACTION). Its compaction log has separate offsets, which cannot be converted. Delete the topic, or copy its messages to another topic. ${onEveryReplica}`,
    );
  }
  const light = subfolders(path.join(root, 'consumequeue')).find((topic) => topic.startsWith('%LMQ%'));
  if (light !== undefined) {
    throw new SetupError(`${root}: ${light} is a light queue (enableLmq), which cannot be converted yet.`);
  }
  const rocksDb = ['rocksdbstore', 'config'].map((name) => rocksDbData(path.join(root, name))).find(Boolean);
  if (rocksDb === undefined) return;
  throw new SetupError(
    `${path.dirname(rocksDb)} is a RocksDB with data (storeType, configManagerVersion or a …RocksDBEnable of the old broker). It refers to messages by their old offsets, and cannot be converted. Start the old broker once more with these settings at their defaults.`,
  );
}

function subfolders(folder: string): string[] {
  return systemDisk
    .list(folder)
    .filter(({ isDirectory }) => isDirectory)
    .map(({ name }) => name);
}

/** Finds a non-empty RocksDB data file below `folder`. Release 5.5 creates empty ones in every store. */
function rocksDbData(folder: string): string | undefined {
  for (const { name, isDirectory } of systemDisk.list(folder)) {
    const file = path.join(folder, name);
    if (isDirectory) {
      const below = rocksDbData(file);
      if (below !== undefined) return below;
    } else if (/^\d+\.(sst|log)$/.test(name) && statSync(file).size > 0) return file;
  }
  return undefined;
}

/**
 * Converts a file system or parsing error to a `SetupError` for the user. `target` is the folder for the new stores.
 */
export function asUserError(thrown: unknown, target: string): unknown {
  if (thrown instanceof SwitchlabError) return new SetupError(thrown.describe());
  const { code, path: file = 'the disk' } = thrown as NodeJS.ErrnoException;
  if (code === 'ENOSPC')
    return new SetupError(`${systemErrorText(thrown, target)} Then run the same command to resume.`);
  if (code === 'EACCES' || code === 'EPERM' || code === 'EROFS') {
    return new SetupError(`${file} cannot be read or written by this user. Run the command as the broker's user.`);
  }
  return thrown;
}
