import { assert } from '../../base/assert.ts';
import { SwitchlabError } from '../../base/errors.ts';
import type { Segment } from '../../base/segments.ts';
import type { DLedgerDisk } from '../../dledger/disk.ts';
import type { DurableLog, StateToPersist } from '../../dledger/durable-log.ts';
import { type EntryLocation, entryLocationAt } from '../../dledger/entry-format.ts';
import {
  type DLedgerCheckpoint,
  readCheckpoint,
  readCurrTerm,
  writeCheckpoint,
  writeCurrTerm,
} from '../../dledger/state-file.ts';
import { type RaftEntry, entryHeaderBytes, entrySize } from '../../raft/entry.ts';
import type { HardState } from '../../raft/member.ts';
import type { ProposalRefusal } from '../../raft/node.ts';
import type { CommitLog } from '../commit-log/commit-log.ts';
import type { DLedgerFraming } from './dledger-framing.ts';
import { DLedgerIndex, indexSegmentBytes } from './dledger-index.ts';

/**
 * The minimum number of segments, at the end of the log, that recovery scans. Each earlier segment was complete before
 * the next one was started.
 */
const scannedSegments = 3;

/** The part of `RaftDriver` that admits new entries and is notified of them. */
export interface RaftAppender {
  next(count: number): { readonly index: number; readonly term: number } | ProposalRefusal;
  append(entry: RaftEntry): void;
}

export interface DLedgerLogOwner {
  /** Writes all appended data. Returns a promise if the flush mode requires waiting for durability. */
  write(): Promise<void> | void;
  /** Truncates the log, queues and key index at log position `position`. */
  truncateTo(position: number): void;
  /** Discards the whole log and continues at `position`. */
  beginAt(position: number): void;
}

/**
 * Adapts a commit log to serve as a DLedger member's Raft log, with each record as the body of an entry. On the leader,
 * the store appends entries directly to the log's buffers. On a follower they arrive through `persist`.
 */
export class DLedgerLog implements DurableLog {
  readonly hardState: HardState;
  readonly #disk: DLedgerDisk;
  readonly #log: CommitLog;
  readonly #framing: DLedgerFraming;
  readonly #index: DLedgerIndex;
  #checkpoint: DLedgerCheckpoint;
  #beginIndex = 0;
  #endIndex = -1;
  #endTerm = -1;
  /** The leader's entries after `endIndex`, which are in the commit log but have not gone through `persist` yet. */
  #unpersistedEntries: RaftEntry[] = [];
  #owner: DLedgerLogOwner | null = null;
  #appender: RaftAppender | null = null;

  /** Throws STORE_CORRUPT. The log is usable only after `recovered` has been called. */
  constructor(disk: DLedgerDisk, log: CommitLog, framing: DLedgerFraming) {
    this.#disk = disk;
    this.#log = log;
    this.#framing = framing;
    this.hardState = readCurrTerm(disk);
    this.#checkpoint = readCheckpoint(disk) ?? { committedIndex: -1, endIndex: -1 };
    this.#index = new DLedgerIndex(disk.open('index', indexSegmentBytes));
  }

  get beginIndex(): number {
    return this.#beginIndex;
  }

  get endIndex(): number {
    return this.#endIndex;
  }

  get appliedAtStart(): number {
    return Math.min(this.#checkpoint.committedIndex, this.#endIndex);
  }

  entry(index: number): RaftEntry | undefined {
    if (index < this.#beginIndex || index > this.#endIndex) return undefined;
    const place = this.#index.at(index);
    const body = place && this.#log.written.read(place.pos + entryHeaderBytes, place.size - entryHeaderBytes);
    if (!place || !body) throw this.#corrupt(`entry ${index} cannot be read`);
    return { index, term: place.term, pos: place.pos, body };
  }

  /** Returns the log position after entry `index`, or the start of the log if that entry does not exist. */
  endOf(index: number): number {
    const place = index < this.#beginIndex ? undefined : this.#index.at(index);
    return place === undefined ? this.#log.minOffset : place.pos + place.size;
  }

  ownedBy(owner: DLedgerLogOwner): void {
    this.#owner = owner;
  }

  appendedBy(appender: RaftAppender): void {
    this.#appender = appender;
  }

  /**
   * Asks Raft for the index and term of the next `count` entries, and sets them for the store's next append. Returns
   * null on success, or the reason why this member cannot append now.
   */
  next(count: number): ProposalRefusal | null {
    const next = this.#appender?.next(count) ?? 'NOT_LEADER';
    if (typeof next === 'string') return next;
    this.#framing.index = next.index;
    this.#framing.term = next.term;
    return null;
  }

  /** Passes the record of `size` bytes that the store has just appended to Raft, as the entry prepared by `next`. */
  appended(size: number): void {
    const at = this.#log.maxOffset - size;
    const { index, term } = this.#framing;
    const entry = { index, term, pos: at - entryHeaderBytes, body: this.#log.placed(at, size) };
    this.#unpersistedEntries.push(entry);
    this.#framing.index++;
    this.#appender!.append(entry);
  }

  persist({ hardState, entries, beginsAnew }: StateToPersist): Promise<void> | void {
    if (hardState !== null) writeCurrTerm(this.#disk, hardState);
    if (entries.length === 0) return;
    if (beginsAnew) this.#beginAnew(entries[0]!);
    let alreadyPlaced = 0;
    for (const entry of entries) {
      if (this.#unpersistedEntries[alreadyPlaced] === entry) alreadyPlaced++;
      else {
        this.#unpersistedEntries.splice(0, alreadyPlaced);
        alreadyPlaced = 0;
        this.#place(entry);
      }
      this.#note({ index: entry.index, term: entry.term, pos: entry.pos, size: entrySize(entry.body) });
    }
    this.#unpersistedEntries.splice(0, alreadyPlaced);
    this.#index.write();
    return this.#owner!.write();
  }

  /** Updates `beginIndex` after the first segment was deleted. */
  shortened(): void {
    this.#beginIndex = this.#firstIndex(this.#log.segments[0]!);
    this.#index.forgetBefore(this.#beginIndex);
  }

  writeCheckpoint(committedIndex: number): void {
    const same = committedIndex === this.#checkpoint.committedIndex && this.#endIndex === this.#checkpoint.endIndex;
    if (same) return;
    this.#checkpoint = { committedIndex, endIndex: this.#endIndex };
    writeCheckpoint(this.#disk, this.#checkpoint);
  }

  /** Does nothing, because the store outlives the Raft driver and closes the files with `closeFiles`. */
  close(): void {}

  closeFiles(): void {
    this.#index.write();
    this.#disk.close();
  }

  /**
   * Returns the offset at which recovery must begin its scan: a segment boundary, at or before `start`, from which all
   * entries can be verified.
   */
  scanFrom(start: number): number {
    const { segments } = this.#log;
    let from = segments.findLastIndex((segment) => segment.startOffset <= start);
    from = Math.max(0, Math.min(from, segments.length - scannedSegments));
    while (from > 0 && !this.#beginsAsIndexed(segments[from]!)) from--;
    return segments[from]?.startOffset ?? start;
  }

  /**
   * Checks during recovery that an entry follows the previous entry. If it does, adds it to the index and returns true.
   * The entry's record is at `recordAt` in `view`, and at `offset` in the log.
   */
  follows(view: DataView, recordAt: number, offset: number): boolean {
    const place = entryLocationAt(view, recordAt - entryHeaderBytes);
    if (place === null || place.pos !== offset - entryHeaderBytes) return false;
    if (this.#endIndex >= 0 && (place.index !== this.#endIndex + 1 || place.term < this.#endTerm)) return false;
    this.#index.confirm(place);
    this.#endIndex = place.index;
    this.#endTerm = place.term;
    return true;
  }

  /** Finishes recovery and truncates the index after the last accepted entry. Throws STORE_CORRUPT. */
  recovered(): void {
    const first = this.#log.segments[0];
    if (this.#endIndex >= 0 && first !== undefined) this.#beginIndex = this.#firstIndex(first);
    if (this.#endTerm > this.hardState.currTerm) {
      throw this.#corrupt(`it ends in term ${this.#endTerm}, but currterm says ${this.hardState.currTerm}`);
    }
    this.#index.cut(this.#endIndex + 1);
    this.#index.write();
  }

  /**
   * Returns the log position up to which the checkpoint marks entries as committed, or 0 if that entry is not indexed.
   */
  committedPosition(): number {
    const place = this.#index.at(this.#checkpoint.committedIndex);
    return place === undefined ? 0 : place.pos + place.size;
  }

  #note(place: EntryLocation): void {
    this.#index.push(place);
    this.#endIndex = place.index;
    this.#endTerm = place.term;
  }

  /**
   * Appends an entry that is not in the commit log yet, such as one from another leader, replacing any conflicting
   * tail.
   */
  #place(entry: RaftEntry): void {
    const lastIndex = this.#endIndex + this.#unpersistedEntries.length;
    if (entry.index <= lastIndex) this.#cutTo(entry.index - 1);
    this.#framing.index = entry.index;
    this.#framing.term = entry.term;
    this.#log.appendFrame(entry.pos, entry.body);
  }

  #cutTo(lastIndex: number): void {
    const kept = Math.min(lastIndex, this.#endIndex);
    assert(kept === lastIndex, `entry ${lastIndex + 1} replaces one whose predecessor is not stored`);
    this.#unpersistedEntries = [];
    this.#owner!.truncateTo(this.endOf(kept));
    this.#index.cut(kept + 1);
    this.#endIndex = kept < this.#beginIndex ? -1 : kept;
    this.#endTerm = this.#index.at(kept)?.term ?? -1;
  }

  #beginAnew({ index, pos }: RaftEntry): void {
    this.#unpersistedEntries = [];
    this.#owner!.beginAt(pos);
    this.#index.cut(0);
    this.#beginIndex = index;
    this.#endIndex = -1;
  }

  #beginsAsIndexed({ startOffset }: Segment): boolean {
    const window = this.#log.written.windowForScan(startOffset, entryHeaderBytes);
    const place = window && entryLocationAt(window.view, 0);
    const unit = place && this.#index.at(place.index);
    return place?.pos === startOffset && unit?.pos === place.pos && unit.size === place.size;
  }

  #firstIndex({ startOffset }: Segment): number {
    const window = this.#log.written.windowForScan(startOffset, entryHeaderBytes);
    return (window && entryLocationAt(window.view, 0)?.index) ?? 0;
  }

  #corrupt(what: string): SwitchlabError {
    return new SwitchlabError('STORE_CORRUPT', `DLedger log ${this.#disk.name}: ${what}.`);
  }
}
