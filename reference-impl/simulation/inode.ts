import type { Random } from '../base/random.ts';

/** A write at `position`, or if `bytes` is null a resize to `position`. */
export interface FileChange {
  readonly position: number;
  readonly bytes: Buffer | null;
}

/** Overwriting existing data is atomic per sector. */
const sectorBytes = 512;
const noBytes = Buffer.alloc(0);

/** A file's content in the page cache, and its durable content. */
export class Inode {
  seen = new Content();
  readonly isFolder: boolean;
  readonly #losesPower: boolean;
  #durable: Content;
  #pending: FileChange[] = [];

  constructor(losesPower: boolean, isFolder = false) {
    this.isFolder = isFolder;
    this.#losesPower = losesPower;
    this.#durable = losesPower ? new Content() : this.seen;
  }

  get durable(): Content {
    return this.#losesPower ? this.#durable : this.seen;
  }

  change(change: FileChange): void {
    this.seen.change(change);
    if (this.#losesPower) this.#pending.push(change);
  }

  /** Returns the unsynced changes, to pass to `keep` when a sync completes. */
  mark(): readonly FileChange[] {
    return [...this.#pending];
  }

  keep(changes: readonly FileChange[]): void {
    for (const change of changes) {
      const at = this.#pending.indexOf(change);
      // A later sync has already made this change durable.
      if (at === -1) continue;
      this.#pending.splice(at, 1);
      this.#durable.change(change);
    }
  }

  copy(): Inode {
    const copy = new Inode(this.#losesPower, this.isFolder);
    copy.seen = this.seen.copy();
    copy.#durable = this.#losesPower ? this.#durable.copy() : copy.seen;
    copy.#pending = [...this.#pending];
    return copy;
  }

  afterPowerLoss(random: Random): Inode {
    const left = new Inode(true, this.isFolder);
    left.seen = this.#durable.copy();
    // The kernel writes back whole sectors, so each sector stops at a random point in the sequence of writes.
    const settled = new Set<number>();
    for (const change of this.#pending) {
      // Size changes are metadata and are applied in order.
      if (change.bytes === null) left.seen.change(change);
      else
        for (const { sector, piece } of sectorsOf(change.position, change.bytes)) {
          if (random.int(4) === 0) settled.add(sector);
          if (!settled.has(sector)) left.seen.change(piece);
        }
    }
    left.#durable = left.seen.copy();
    return left;
  }
}

function* sectorsOf(position: number, bytes: Buffer): Generator<{ sector: number; piece: FileChange }> {
  for (let at = 0; at < bytes.length;) {
    const sector = Math.floor((position + at) / sectorBytes);
    const end = Math.min(bytes.length, (sector + 1) * sectorBytes - position);
    yield { sector, piece: { position: position + at, bytes: bytes.subarray(at, end) } };
    at = end;
  }
}

/** Returns the prefix of an interrupted write that takes effect. */
export function tearWrite(change: FileChange, before: Content, random: Random): FileChange {
  const { position, bytes } = change;
  if (bytes === null) return change;
  let length = random.int(bytes.length + 1);
  const end = position + length;
  const sector = end - (end % sectorBytes);
  const overwritten = before.read(sector, sectorBytes).some((byte, i) => byte !== 0 && sector + i >= position);
  if (overwritten) length = Math.max(0, sector - position);
  return { position, bytes: bytes.subarray(0, length) };
}

/** A file's bytes. The sparse tail after the last write reads as zeros and uses no memory. */
class Content {
  size = 0;
  #bytes = noBytes;
  /**
   * True if a copy of this content shares its buffer, which must then be copied before a change. Sharing saves work,
   * because each crash copies all files and few of them change afterwards.
   */
  #isShared = false;

  change({ position, bytes }: FileChange): void {
    if (this.#isShared) this.#bytes = Buffer.from(this.#bytes);
    this.#isShared = false;
    if (bytes === null) {
      this.#bytes.fill(0, Math.min(position, this.#bytes.length));
      this.size = position;
      return;
    }
    const end = position + bytes.length;
    if (end > this.#bytes.length) {
      // Use `allocUnsafe` because, unlike `alloc`, it takes small buffers from Node's pool.
      const longer = Buffer.allocUnsafe(Math.max(end, 2 * this.#bytes.length)).fill(0);
      longer.set(this.#bytes);
      this.#bytes = longer;
    }
    this.#bytes.set(bytes, position);
    this.size = Math.max(this.size, end);
  }

  /**
   * Reads `length` bytes at `position`. The result can be a view of the file's buffer, which the next change
   * overwrites.
   */
  read(position: number, length: number): Buffer {
    const stored = this.#bytes.subarray(position, position + length);
    return stored.length === length ? stored : Buffer.concat([stored], length);
  }

  copy(): Content {
    const copy = new Content();
    copy.size = this.size;
    copy.#bytes = this.#bytes;
    copy.#isShared = this.#isShared = true;
    return copy;
  }
}
