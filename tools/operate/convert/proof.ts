import { readInt64 } from '../../../reference-impl/base/bytes.ts';
import {
  physicalOffsetOf,
  propertiesLengthPosition,
  recordFieldPositions,
} from '../../../reference-impl/message/record.ts';
import { hasConsumeQueueEntry } from '../../../reference-impl/message/types.ts';
import { type ConsumeQueue, consumeQueueUnitBytes } from '../../../reference-impl/store/queues/consume-queue.ts';
import type { UnitRange } from '../../../reference-impl/store/queues/unit-log.ts';
import { LogCursor, type DLedgerLogFile } from './log-cursor.ts';
import type { NewStore } from './new-store.ts';
import { VerificationFailure } from './proof-failure.ts';
import {
  hasChecksum,
  preparedOffsetPosition,
  setPhysicalOffset,
  topicLength,
  topicPosition,
} from './record-changes.ts';

const unitsAhead = 128;
/** The length of the end of a record's checksum property: 10 digits and the property terminator. */
const checksumDigits = 11;

/** Verifies a conversion: rereads both logs from disk, and compares every record and its consume queue entry. */
export class ConversionVerifier {
  /**
   * The number of records that are in no consume queue, just as in the old store. This happens if their topic was
   * recreated, or if two leaders assigned the same queue offset.
   */
  hidden = 0;
  /**
   * The number of records whose position in the queue differs from the queue offset stored in them, just as in the old
   * store. This happens if a leader skipped offsets.
   */
  shifted = 0;
  readonly #store: NewStore;
  readonly #oldSegmentBytes: number;
  /** A read-ahead cache of consume queue entries, by queue. */
  readonly #ahead = new Map<ConsumeQueue, { readonly from: number; readonly units: UnitRange }>();

  constructor(store: NewStore, oldSegmentBytes: number) {
    this.#store = store;
    this.#oldSegmentBytes = oldSegmentBytes;
  }

  /** Compares `count` records of `old` with those of the new log from `newFrom` on. Throws `VerificationFailure`. */
  run(old: readonly DLedgerLogFile[], newFrom: number, count: number): void {
    const before = new LogCursor(old, this.#oldSegmentBytes);
    const after = new LogCursor(this.#store.files, this.#store.log.segmentSize);
    after.seek(newFrom);
    try {
      for (let done = 0; done < count; done++) {
        do if (!before.next()) throw failure(before, 'cannot be read a second time');
        while (before.size === 0);
        if (!after.next()) throw failure(before, `is missing at ${after.position}`);
        const { bytes, view, at, size, position } = after;
        if (physicalOffsetOf(view, at) !== position)
          throw failure(before, `has a physical offset other than ${position}`);
        if (!this.#isSame(before, after)) throw failure(before, `differs from the record at ${position}`);
        this.#checkQueueEntry(bytes, view, at, size, position);
      }
    } finally {
      before.close();
      after.close();
      this.#ahead.clear();
    }
  }

  /** Whether two records are equal, apart from the log offsets in them and an added checksum. */
  #isSame(old: LogCursor, { bytes, view, at, size }: LogCursor): boolean {
    const take = (from: number, length: number) => bytes.copy(old.bytes, old.at + from, at + from, at + from + length);
    setPhysicalOffset(old.view, old.at, physicalOffsetOf(view, at));
    const preparedAt = preparedOffsetPosition(view, at);
    if (preparedAt !== -1) take(preparedAt - at, 8);
    const hadChecksum = hasChecksum(old.bytes, old.at, old.size);
    if (size > old.size || hadChecksum) {
      if (!hasChecksum(bytes, at, size)) return false;
      take(0, 4);
      take(propertiesLengthPosition(view, at, size) - at, 2);
    }
    const compared = hadChecksum ? old.size - checksumDigits : old.size;
    return bytes.compare(old.bytes, old.at, old.at + compared, at, at + compared) === 0;
  }

  #checkQueueEntry(bytes: Buffer, view: DataView, at: number, size: number, place: number): void {
    if (!hasConsumeQueueEntry(view.getInt32(at + recordFieldPositions.sysFlag))) return;
    const topicAt = topicPosition(view, at);
    const topic = this.#store.queues.topicOfBytes(bytes, topicAt, topicAt + topicLength(view, at, topicAt));
    // A deletion in the log has ended this record's topic.
    if (place < topic.bornAt) return void this.hidden++;
    const queueId = view.getInt32(at + recordFieldPositions.queueId);
    const offset = readInt64(view, at + recordFieldPositions.queueOffset);
    const queue = topic.queues.has(queueId) ? this.#store.queues.simpleQueue(topic, queueId) : undefined;
    const unit = queue && this.#unit(queue, offset);
    if (unit?.offset === place && unit.size === size) return;
    if (queue !== undefined && queueHasEntryFor(queue, place)) this.shifted++;
    // The record is in no queue: either another record has its queue offset, or the queue starts after it because it
    // was recreated without its earlier entries.
    else if (unit !== undefined || (queue?.physicalOffsetAt(0) ?? -1) > place) this.hidden++;
    else throw new VerificationFailure(`${topic.topic}, queue ${queueId}: offset ${offset} is not in the new queue.`);
  }

  #unit(queue: ConsumeQueue, queueOffset: number): { readonly offset: number; readonly size: number } | undefined {
    let ahead = this.#ahead.get(queue);
    if (ahead === undefined || queueOffset < ahead.from || queueOffset >= ahead.from + ahead.units.count) {
      const units = queue.units(queueOffset, unitsAhead);
      if (units === null) return undefined;
      ahead = { from: queueOffset, units };
      this.#ahead.set(queue, ahead);
    }
    const { view, at } = ahead.units;
    const unitAt = at + (queueOffset - ahead.from) * consumeQueueUnitBytes;
    return { offset: readInt64(view, unitAt), size: view.getInt32(unitAt + 8) };
  }
}

function queueHasEntryFor(queue: ConsumeQueue, place: number): boolean {
  let low = queue.minOffset;
  let high = queue.maxOffset;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (queue.physicalOffsetAt(middle) < place) low = middle + 1;
    else high = middle;
  }
  return queue.physicalOffsetAt(low) === place;
}

function failure({ file, position }: LogCursor, text: string): VerificationFailure {
  return new VerificationFailure(`The record of ${file!.path} at ${position} ${text} in the new log.`);
}
