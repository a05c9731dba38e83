import { assert } from '../base/assert.ts';
import type { Clock } from '../base/clock.ts';
import { blankMarkerBytes, maxPropertiesBytes, recordMagic, recordSizeBound } from '../message/record.ts';
import { hasConsumeQueueEntry, type MessageToStore, SysFlag } from '../message/types.ts';
import { entryHeaderBytes } from '../raft/entry.ts';
import { maxInnerBatchMessages, innerMessageCount, isInnerBatch, withInnerBase } from './batch-queues/inner-batch.ts';
import { propertiesTooLongResult, recordTooLongResult } from './commit-log/commit-log.ts';
import type { DiskGuard } from './disk-guard.ts';
import type { DLedgerLog } from './dledger/dledger-log.ts';
import { type LightQueueMessage, withLightQueueOffsets, withoutLightQueueOffsets } from './queues/light-queues.ts';
import { hasTornWritePattern, type StoreParts } from './recovery/recovery.ts';
import type { AppendRefusal, AppendResult, StoreOptions } from './types.ts';

/**
 * The maximum size of a DLedger entry, which is the size of DLedger's entry buffers. A larger entry would make the
 * other members of the group stop.
 */
const entryBytesMax = 4194304;
/**
 * The number of bytes by which the records of a batch may exceed `maxMessageSize`. It equals the extra room in Apache
 * RocketMQ's encoding buffer.
 */
const batchOverheadMax = 65536;

/** Validates messages, appends them to the commit log and assigns their queue offsets. */
export class Appender {
  readonly #parts: StoreParts;
  readonly #options: StoreOptions;
  readonly #clock: Clock;
  readonly #disk: DiskGuard;
  readonly #dledger: DLedgerLog | null;
  readonly #placed: () => void;

  /** @param placed called after an append, to schedule the write to disk */
  constructor(
    parts: StoreParts,
    options: StoreOptions,
    clock: Clock,
    disk: DiskGuard,
    dledger: DLedgerLog | null,
    placed: () => void,
  ) {
    this.#parts = parts;
    this.#options = options;
    this.#clock = clock;
    this.#disk = disk;
    this.#dledger = dledger;
    this.#placed = placed;
  }

  append(message: MessageToStore): AppendResult | AppendRefusal {
    const refusal = this.#refusalOf(message);
    if (refusal !== null) return refusal;
    const { log, queues } = this.#parts;
    const topic = queues.topic(message.topic);
    const magic = recordMagic(message.topic, topic.bytes, this.#options.release);
    if (magic === null || !topic.isStorable) return 'MESSAGE_ILLEGAL';
    const busy = this.#dledger === null ? null : this.#entryRefusal(this.#dledger, message, topic.bytes, 1);
    if (busy !== null) return busy;
    const isInner = isInnerBatch(message.sysFlag);
    const queue = queues.queue(topic, message.queueId, isInner);
    // Refuse an inner batch that is too large, or whose queue is not a batch consume queue. Only in a batch consume
    // queue can clients compute the offsets of its messages.
    if (isInner && (!queue.isBatch || innerMessageCount(message.sysFlag, message.properties) > maxInnerBatchMessages))
      return 'MESSAGE_ILLEGAL';
    const takesQueueOffset = hasConsumeQueueEntry(message.sysFlag);
    const queueOffset = takesQueueOffset ? queue.nextOffset : 0;
    const light = this.#options.lightQueues ? withLightQueueOffsets(message, queues, this.#options.release) : null;
    const placed = isInner ? withInnerBase(message, queueOffset) : (light?.message ?? message);
    const storeTimestamp = this.#clock.nowMs();
    let size: number;
    try {
      size = log.append(placed, topic.bytes, magic, queueOffset, storeTimestamp);
    } catch (thrown) {
      // Creating a new segment or writing a full chunk failed.
      this.#disk.fail(thrown);
      return 'SERVICE_NOT_AVAILABLE';
    }
    if (size < 0) return refusalOfSize(size);
    if (takesQueueOffset) queue.nextOffset += isInner ? innerMessageCount(message.sysFlag, message.properties) : 1;
    if (light !== null && !isInner) this.#advanceLightQueueOffsets(light);
    this.#dledger?.appended(size);
    this.#placed();
    const endOffset = log.maxOffset;
    return { physicalOffset: endOffset - size, size, queueOffset, storeTimestamp, endOffset };
  }

  #advanceLightQueueOffsets({ queues: names }: LightQueueMessage): void {
    const { queues } = this.#parts;
    for (const name of names) queues.queue(queues.topic(name), 0).nextOffset++;
  }

  appendBatch(batch: readonly MessageToStore[]): readonly AppendResult[] | AppendRefusal {
    const { lightQueues, release } = this.#options;
    const messages = lightQueues ? batch.map((message) => withoutLightQueueOffsets(message, release)) : batch;
    const first = messages[0];
    assert(first !== undefined, 'an empty batch');
    for (const message of messages) {
      const refusal = this.#refusalOf(message);
      if (refusal !== null) return refusal;
      assert(message.topic === first.topic && message.queueId === first.queueId, 'a batch goes to one queue');
      if ((message.sysFlag & SysFlag.TRANSACTION_ROLLBACK) !== 0) return 'MESSAGE_ILLEGAL';
    }
    const { log, queues } = this.#parts;
    const topic = queues.topic(first.topic);
    const magic = recordMagic(first.topic, topic.bytes, this.#options.release);
    if (magic === null || !topic.isStorable) return 'MESSAGE_ILLEGAL';
    const bytesMax = this.#options.maxMessageSize + batchOverheadMax;
    if (exceedsSize(bytesMax, messages, topic.bytes)) return 'MESSAGE_ILLEGAL';
    if (this.#dledger !== null) return this.#appendEach(this.#dledger, messages, topic.bytes);
    const queue = queues.queue(topic, first.queueId);
    const storeTimestamp = this.#clock.nowMs();
    let sizes: readonly number[] | number = [];
    const isPlaced = this.#disk.run(() => {
      sizes = log.appendAll(messages, topic.bytes, magic, queue.nextOffset, storeTimestamp);
    });
    if (!isPlaced) return 'SERVICE_NOT_AVAILABLE';
    if (typeof sizes === 'number') return refusalOfSize(sizes);
    let endOffset = log.maxOffset;
    for (const size of sizes) endOffset -= size;
    this.#placed();
    return sizes.map((size) => {
      endOffset += size;
      return { physicalOffset: endOffset - size, size, queueOffset: queue.nextOffset++, storeTimestamp, endOffset };
    });
  }

  /**
   * Appends a batch to a DLedger log, where each message becomes a separate entry. All messages are validated before
   * any is appended.
   */
  #appendEach(
    dledger: DLedgerLog,
    messages: readonly MessageToStore[],
    topic: Uint8Array,
  ): readonly AppendResult[] | AppendRefusal {
    for (const message of messages) {
      const refusal = this.#entryRefusal(dledger, message, topic, messages.length);
      if (refusal !== null) return refusal;
    }
    const results: AppendResult[] = [];
    for (const message of messages) {
      const result = this.append(message);
      if (typeof result === 'string') return result;
      results.push(result);
    }
    return results;
  }

  #entryRefusal(dledger: DLedgerLog, message: MessageToStore, topic: Uint8Array, count: number): AppendRefusal | null {
    const sizeMax = Math.min(entryBytesMax, this.#parts.log.segmentSize - blankMarkerBytes);
    if (exceedsSize(sizeMax - entryHeaderBytes, [message], topic)) return 'UNKNOWN_ERROR';
    return dledger.next(count) === null ? null : 'OS_PAGE_CACHE_BUSY';
  }

  #refusalOf(message: MessageToStore): AppendRefusal | null {
    if (message.properties.length > maxPropertiesBytes) return 'PROPERTIES_SIZE_EXCEEDED';
    if (hasTornWritePattern(message.properties)) return 'MESSAGE_ILLEGAL';
    return message.body.length > this.#options.maxMessageSize || message.queueId < 0 ? 'MESSAGE_ILLEGAL' : null;
  }
}

/**
 * Returns true if the records of these messages exceed `bytesMax` in total. A cheap upper bound is tried first, and the
 * properties are measured exactly only if that bound exceeds the limit.
 */
function exceedsSize(bytesMax: number, messages: readonly MessageToStore[], topic: Uint8Array): boolean {
  let bound = 0;
  for (const message of messages) bound += recordSizeBound(message, topic);
  if (bound <= bytesMax) return false;
  for (const { properties } of messages) bound -= 3 * properties.length - Buffer.byteLength(properties);
  return bound > bytesMax;
}

function refusalOfSize(size: number): AppendRefusal {
  assert(size === propertiesTooLongResult || size === recordTooLongResult, `no refusal: ${size}`);
  return size === propertiesTooLongResult ? 'PROPERTIES_SIZE_EXCEEDED' : 'MESSAGE_ILLEGAL';
}
