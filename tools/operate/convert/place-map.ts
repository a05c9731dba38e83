import { closeSync, ftruncateSync, openSync, readSync, writeSync } from 'node:fs';

// The file holds 16-byte pairs in ascending order:  0 old offset f64 | 8 new offset f64

const pairBytes = 16;
/** The number of newest pairs kept in memory. They are looked up most often. */
const recentMax = 65536;

/**
 * Maps old log offsets to new ones, for the records that are referenced by offset from elsewhere. The map is stored in
 * a file, so its memory use is constant.
 */
export class OffsetMap {
  readonly #fd: number;
  readonly #recent = new Float64Array(2 * recentMax);
  #written: number;
  #count: number;

  /**
   * Opens the map's file.
   * @param count the number of valid pairs in the file; later pairs come from an interrupted run and are discarded
   */
  constructor(path: string, count: number) {
    this.#fd = openSync(path, count === 0 ? 'w+' : 'r+');
    ftruncateSync(this.#fd, count * pairBytes);
    this.#written = count;
    this.#count = count;
  }

  get count(): number {
    return this.#count;
  }

  /** Adds a pair. Both offsets must be greater than those of every earlier call. */
  add(oldPlace: number, newPlace: number): void {
    if (this.#count - this.#written === recentMax) this.write();
    const at = 2 * (this.#count - this.#written);
    this.#recent[at] = oldPlace;
    this.#recent[at + 1] = newPlace;
    this.#count++;
  }

  /** The new offset of a record; undefined if the record has expired from the log. */
  find(oldPlace: number): number | undefined {
    const pair = new Float64Array(2);
    let low = 0;
    let high = this.#count;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      this.#read(middle, pair);
      if (pair[0] === oldPlace) return pair[1];
      if (pair[0]! < oldPlace) low = middle + 1;
      else high = middle;
    }
    return undefined;
  }

  /** Writes the buffered pairs to the file, without fsync. */
  write(): void {
    const bytes = new Uint8Array(this.#recent.buffer, 0, (this.#count - this.#written) * pairBytes);
    for (let done = 0; done < bytes.length;) {
      done += writeSync(this.#fd, bytes, done, bytes.length - done, this.#written * pairBytes + done);
    }
    this.#written = this.#count;
  }

  close(): void {
    closeSync(this.#fd);
  }

  #read(number: number, pair: Float64Array): void {
    if (number >= this.#written) {
      const at = 2 * (number - this.#written);
      pair[0] = this.#recent[at]!;
      pair[1] = this.#recent[at + 1]!;
    } else readSync(this.#fd, new Uint8Array(pair.buffer), 0, pairBytes, number * pairBytes);
  }
}
