import { SwitchlabError } from '../base/errors.ts';
import { type RaftEntry, entryHeaderBytes, entrySize, sameEntry } from '../raft/entry.ts';
import type { HardState } from '../raft/member.ts';
import type { RaftReady } from '../raft/node.ts';
import type { SegmentedBytes, DLedgerDisk } from './disk.ts';
import type { DurableLog } from './durable-log.ts';
import {
  decodeIndexUnit,
  encodeEntry,
  encodeSegmentEndMarker,
  encodeIndexUnit,
  indexUnitBytes,
} from './entry-format.ts';
import { lastGoodEntry } from './recovery.ts';
import { type DLedgerCheckpoint, readCheckpoint, readCurrTerm, writeCheckpoint, writeCurrTerm } from './state-file.ts';

export interface DLedgerStoreOptions {
  readonly disk: DLedgerDisk;
  /** Size of a data segment in bytes (`mappedFileSize`). */
  readonly segmentBytes: number;
  /** Validates an entry body, so that recovery can detect a torn last entry. */
  readonly plausible: (body: Uint8Array) => boolean;
}

const indexSegmentBytes = 167772160;
const maxCachedEntries = 1024;

/**
 * Persistent storage of a controller's DLedger member: log, term, vote and checkpoint. The log is never compacted,
 * because a controller replays it in full at startup.
 */
export class DLedgerStore implements DurableLog {
  readonly beginIndex = 0;
  readonly appliedAtStart = -1;
  /** The term and vote as read at startup. */
  readonly hardState: HardState;
  readonly #disk: DLedgerDisk;
  readonly #segmentBytes: number;
  readonly #data: SegmentedBytes;
  readonly #index: SegmentedBytes;
  /** Cache of the most recent entries, with consecutive indexes. */
  #recent: RaftEntry[] = [];
  #checkpoint: DLedgerCheckpoint;

  /** Opens the store and truncates a torn tail. Throws STORE_CORRUPT. */
  constructor({ disk, segmentBytes, plausible }: DLedgerStoreOptions) {
    this.#disk = disk;
    this.#segmentBytes = segmentBytes;
    this.hardState = readCurrTerm(disk);
    this.#checkpoint = readCheckpoint(disk) ?? { committedIndex: -1, endIndex: -1 };
    this.#data = disk.open('data', segmentBytes);
    this.#index = disk.open('index', indexSegmentBytes);
    try {
      const first = this.#data.all[0]?.startOffset ?? 0;
      if (first !== 0) throw this.#corrupt(`the log begins at position ${first}`);
      this.#recover(plausible);
    } catch (thrown) {
      disk.close();
      throw thrown;
    }
  }

  #recover(plausible: (body: Uint8Array) => boolean): void {
    const last = lastGoodEntry(this.#data, this.#index, this.#segmentBytes, plausible);
    const { committedIndex } = this.#checkpoint;
    const lastIndex = last?.index ?? -1;
    if (lastIndex < committedIndex) {
      throw this.#corrupt(`entry ${committedIndex} is committed, but the log ends with ${lastIndex}`);
    }
    if (last !== null && last.term > this.hardState.currTerm) {
      throw this.#corrupt(`the log ends in term ${last.term}, but currterm says ${this.hardState.currTerm}`);
    }
    if (last !== null) this.#recent.push(last);
    this.#truncate(lastIndex + 1, last === null ? 0 : endOf(last));
  }

  #corrupt(what: string): SwitchlabError {
    return new SwitchlabError('STORE_CORRUPT', `Controller log ${this.#disk.name}: ${what}.`);
  }

  get endIndex(): number {
    return this.#recent.at(-1)?.index ?? -1;
  }

  entry(index: number): RaftEntry | undefined {
    const first = this.#recent[0];
    if (first === undefined || index < 0) return undefined;
    return index >= first.index ? this.#recent[index - first.index] : this.#read(index);
  }

  #read(index: number): RaftEntry {
    const bytes = this.#index.read(index * indexUnitBytes, indexUnitBytes);
    const unit = bytes.length === indexUnitBytes ? decodeIndexUnit(bytes) : null;
    if (unit === null || unit.index !== index) throw this.#corrupt(`index unit ${index} is damaged`);
    const body = this.#data.read(unit.pos + entryHeaderBytes, unit.size - entryHeaderBytes);
    return { index, term: unit.term, pos: unit.pos, body };
  }

  /**
   * Stores the term, vote and entries of a `RaftReady`, a batch of output from the Raft node. Resolves when they are
   * durable.
   */
  async persist({ hardState, entries }: Pick<RaftReady, 'hardState' | 'entries'>): Promise<void> {
    if (hardState !== null) writeCurrTerm(this.#disk, hardState);
    if (entries.length === 0) return;
    // Skip the leading entries that are already stored, instead of rewriting them. They may have been acknowledged, and
    // a power failure during a rewrite would lose them.
    const fresh = entries.slice(this.#countAlreadyStored(entries));
    const keptIndex = (fresh[0]?.index ?? entries.at(-1)!.index + 1) - 1;
    if (keptIndex < this.endIndex) this.#truncateAfter(keptIndex);
    for (const entry of fresh) {
      // Recovery scans only the last segments, so earlier data must be durable before a new segment starts.
      if (entry.pos > 0 && entry.pos % this.#segmentBytes === 0) await this.#flush();
      this.#write(entry);
    }
    await this.#flush();
  }

  async #flush(): Promise<void> {
    await Promise.all([this.#data.sync(), this.#index.sync()]);
  }

  #countAlreadyStored(entries: readonly RaftEntry[]): number {
    const differs = entries.findIndex((entry) => {
      const storedEntry = entry.index > this.endIndex ? undefined : this.entry(entry.index);
      return storedEntry === undefined || !sameEntry(storedEntry, entry);
    });
    return differs < 0 ? entries.length : differs;
  }

  #truncateAfter(index: number): void {
    const first = this.#recent[0];
    if (first !== undefined && first.index <= index) this.#recent.length = index - first.index + 1;
    else this.#recent = [this.entry(index)].filter((entry) => entry !== undefined);
    const last = this.#recent.at(-1);
    this.#truncate(index + 1, last === undefined ? 0 : endOf(last));
  }

  #write(entry: RaftEntry): void {
    const before = this.#recent.at(-1);
    const end = before === undefined ? 0 : endOf(before);
    if (entry.pos > end) this.#data.write(end, encodeSegmentEndMarker(entry.pos - end));
    this.#data.write(entry.pos, encodeEntry(entry));
    this.#index.write(entry.index * indexUnitBytes, encodeIndexUnit(entry));
    this.#recent.push(entry);
    if (this.#recent.length > maxCachedEntries) this.#recent.shift();
  }

  #truncate(index: number, position: number): void {
    this.#data.cutDurably(position);
    this.#index.cutDurably(index * indexUnitBytes);
  }

  /** Persists the commit index, if the checkpoint has changed. */
  writeCheckpoint(committedIndex: number): void {
    const checkpoint = { committedIndex, endIndex: this.endIndex };
    const same = committedIndex === this.#checkpoint.committedIndex && this.endIndex === this.#checkpoint.endIndex;
    if (same || committedIndex < this.#checkpoint.committedIndex) return;
    this.#checkpoint = checkpoint;
    writeCheckpoint(this.#disk, checkpoint);
  }

  close(): void {
    this.#disk.close();
  }
}

function endOf(entry: RaftEntry): number {
  return entry.pos + entrySize(entry.body);
}
