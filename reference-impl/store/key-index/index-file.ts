import { readInt64, dataViewOf, writeInt64 } from '../../base/bytes.ts';
import type { Disk, DiskFile } from '../../base/disk.ts';
import { createSparseFile, readFully, writeFully } from '../../base/file-io.ts';

// Key index file, big-endian, 40 + 4 * slots + 20 * entries bytes:
//   header:   0 beginTimestamp i64 | 8 endTimestamp i64 | 16 beginPhyOffset i64 | 24 endPhyOffset i64
//            32 hashSlotCount i32 | 36 indexCount i32, 1 in an empty file: entry 0 is never used
//   slot i at 40 + 4i: number of its newest entry i32, 0 = none
//   entry n at 40 + 4 * slots + 20n:  0 keyHash i32 | 4 phyOffset i64 | 12 seconds since beginTimestamp i32
//                                    16 previous entry of the slot i32

const headerSize = 40;
const entrySize = 20;
/** The number of entries buffered before they are written to the file. */
const tailEntries = 3200;
/**
 * The number of entries that are read from the file at once. The entries of a frequent key lie close together, so one
 * read often covers several of them.
 */
const pageEntries = 200;
const slotPageSize = 4096;
const secondsMax = 0x7fffffff;

/**
 * One key index file. The active file keeps its slots in memory and writes entries in batches. Slots and header are
 * written only by `write`, so the header on disk never counts entries that the file lacks.
 */
export class IndexFile {
  readonly path: string;
  readonly #slotCount: number;
  readonly #entryCount: number;
  readonly #file: DiskFile;
  readonly #header = Buffer.alloc(headerSize);
  readonly #headerView = dataViewOf(this.#header);
  /** The hash slots in their on-disk format. Null unless this file is being written. */
  #slots: DataView | null = null;
  #dirtyPages = new Uint8Array(0);
  /**
   * One flag for each page of `#slots`, set if the page has not been read from disk yet. Pages are read on demand,
   * because reading all of them at a restart would take 20 MB by default.
   */
  #unreadPages = new Uint8Array(0);
  readonly #tail = Buffer.alloc(tailEntries * entrySize);
  readonly #tailView = dataViewOf(this.#tail);
  /** The number of the first entry in `#tail`. */
  #tailFirst = 1;
  /** Cache of the entries read last, starting at entry number `first`. */
  #page = { first: 1, view: dataViewOf(Buffer.alloc(0)) };

  private constructor(path: string, slots: number, entries: number, file: DiskFile) {
    this.path = path;
    this.#slotCount = slots;
    this.#entryCount = entries;
    this.#file = file;
    readFully(file, this.#header, 0, headerSize, 0);
    if (this.indexCount <= 0) {
      this.#headerView.setInt32(36, 1);
      writeInt64(this.#headerView, 24, -1);
    }
    this.#tailFirst = this.indexCount;
  }

  static size(slots: number, entries: number): number {
    return headerSize + 4 * slots + entrySize * entries;
  }

  static open(disk: Disk, path: string, slots: number, entries: number): IndexFile {
    return new IndexFile(path, slots, entries, disk.open(path, 'r+'));
  }

  /**
   * Creates an empty index file.
   * @param previous the preceding, full file, whose end timestamp and offset become this file's start values
   */
  static create(disk: Disk, path: string, slots: number, entries: number, previous: IndexFile | undefined): IndexFile {
    const file = new IndexFile(path, slots, entries, createSparseFile(disk, path, IndexFile.size(slots, entries)));
    if (previous !== undefined) {
      writeInt64(file.#headerView, 0, previous.endTimestamp);
      writeInt64(file.#headerView, 8, previous.endTimestamp);
      writeInt64(file.#headerView, 16, previous.endPhyOffset);
      writeInt64(file.#headerView, 24, previous.endPhyOffset);
    }
    return file;
  }

  get beginTimestamp(): number {
    return readInt64(this.#headerView, 0);
  }

  get endTimestamp(): number {
    return readInt64(this.#headerView, 8);
  }

  get beginPhyOffset(): number {
    return readInt64(this.#headerView, 16);
  }

  get endPhyOffset(): number {
    return readInt64(this.#headerView, 24);
  }

  get indexCount(): number {
    return this.#headerView.getInt32(36);
  }

  get isFull(): boolean {
    return this.indexCount >= this.#entryCount;
  }

  overlaps(beginMs: number, endMs: number): boolean {
    return beginMs <= this.endTimestamp && endMs >= this.beginTimestamp;
  }

  /** Adds an entry. The file must not be full. */
  put(keyHash: number, phyOffset: number, storeTimestamp: number): void {
    const slots = this.#slots ?? this.#allocateSlots();
    const view = this.#headerView;
    const number = view.getInt32(36);
    const slotAt = 4 * (keyHash % this.#slotCount);
    const previous = this.#validEntry(this.#slotIn(slots, slotAt));
    const at = this.#tailRoom(number);
    this.#tailView.setInt32(at, keyHash);
    writeInt64(this.#tailView, at + 4, phyOffset);
    const beginTimestamp = this.beginTimestamp;
    const seconds = beginTimestamp <= 0 ? 0 : Math.trunc((storeTimestamp - beginTimestamp) / 1000);
    this.#tailView.setInt32(at + 12, Math.min(Math.max(seconds, 0), secondsMax));
    this.#tailView.setInt32(at + 16, previous);
    slots.setInt32(slotAt, number);
    this.#dirtyPages[Math.floor(slotAt / slotPageSize)] = 1;
    if (number <= 1) {
      writeInt64(view, 0, storeTimestamp);
      writeInt64(view, 16, phyOffset);
    }
    if (previous === 0) view.setInt32(32, view.getInt32(32) + 1);
    view.setInt32(36, number + 1);
    writeInt64(view, 24, phyOffset);
    writeInt64(view, 8, storeTimestamp);
  }

  /**
   * Visits the commit log offsets with this hash that may be in the time range, newest first. Returns false if `visit`
   * stopped the search.
   */
  search(keyHash: number, beginMs: number, endMs: number, visit: (phyOffset: number) => boolean): boolean {
    let number = this.#validEntry(this.#slotValue(keyHash % this.#slotCount));
    while (number !== 0) {
      const { view, at } = this.#entry(number);
      const timestampMs = this.beginTimestamp + view.getInt32(at + 12) * 1000;
      // Entries store whole seconds, so the real timestamp may be up to a second later.
      if (view.getInt32(at) === keyHash && timestampMs + 999 >= beginMs && timestampMs <= endMs) {
        if (!visit(readInt64(view, at + 4))) return false;
      }
      const previous = this.#validEntry(view.getInt32(at + 16));
      // Chains only point backwards. A forward link is corruption and could loop forever.
      number = previous < number ? previous : 0;
    }
    return true;
  }

  /**
   * Allows messages from `offset` on to be indexed again after a log truncation. The header is written so that this
   * survives a crash.
   */
  reindexFrom(offset: number): void {
    if (this.endPhyOffset < offset) return;
    writeInt64(this.#headerView, 24, offset - 1);
    if (this.#slots === null) writeFully(this.#file, this.#header, 0, headerSize, 0);
    else this.write();
  }

  /** Writes pending changes without syncing: first entries, then slots, and last the header that counts them. */
  write(): void {
    if (this.#slots === null) return;
    this.#writeTail();
    const slots = this.#slots;
    for (let page = 0; page < this.#dirtyPages.length; page++) {
      if (this.#dirtyPages[page] === 0) continue;
      const from = page * slotPageSize;
      const bytes = new Uint8Array(slots.buffer, from, Math.min(slotPageSize, slots.byteLength - from));
      writeFully(this.#file, bytes, 0, bytes.length, headerSize + from);
    }
    this.#dirtyPages.fill(0);
    writeFully(this.#file, this.#header, 0, headerSize, 0);
  }

  /** Writes the buffered entries and returns a copy of the header, for `rewind`. */
  snapshot(): Buffer {
    this.#writeTail();
    return Buffer.from(this.#header);
  }

  /**
   * Restores the file to the header that `snapshot` returned, and drops the entries of messages from `endOffset` on.
   * The hash slots are rebuilt from the entries, so writes made after the snapshot have no effect on the result.
   */
  rewind(header: Uint8Array, endOffset = Infinity): void {
    this.#header.set(header);
    const slots = new DataView(new ArrayBuffer(4 * this.#slotCount));
    const bytes = Buffer.allocUnsafe(tailEntries * entrySize);
    const view = dataViewOf(bytes);
    const count = this.indexCount;
    let end = 1;
    for (let from = 1; from < count; from += tailEntries) {
      const size = Math.min(tailEntries, count - from) * entrySize;
      readFully(this.#file, bytes, 0, size, this.#entryPosition(from));
      let isChanged = false;
      for (let at = 0, number = from; at < size; at += entrySize, number++) {
        if (readInt64(view, at + 4) >= endOffset) continue;
        const slotAt = 4 * (view.getInt32(at) % this.#slotCount);
        const previous = slots.getInt32(slotAt);
        if (view.getInt32(at + 16) !== previous) {
          view.setInt32(at + 16, previous);
          isChanged = true;
        }
        slots.setInt32(slotAt, number);
        end = number + 1;
      }
      if (isChanged) writeFully(this.#file, bytes, 0, size, this.#entryPosition(from));
    }
    this.#headerView.setInt32(36, end);
    if (this.endPhyOffset >= endOffset) writeInt64(this.#headerView, 24, endOffset - 1);
    this.#slots = slots;
    this.#dirtyPages = new Uint8Array(Math.ceil(slots.byteLength / slotPageSize)).fill(1);
    this.#unreadPages = new Uint8Array(this.#dirtyPages.length);
    this.#tailFirst = end;
  }

  /**
   * After a crash, drops the possibly incomplete entries of messages from `offset` on. Returns whether any entries
   * remain.
   */
  truncateTo(offset: number): boolean {
    this.rewind(this.#header, offset);
    return this.indexCount > 1;
  }

  /** Writes a full file and releases its in-memory slots. */
  seal(): void {
    this.write();
    this.#slots = null;
    this.#dirtyPages = new Uint8Array(0);
  }

  close(): void {
    this.#file.close();
  }

  #allocateSlots(): DataView {
    this.#slots = new DataView(new ArrayBuffer(4 * this.#slotCount));
    this.#dirtyPages = new Uint8Array(Math.ceil(this.#slots.byteLength / slotPageSize));
    this.#unreadPages = new Uint8Array(this.#dirtyPages.length).fill(this.indexCount > 1 ? 1 : 0);
    return this.#slots;
  }

  #slotIn(slots: DataView, slotAt: number): number {
    const page = Math.floor(slotAt / slotPageSize);
    if (this.#unreadPages[page] === 1) {
      const from = page * slotPageSize;
      const bytes = Buffer.from(slots.buffer, from, Math.min(slotPageSize, slots.byteLength - from));
      readFully(this.#file, bytes, 0, bytes.length, headerSize + from);
      this.#unreadPages[page] = 0;
    }
    return slots.getInt32(slotAt);
  }

  #slotValue(slot: number): number {
    if (this.#slots !== null) return this.#slotIn(this.#slots, 4 * slot);
    const bytes = Buffer.alloc(4);
    readFully(this.#file, bytes, 0, 4, headerSize + 4 * slot);
    return bytes.readInt32BE();
  }

  /**
   * Returns `number` if it is the number of an existing entry, and otherwise 0. After a crash, a slot can point to an
   * entry that the header does not count.
   */
  #validEntry(number: number): number {
    return number > 0 && number < this.indexCount ? number : 0;
  }

  #entry(number: number): { view: DataView; at: number } {
    if (number >= this.#tailFirst) return { view: this.#tailView, at: (number - this.#tailFirst) * entrySize };
    const { first, view } = this.#page;
    const at = (number - first) * entrySize;
    return at >= 0 && at < view.byteLength ? { view, at } : this.#readPage(number);
  }

  /** Reads the page that ends with entry `last`, because searches move backwards. */
  #readPage(last: number): { view: DataView; at: number } {
    const first = Math.max(1, last + 1 - pageEntries);
    const bytes = Buffer.alloc((last + 1 - first) * entrySize);
    readFully(this.#file, bytes, 0, bytes.length, this.#entryPosition(first));
    this.#page = { first, view: dataViewOf(bytes) };
    return { view: this.#page.view, at: bytes.length - entrySize };
  }

  #entryPosition(number: number): number {
    return headerSize + 4 * this.#slotCount + entrySize * number;
  }

  #tailRoom(number: number): number {
    if (number - this.#tailFirst === tailEntries) this.#writeTail();
    return (number - this.#tailFirst) * entrySize;
  }

  #writeTail(): void {
    const count = this.indexCount - this.#tailFirst;
    writeFully(this.#file, this.#tail, 0, count * entrySize, this.#entryPosition(this.#tailFirst));
    this.#tailFirst = this.indexCount;
  }
}
