import { dirname, join } from 'node:path';
import type { Disk, DiskFile } from './disk.ts';
import { SwitchlabError } from './errors.ts';
import { datasync, readFully, writeFully, zeroStaleData } from './file-io.ts';
import type { OpenFileCache } from './open-files.ts';

// A byte log stored in segments, like MappedFileQueue: files of equal size, preallocated as sparse zeros. Each is named
// by the offset of its first byte, in 20 decimal digits.

export function segmentPath(folder: string, startOffset: number): string {
  return join(folder, String(startOffset).padStart(20, '0'));
}

export class Segment {
  readonly path: string;
  readonly startOffset: number;
  readonly endOffset: number;
  readonly #files: OpenFileCache;

  constructor(files: OpenFileCache, path: string, startOffset: number, size: number) {
    this.#files = files;
    this.path = path;
    this.startOffset = startOffset;
    this.endOffset = startOffset + size;
  }

  get file(): DiskFile {
    return this.#files.open(this.path);
  }
}

export interface SegmentedLogOptions {
  /** The cache of open files, which several logs may share. */
  readonly files: OpenFileCache;
  /**
   * The folders that hold the segment files. A new segment goes to the first folder, unless `create` is given another
   * folder.
   */
  readonly folders: readonly string[];
  readonly segmentSize: number;
  /** A run of this many zero bytes marks the end of the data. Must exceed any run of zeros in valid content. */
  readonly zerosEnough?: number;
  /** Ignore files that are not named like segments, instead of failing. */
  readonly ignoresOthers?: boolean;
}

/** A contiguous sequence of segments. Positions are absolute, so deleting old segments does not change them. */
export class SegmentedLog {
  readonly segmentSize: number;
  readonly #files: OpenFileCache;
  readonly #folders: readonly string[];
  readonly #zerosEnough: number;
  readonly #all: Segment[];
  /** Segments written since their last sync. */
  readonly #unsynced = new Set<Segment>();
  /**
   * True until the first `cutDurably` if segments already existed. A killed process may have truncated the log only in
   * the page cache; the log then looks truncated, but still needs a sync.
   */
  #mayHaveUnsyncedCut: boolean;

  /** Loads the existing segments. Throws STORE_CORRUPT for a wrong name or size, or a gap. */
  constructor({ files, folders, segmentSize, zerosEnough = 65536, ignoresOthers = false }: SegmentedLogOptions) {
    this.segmentSize = segmentSize;
    this.#files = files;
    this.#folders = folders;
    this.#zerosEnough = zerosEnough;
    const found = findSegments(files.disk, folders, segmentSize, ignoresOthers);
    this.#all = found.map((path) => new Segment(files, path, startOf(path), segmentSize));
    this.#mayHaveUnsyncedCut = this.#all.length > 0;
  }

  /** All segments, in ascending order of offset. */
  get all(): readonly Segment[] {
    return this.#all;
  }

  get last(): Segment | undefined {
    return this.#all.at(-1);
  }

  at(position: number): Segment | undefined {
    const first = this.#all[0];
    return first && this.#all[Math.floor((position - first.startOffset) / this.segmentSize)];
  }

  /** Creates the segment for `position`, which must be the first segment or directly follow the last. */
  create(position: number, folder = this.#folders[0]!): Segment {
    const startOffset = position - (position % this.segmentSize);
    const segment = new Segment(this.#files, segmentPath(folder, startOffset), startOffset, this.segmentSize);
    if (this.#all.length === 0) this.#files.disk.makeDirectory(folder);
    this.#files.create(segment.path, this.segmentSize);
    this.#all.push(segment);
    return segment;
  }

  /** Reads up to `length` bytes, stopping at the end of the segment. Empty if no segment contains `position`. */
  read(position: number, length: number): Buffer {
    const segment = this.at(position);
    if (segment === undefined) return Buffer.alloc(0);
    const bytes = Buffer.allocUnsafe(Math.min(length, segment.endOffset - position));
    const count = readFully(segment.file, bytes, 0, bytes.length, position - segment.startOffset);
    return count === bytes.length ? bytes : bytes.subarray(0, count);
  }

  /** Writes `bytes[from, to)` without syncing, creating segments as needed. Throws on I/O errors. */
  write(position: number, bytes: Uint8Array, from = 0, to = bytes.length): void {
    for (let at = from; at < to;) {
      const start = position + at - from;
      const segment = this.at(start) ?? this.create(start);
      const end = Math.min(to, at + segment.endOffset - start);
      writeFully(segment.file, bytes, at, end, start - segment.startOffset);
      this.#unsynced.add(segment);
      at = end;
    }
  }

  /**
   * Truncates the log at `position`: deletes all later segments, and zeroes the rest of the segment that contains
   * `position`. Returns whether it zeroed any data.
   */
  cut(position: number): boolean {
    this.#deleteFrom(this.#all.findLastIndex(({ startOffset }) => startOffset <= position) + 1);
    const { last } = this;
    if (last === undefined || last.endOffset <= position) return false;
    if (last.startOffset === position) this.#files.markDirectoryUnsynced(dirname(last.path));
    const isCut = zeroStaleData(last.file, position - last.startOffset, this.segmentSize, this.#zerosEnough);
    if (isCut) this.#unsynced.add(last);
    return isCut;
  }

  /** Truncates and syncs, so that old data cannot reappear among later writes after a power failure. */
  cutDurably(position: number): void {
    const isCut = this.cut(position);
    const { last } = this;
    if (last !== undefined && (isCut || this.#mayHaveUnsyncedCut)) last.file.sync();
    if (last !== undefined && this.#mayHaveUnsyncedCut) {
      this.#files.markDirectoryUnsynced(dirname(last.path));
      this.#files.syncDirectories();
    }
    this.#mayHaveUnsyncedCut = false;
  }

  /** Deletes the oldest segment. On an I/O error, throws and keeps it in the list. */
  deleteFirst(): void {
    const first = this.#all[0]!;
    this.#delete(first);
    // Sync each deletion, so that a power failure cannot restore an older segment and leave a gap.
    this.#files.disk.syncDirectory(dirname(first.path));
    this.#all.shift();
  }

  /** Deletes all segments. The next one may start at any offset. */
  clear(): void {
    this.#deleteFrom(0);
  }

  /** Deletes all segments and their folders. */
  delete(): void {
    while (this.#all.length > 0) this.#delete(this.#all.pop()!);
    for (const folder of this.#folders) this.#files.disk.remove(folder);
  }

  /**
   * Includes the segments from `position` on in the next sync. A killed process may have left them in the page cache.
   */
  markUnsynced(position: number): void {
    for (const segment of this.#all.filter(({ endOffset }) => endOffset > position)) {
      this.#unsynced.add(segment);
      this.#files.markDirectoryUnsynced(dirname(segment.path));
    }
  }

  /** Returns and clears the unsynced segments. The caller must sync them. */
  takeUnsynced(): Segment[] {
    const segments = [...this.#unsynced];
    this.#unsynced.clear();
    return segments;
  }

  /** Syncs the segments one at a time off the event loop, and then the directories of new files. */
  async sync(segments: readonly Segment[] = this.takeUnsynced()): Promise<void> {
    for (const segment of segments) {
      // Skip a segment that was deleted in the meantime.
      if (this.at(segment.startOffset) === segment) await datasync(segment.file);
    }
    this.#files.syncDirectories();
  }

  syncNow(): void {
    for (const { file } of this.takeUnsynced()) file.sync();
    this.#files.syncDirectories();
  }

  /**
   * Deletes the segments from `index` on. The newest goes first, so that a crash leaves no gap. The folders are then
   * synced, so that the files cannot reappear.
   */
  #deleteFrom(index: number): void {
    const folders = new Set<string>();
    while (this.#all.length > index) {
      const segment = this.#all.pop()!;
      this.#delete(segment);
      folders.add(dirname(segment.path));
    }
    for (const folder of folders) this.#files.disk.syncDirectory(folder);
  }

  #delete(segment: Segment): void {
    this.#files.close(segment.path);
    this.#files.disk.remove(segment.path);
    this.#unsynced.delete(segment);
  }
}

/** Returns the segment paths in ascending order. Deletes an empty last file left by an interrupted creation. */
function findSegments(disk: Disk, folders: readonly string[], segmentSize: number, ignoresOthers: boolean): string[] {
  const paths = folders
    .flatMap((folder) => namesIn(disk, folder, ignoresOthers))
    .sort((a, b) => startOf(a) - startOf(b));
  const last = paths.at(-1);
  if (last !== undefined && disk.size(last) === 0) {
    disk.remove(last);
    paths.pop();
  }
  const start = startOf(paths[0] ?? '0');
  for (const [i, path] of paths.entries()) {
    const size = disk.size(path);
    if (size !== segmentSize) throw corrupt(`${path} has ${size} bytes instead of ${segmentSize}.`);
    const expected = start + i * segmentSize;
    if (startOf(path) !== expected || expected % segmentSize !== 0) {
      throw corrupt(`${path} does not start at a segment boundary behind the one before.`);
    }
  }
  return paths;
}

function namesIn(disk: Disk, folder: string, ignoresOthers: boolean): string[] {
  const names = disk.list(folder).filter((entry) => !entry.isDirectory);
  const other = names.find(({ name }) => !/^\d{20}$/.test(name));
  if (other !== undefined && !ignoresOthers) throw corrupt(`${join(folder, other.name)} is not named as a segment.`);
  return names.filter(({ name }) => /^\d{20}$/.test(name)).map(({ name }) => join(folder, name));
}

function startOf(path: string): number {
  return Number(path.slice(-20));
}

function corrupt(text: string): SwitchlabError {
  return new SwitchlabError('STORE_CORRUPT', text);
}
