import { type Clock, everyConfiguredPeriod, type Timer } from '../../base/clock.ts';
import { errorText } from '../../base/errors.ts';
import type { Log } from '../../base/log.ts';
import type { Release } from '../../base/release.ts';
import type { MessageStore } from '../types.ts';
import {
  type DiskState,
  diskState,
  forcedDeletionPercent,
  parseDeleteWhen,
  isRetentionDue,
  mayDeleteSegment,
  type RetentionPass,
  type RetentionLimits,
  sharedDiskStates,
} from './rules.ts';

const firstPassMs = 60_000;
/**
 * The first cleanup pass runs after this many `cleanResourceInterval` periods, if that is sooner than `firstPassMs`.
 */
const firstPassIntervals = 6;
/**
 * The interval at which release 4.9 also checks disk usage between cleanup passes. The first check is shortly after
 * startup.
 */
const diskCheckIntervalMs = 10_000;
const firstDiskCheckMs = 1000;
/** Retry delay on a nearly full disk, while waiting for a checkpoint or for space to be freed. */
const nearlyFullMs = 1000;
/** The number of cleanup passes that run regardless of `deleteWhen` after an admin tool requests a cleanup. */
const passesPerCleanupRequest = 20;
/** The number of queues to clean up before yielding to the event loop. */
const queuesAtOnce = 32;

/** The retention settings, named as in `MessageStoreConfig`. Intervals are in ms. */
export interface RetentionConfig extends RetentionLimits {
  readonly cleanResourceInterval: number;
  readonly deleteFileBatchMax: number;
  readonly deleteCommitLogFilesInterval: number;
  readonly deleteConsumeQueueFilesInterval: number;
}

export interface RetentionOptions {
  readonly release: Release;
  readonly log: Log;
  readonly clock: Clock;
  readonly store: Pick<
    MessageStore,
    'oldFiles' | 'diskFull' | 'minPhyOffset' | 'dledger' | 'onProgress' | 'writtenOffset' | 'segmentSize'
  >;
  readonly config: () => RetentionConfig;
  /** Returns the lowest log offset that an in-sync replica still needs, or Infinity. */
  readonly neededFrom: () => number;
}

/**
 * Deletes old commit log segments one at a time, followed by the queue and index files that refer to them. Makes the
 * store reject messages while the disk is full.
 */
export class RetentionService {
  readonly #options: RetentionOptions;
  #timers: Timer[] = [];
  /** The timer for the next step of the current pass. */
  #next: Timer | null = null;
  #isRunning = false;
  #requestedPassesLeft = 0;
  #isLogDiskFull = false;
  #isQueuesDiskFull = false;
  /** The end of the current segment, or Infinity while the service is stopped. */
  #segmentEnd = Infinity;

  constructor(options: RetentionOptions) {
    this.#options = options;
  }

  start(): void {
    const { clock, release, config, log } = this.#options;
    const { deleteWhen } = config();
    if (parseDeleteWhen(deleteWhen).length === 0) {
      log.warn({ deleteWhen }, 'names no hour, such as 04: old messages are deleted only when the disk is filling up');
    }
    this.#timers = [
      everyConfiguredPeriod(
        clock,
        () => config().cleanResourceInterval,
        () => this.#pass(),
        Math.min(firstPassMs, firstPassIntervals * config().cleanResourceInterval),
      ),
    ];
    if (release === 'old')
      this.#timers.push(clock.every(diskCheckIntervalMs, () => void this.#checkDiskUsage(), firstDiskCheckMs));
    this.#segmentEnd = this.#endOfSegment();
    this.#options.store.onProgress(() => this.#onLogProgress());
  }

  stop(): void {
    this.#segmentEnd = Infinity;
    for (const timer of this.#timers) timer.cancel();
    this.#next?.cancel();
  }

  /** Makes the next passes delete expired segments regardless of `deleteWhen`. */
  requestCleanup(): void {
    this.#requestedPassesLeft = passesPerCleanupRequest;
  }

  /**
   * Checks disk usage whenever the log enters a new segment. Fast producers can fill a small disk between cleanup
   * passes, and a failed write stops the store.
   */
  #onLogProgress(): void {
    if (this.#options.store.writtenOffset < this.#segmentEnd) return;
    this.#segmentEnd = this.#endOfSegment();
    if (this.#checkDiskUsage().some(({ isNearlyFull }) => isNearlyFull)) this.#pass();
  }

  #endOfSegment(): number {
    const { writtenOffset, segmentSize } = this.#options.store;
    return writtenOffset - (writtenOffset % segmentSize) + segmentSize;
  }

  #pass(): void {
    if (this.#isRunning) return;
    this.#next?.cancel();
    const { release, clock, config } = this.#options;
    const pass = { nowMs: clock.nowMs(), disks: this.#checkDiskUsage(), neededFrom: 0 };
    const isAsked = this.#requestedPassesLeft > 0;
    if (!isRetentionDue(release, pass, config(), isAsked)) return;
    if (isAsked) this.#requestedPassesLeft--;
    this.#isRunning = true;
    this.#deleteSegments(pass, config().deleteFileBatchMax, false);
  }

  /** Deletes one segment and schedules the next after a pause, because deleting large files is slow. */
  #deleteSegments(pass: RetentionPass, left: number, isShorter: boolean): void {
    const { store, log, clock, neededFrom } = this.#options;
    const config = () => this.#limits();
    const deleted = this.#runLoggingErrors(() => {
      const first = left > 0 ? store.oldFiles.firstSegment() : null;
      if (first === null || !mayDeleteSegment(first, { ...pass, neededFrom: neededFrom() }, config())) return false;
      store.oldFiles.deleteFirstSegment();
      return true;
    });
    if (!deleted)
      return isShorter ? this.#deleteQueueFiles(store.oldFiles.deleteStaleQueueFiles()) : this.#end(nearlyFullMs);
    log.info({ minPhyOffset: store.minPhyOffset }, 'deleted the oldest file of the commit log');
    this.#next = clock.after(config().deleteCommitLogFilesInterval, () => this.#deleteSegments(pass, left - 1, true));
  }

  /** Returns the settings. With DLedger, files are kept one hour longer. */
  #limits(): RetentionConfig {
    const limits = this.#options.config();
    const isDLedger = this.#options.store.dledger !== null;
    return isDLedger ? { ...limits, fileReservedTime: limits.fileReservedTime + 1 } : limits;
  }

  #deleteQueueFiles(queues: Iterator<boolean>): void {
    const { clock, config } = this.#options;
    let lostFile = false;
    const isOver = !this.#runLoggingErrors(() => {
      for (let count = 0; count < queuesAtOnce && !lostFile; count++) {
        const { done, value } = queues.next();
        if (done === true) return false;
        lostFile = value;
      }
      return true;
    });
    if (isOver) return this.#end(0);
    const waitMs = lostFile ? config().deleteConsumeQueueFilesInterval : 0;
    this.#next = clock.after(waitMs, () => this.#deleteQueueFiles(queues));
  }

  /** Ends a pass. If the disk is still nearly full, the next pass starts early so that sends can resume. */
  #end(pauseMs: number): void {
    this.#isRunning = false;
    if (!this.#checkDiskUsage().some(({ isNearlyFull }) => isNearlyFull)) return;
    this.#next = this.#options.clock.after(pauseMs, () => this.#pass());
  }

  /** Runs `work` and logs any error. A later pass retries the deletion. */
  #runLoggingErrors(work: () => boolean): boolean {
    try {
      return work();
    } catch (thrown) {
      this.#options.log.error({ reason: errorText(thrown) }, 'old messages could not be deleted');
      return false;
    }
  }

  /** Measures disk usage and updates the store's `diskFull` flag. */
  #checkDiskUsage(): readonly DiskState[] {
    const { release, store, config, log } = this.#options;
    const limits = config();
    let used: ReturnType<typeof store.oldFiles.usedPercent>;
    try {
      used = store.oldFiles.usedPercent();
      store.oldFiles.skipFullDirectories(forcedDeletionPercent(release, limits));
    } catch (thrown) {
      log.error({ reason: errorText(thrown) }, 'nobody knows how full the disk is');
      return [];
    }
    const logDisk = diskState(release, used.log, this.#isLogDiskFull, limits);
    const queuesDisk = diskState(release, used.queues, this.#isQueuesDiskFull, limits);
    this.#isLogDiskFull = logDisk.isFull;
    this.#isQueuesDiskFull = queuesDisk.isFull;
    const isFull = logDisk.isFull || queuesDisk.isFull;
    if (isFull !== store.diskFull) {
      if (isFull) log.error({ usedPercent: used }, 'the disk is full: no messages are taken');
      else log.info({ usedPercent: used }, 'the disk has room: messages are taken again');
      store.diskFull = isFull;
    }
    const disks = [logDisk, queuesDisk];
    const replicas = release === 'new' ? limits.replicasPerDiskPartition : 1;
    return replicas > 1 ? sharedDiskStates(disks, store.oldFiles.diskShareUsed(replicas), limits) : disks;
  }
}
