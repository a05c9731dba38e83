import { dirname, join } from 'node:path';
import { assert } from '../../base/assert.ts';
import { javaHashCode } from '../../base/bytes.ts';
import type { Disk } from '../../base/disk.ts';
import { OpenFileCache } from '../../base/open-files.ts';
import { BatchConsumeQueue } from '../batch-queues/batch-consume-queue.ts';
import { changesTopic } from '../changes/change-records.ts';
import { ConsumeQueue } from './consume-queue.ts';
import { scheduleTopic } from './delay-levels.ts';
import type { QueueType, StoreOptions } from '../types.ts';

export type AnyConsumeQueue = ConsumeQueue | BatchConsumeQueue;

/** The queues of one topic, with values that are precomputed per topic. */
export interface TopicQueues {
  readonly topic: string;
  /** The topic name in UTF-8. */
  readonly bytes: Buffer;
  /** Java hash of `topic#`, the starting value for hashing an index key. */
  readonly keyHashStart: number;
  readonly isSchedule: boolean;
  readonly isChanges: boolean;
  /**
   * False if the topic's name is not a valid directory name, or would escape its parent directory. Such a topic cannot
   * have queues.
   */
  readonly isStorable: boolean;
  readonly queues: Map<number, AnyConsumeQueue>;
  /** The type of the topic's queues, fixed when the first one is created. */
  queueType: QueueType;
  /**
   * The commit log offset at which this topic was last deleted, or 0. Earlier records belong to the deleted topic of
   * the same name, and are not added to the queues.
   */
  bornAt: number;
}

const topicCacheSlots = 64;
const folderNameBytesMax = 255;

export type QueueOptions = Pick<StoreOptions, 'storePathRootDir' | 'mappedFileSizeConsumeQueue' | 'queueTypeOf'> &
  Partial<Pick<StoreOptions, 'mapperFileSizeBatchConsumeQueue'>>;

const batchFileSize = 13_800_000;

/**
 * All consume queues of a store, in <root>/consumequeue/<topic>/<queueId>/, or under batchconsumequeue for type
 * BatchCQ.
 */
export class QueueTable {
  readonly #options: QueueOptions;
  readonly #files: OpenFileCache;
  readonly #topics = new Map<string, TopicQueues>();
  /** Queues with units that are not written to disk yet. */
  readonly #unwritten = new Set<AnyConsumeQueue>();
  /** Cache for `topicOfBytes`, hashed by the length and last byte of the name. */
  readonly #topicCache: (TopicQueues | null)[] = Array.from({ length: topicCacheSlots }, () => null);
  /**
   * For each deleted topic, the end of the commit log at the time of the deletion. Earlier records do not belong to a
   * recreated topic of that name.
   */
  readonly #deletedAt = new Map<string, number>();

  constructor(disk: Disk, options: QueueOptions) {
    this.#files = new OpenFileCache(disk);
    this.#options = options;
  }

  load(): void {
    for (const type of ['SimpleCQ', 'BatchCQ'] as const) {
      for (const topic of this.#subdirectories(this.#directoryOf(type))) this.#loadTopic(this.topic(topic), type);
    }
  }

  #loadTopic(entry: TopicQueues, type: QueueType): void {
    const other = { type: entry.queueType, queues: [...entry.queues.values()] };
    entry.queues.clear();
    entry.queueType = type;
    for (const queueId of this.#subdirectories(join(this.#directoryOf(type), entry.topic))) {
      if (/^\d{1,9}$/.test(queueId)) this.#open(entry, Number(queueId));
    }
    if (other.queues.length === 0) return;
    // The topic has queues of both types, which means that a crash interrupted `beginBatchQueues`. Keep the set of
    // queues that covers more of the log.
    const isWhole = endOf(entry.queues.values()) >= endOf(other.queues);
    const dropped = isWhole ? other.queues : [...entry.queues.values()];
    if (!isWhole) {
      entry.queueType = other.type;
      entry.queues.clear();
      for (const queue of other.queues) entry.queues.set(queue.queueId, queue);
    }
    this.#deleteFiles(entry.topic, isWhole ? other.type : type, dropped);
  }

  /**
   * Returns the topics that have ordinary queues but are configured as BatchCQ. This happens when a slave receives
   * messages before the topic's configuration.
   */
  mistyped(): TopicQueues[] {
    const isMistyped = ({ topic, queueType, queues }: TopicQueues) =>
      queueType === 'SimpleCQ' && queues.size > 0 && this.#options.queueTypeOf?.(topic) === 'BatchCQ';
    return [...this.#topics.values()].filter(isMistyped);
  }

  /**
   * Replaces a topic's ordinary queues with batch queues. `fill` populates the new queues from the old ones, which are
   * then deleted.
   */
  beginBatchQueues(entry: TopicQueues, fill: (old: readonly ConsumeQueue[]) => void): void {
    const old = [...entry.queues.values()].filter((queue) => !queue.isBatch);
    entry.queues.clear();
    entry.queueType = 'BatchCQ';
    fill(old);
    for (const queue of entry.queues.values()) queue.files.write();
    this.#deleteFiles(entry.topic, 'SimpleCQ', old);
  }

  topic(topic: string): TopicQueues {
    let entry = this.#topics.get(topic);
    if (entry === undefined) {
      const bytes = Buffer.from(topic);
      entry = {
        topic,
        bytes,
        keyHashStart: javaHashCode(`${topic}#`),
        isSchedule: topic === scheduleTopic,
        isChanges: topic === changesTopic,
        isStorable: isFolderName(topic) && bytes.length <= folderNameBytesMax,
        queues: new Map(),
        queueType: 'SimpleCQ',
        bornAt: this.#deletedAt.get(topic) ?? 0,
      };
      this.#topics.set(topic, entry);
    }
    return entry;
  }

  /** Returns the topic whose UTF-8 name is `bytes[from, to)`, usually from a cache without decoding it. */
  topicOfBytes(bytes: Buffer, from: number, to: number): TopicQueues {
    const slot = to === from ? 0 : (31 * (to - from) + bytes[to - 1]!) % topicCacheSlots;
    const last = this.#topicCache[slot]!;
    if (last !== null && last.bytes.length === to - from && isEqualAt(bytes, from, last.bytes)) return last;
    const found = this.topic(bytes.toString('utf8', from, to));
    this.#topicCache[slot] = found;
    return found;
  }

  /**
   * Returns a queue, creating it if necessary.
   * @param holdsInnerBatch decides the queue type if the topic is not configured yet, as can happen on a slave
   */
  queue(entry: TopicQueues, queueId: number, holdsInnerBatch = false): AnyConsumeQueue {
    const queue = entry.queues.get(queueId);
    if (queue !== undefined) return queue;
    if (entry.queues.size === 0) {
      entry.queueType = this.#options.queueTypeOf?.(entry.topic) ?? (holdsInnerBatch ? 'BatchCQ' : 'SimpleCQ');
    }
    return this.#open(entry, queueId);
  }

  /**
   * Returns a queue, creating it if necessary, and asserts that it is an ordinary consume queue and not a batch queue.
   */
  simpleQueue(entry: TopicQueues, queueId: number): ConsumeQueue {
    const queue = this.queue(entry, queueId);
    assert(!queue.isBatch, `${entry.topic} has batch queues`);
    return queue;
  }

  find(topic: string, queueId: number): AnyConsumeQueue | undefined {
    return this.#topics.get(topic)?.queues.get(queueId);
  }

  *all(): Generator<AnyConsumeQueue> {
    for (const entry of this.#topics.values()) yield* entry.queues.values();
  }

  /** The log offset at which the newest message of any queue ends, or 0 if there is none. */
  get maxPhysicOffset(): number {
    return endOf(this.all());
  }

  get fileBytes(): number {
    let bytes = 0;
    for (const queue of this.all()) bytes += queue.files.fileBytes;
    return bytes;
  }

  markUnwritten(queue: AnyConsumeQueue): void {
    this.#unwritten.add(queue);
  }

  /** Writes all buffered units without syncing. Throws I/O errors. */
  write(): void {
    for (const queue of this.#unwritten) queue.files.write();
    this.#unwritten.clear();
  }

  takeUnsyncedFiles(): string[] {
    return [...this.all()].flatMap((queue) => queue.files.takeUnsyncedFiles());
  }

  /**
   * Returns the directories that need a sync because they have new entries, along with their parents up to the root.
   */
  takeUnsyncedDirectories(): string[] {
    const queues = this.#files.takeUnsyncedDirectories();
    if (queues.length === 0) return [];
    const topics = queues.map((directory) => dirname(directory));
    const types = topics.map((directory) => dirname(directory));
    return [...new Set([...queues, ...topics, ...types, this.#options.storePathRootDir])];
  }

  /** Deletes a topic's queues. Its records before the log offset `bornAt` get no units from now on. */
  delete(topic: string, bornAt: number): void {
    this.#deletedAt.set(topic, bornAt);
    const entry = this.#topics.get(topic);
    if (entry === undefined) return;
    if (entry.isStorable) this.#deleteFiles(topic, entry.queueType, entry.queues.values());
    this.#topics.delete(topic);
    this.#topicCache.fill(null);
  }

  /** Like `delete`, but keeps the queues that have later messages. */
  deleteBefore(topic: string, bornAt: number): void {
    const entry = this.topic(topic);
    for (const queue of entry.queues.values()) if (queue.maxPhysicOffset <= bornAt) this.deleteQueue(queue);
    this.#deletedAt.set(topic, bornAt);
    entry.bornAt = bornAt;
  }

  /** Deletes one queue. Its next message gets offset 0. */
  deleteQueue(queue: AnyConsumeQueue): void {
    const entry = this.#topics.get(queue.topic)!;
    this.#unwritten.delete(queue);
    queue.delete();
    entry.queues.delete(queue.queueId);
  }

  deleteAll(): void {
    for (const topic of this.#topics.keys()) this.delete(topic, 0);
  }

  /** Removes the units of messages that end after `physicalOffset`, where the log was truncated. */
  truncateTo(physicalOffset: number): void {
    for (const queue of this.all()) queue.truncateTo(physicalOffset);
    for (const entry of this.#topics.values()) entry.bornAt = Math.min(entry.bornAt, physicalOffset);
    for (const [topic, offset] of this.#deletedAt) this.#deletedAt.set(topic, Math.min(offset, physicalOffset));
  }

  close(): void {
    this.#files.closeAll();
  }

  #deleteFiles(topic: string, type: QueueType, queues: Iterable<AnyConsumeQueue>): void {
    for (const queue of queues) {
      this.#unwritten.delete(queue);
      queue.delete();
    }
    this.#files.disk.remove(join(this.#directoryOf(type), topic));
  }

  #open(entry: TopicQueues, queueId: number): AnyConsumeQueue {
    const { storePathRootDir: root, mappedFileSizeConsumeQueue, mapperFileSizeBatchConsumeQueue } = this.#options;
    const batchBytes = mapperFileSizeBatchConsumeQueue ?? batchFileSize;
    const queue =
      entry.queueType === 'BatchCQ'
        ? new BatchConsumeQueue(root, entry.topic, queueId, batchBytes, this.#files)
        : new ConsumeQueue(root, entry.topic, queueId, mappedFileSizeConsumeQueue, this.#files);
    entry.queues.set(queueId, queue);
    return queue;
  }

  #directoryOf(type: QueueType): string {
    return join(this.#options.storePathRootDir, type === 'BatchCQ' ? 'batchconsumequeue' : 'consumequeue');
  }

  #subdirectories(directory: string): string[] {
    const folders = this.#files.disk.list(directory).filter((entry) => entry.isDirectory);
    return folders.map((entry) => entry.name).sort();
  }
}

function endOf(queues: Iterable<AnyConsumeQueue>): number {
  let end = 0;
  for (const queue of queues) end = Math.max(end, queue.maxPhysicOffset);
  return end;
}

function isFolderName(topic: string): boolean {
  return topic !== '' && topic !== '.' && topic !== '..' && !topic.includes('/') && !topic.includes('\0');
}

function isEqualAt(bytes: Buffer, from: number, wanted: Buffer): boolean {
  for (let i = 0; i < wanted.length; i++) if (bytes[from + i] !== wanted[i]) return false;
  return true;
}
