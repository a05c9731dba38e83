import { join } from 'node:path';
import { systemClock } from '../base/clock.ts';
import { type Disk, systemDisk } from '../base/disk.ts';
import { makeFolderDurably } from '../base/durable-file.ts';
import { SwitchlabError } from '../base/errors.ts';
import { OpenFileCache } from '../base/open-files.ts';
import { SegmentedLog } from '../base/segments.ts';
import { createAbortFile, wasAborted } from './recovery/abort-file.ts';
import { StoreCheckpoint } from './recovery/checkpoint.ts';
import { CommitLog } from './commit-log/commit-log.ts';
import { parseDelayLevels } from './queues/delay-levels.ts';
import { Dispatcher } from './queues/dispatcher.ts';
import { openDLedgerFolder } from '../dledger/folder-disk.ts';
import { DLedgerFraming } from './dledger/dledger-framing.ts';
import { DLedgerLog } from './dledger/dledger-log.ts';
import { type RecordFraming, plainFraming } from './commit-log/framing.ts';
import { KeyIndex } from './key-index/key-index.ts';
import { type LogFolders, parseLogFolders } from './commit-log/log-folders.ts';
import { LocalMessageStore } from './message-store.ts';
import { QueueTable } from './queues/queue-table.ts';
import { recoverStore, type StoreParts } from './recovery/recovery.ts';
import type { MessageStore, StoreOptions } from './types.ts';

/**
 * Opens or creates the store and recovers it (`DefaultMessageStore.load`). Throws STORE_LOCKED if another process has
 * it open. Throws STORE_IS_DLEDGER, STORE_IS_PLAIN, STORE_READ_ONLY, STORE_CORRUPT or NOT_BUILT without changing
 * anything.
 */
export async function openStore(options: StoreOptions): Promise<MessageStore> {
  const { storePathRootDir: rootDir, disk = systemDisk, dledger } = options;
  const { readOnlyCommitLogStorePaths: readOnly = '' } = options;
  const plain = parseLogFolders(options.storePathCommitLog, readOnly);
  const folders = dledger === null ? plain : parseLogFolders(dledger.dataPath, readOnly);
  makeFolderDurably(disk, rootDir);
  if (options.release === 'old') refuseBatchQueues(disk, rootDir);
  if (dledger === null) refuseDLedgerStore(disk, rootDir, plain.all, options.mappedFileSizeCommitLog);
  else refusePlainStore(disk, rootDir, plain.all, options.mappedFileSizeCommitLog);
  const lock = await disk.lock(rootDir);
  try {
    for (const directory of folders.writable) makeFolderDurably(disk, directory);
    const aborted = wasAborted(disk, rootDir);
    const framing = dledger === null ? plainFraming : new DLedgerFraming();
    const parts = load(options, disk, folders, framing);
    // Recovery modifies files, so create the abort file first: an interrupted recovery must be repeated.
    createAbortFile(disk, rootDir, options.release);
    const dledgerLog =
      framing instanceof DLedgerFraming
        ? new DLedgerLog(openDLedgerFolder(dledger!.folder, disk), parts.log, framing)
        : null;
    const confirmed = dledgerLog?.committedPosition() ?? parts.checkpoint.confirmPhyOffset;
    const limit = options.confirmOffsetLimitsDispatch ? confirmed : Infinity;
    const { checkCRCOnRecover } = options;
    const flushedOffset = recoverStore(parts, {
      aborted,
      checkCRCOnRecover,
      confirmOffset: limit,
      dledger: dledgerLog,
    });
    // For a DLedger log, count every dispatched message as confirmed, even if the checkpoint is older.
    const known = dledgerLog === null ? limit : Math.max(limit, parts.dispatcher.offset);
    const confirmOffset = Math.max(Math.min(known, parts.log.maxOffset), parts.log.minOffset);
    const clock = options.clock ?? systemClock;
    const progress = { flushedOffset, confirmOffset };
    return new LocalMessageStore(parts, options, disk, clock, lock, progress, dledgerLog);
  } catch (thrown) {
    await lock.release();
    throw thrown;
  }
}

function load(options: StoreOptions, disk: Disk, folders: LogFolders, framing: RecordFraming): StoreParts {
  const rootDir = options.storePathRootDir;
  const log = new CommitLog(disk, folders, options.mappedFileSizeCommitLog, framing);
  const queues = new QueueTable(disk, options);
  queues.load();
  const checkpoint = new StoreCheckpoint(disk, join(rootDir, 'checkpoint'));
  const index = new KeyIndex(disk, options);
  index.load();
  const delayLevels = parseDelayLevels(options.messageDelayLevel);
  const dispatcher = new Dispatcher(log, queues, index, {
    log: options.log,
    get messageIndexEnable() {
      return options.messageIndexEnable;
    },
    delayLevels,
    lightQueues: options.lightQueues === true,
  });
  return { log, queues, index, dispatcher, checkpoint };
}

/**
 * Throws NOT_BUILT if the store has batch consume queues, which release 4.9 does not support. Their topics would look
 * empty and get ordinary queues, which would later prevent 5.x from starting on this store.
 */
function refuseBatchQueues(disk: Disk, rootDir: string): void {
  const directory = join(rootDir, 'batchconsumequeue');
  const [topic] = disk.list(directory);
  if (topic === undefined) return;
  throw new SwitchlabError('NOT_BUILT', `${join(directory, topic.name)}: release old reads no queues of type BatchCQ.`);
}

/**
 * Throws STORE_IS_DLEDGER if the store has only a DLedger commit log. Opened as a plain store, it would look empty and
 * lose its queues.
 */
function refuseDLedgerStore(disk: Disk, rootDir: string, directories: readonly string[], segmentSize: number): void {
  const dledger = disk.list(rootDir).find((entry) => entry.isDirectory && entry.name.startsWith('dledger-'));
  if (dledger === undefined || hasSegments(disk, directories, segmentSize)) return;
  throw new SwitchlabError('STORE_IS_DLEDGER', `${join(rootDir, dledger.name)} is a DLedger commit log.`);
}

/**
 * Throws STORE_IS_PLAIN if a store that is opened for DLedger has a plain commit log. Apache RocketMQ can continue a
 * plain log with DLedger entries, but that is not implemented here.
 */
function refusePlainStore(disk: Disk, rootDir: string, directories: readonly string[], segmentSize: number): void {
  if (!hasSegments(disk, directories, segmentSize)) return;
  throw new SwitchlabError('STORE_IS_PLAIN', `${rootDir} holds a commit log without DLedger.`);
}

function hasSegments(disk: Disk, folders: readonly string[], segmentSize: number): boolean {
  return new SegmentedLog({ files: new OpenFileCache(disk), folders, segmentSize }).all.length > 0;
}
