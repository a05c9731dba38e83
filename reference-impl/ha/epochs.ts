import type { Disk } from '../base/disk.ts';
import { type EpochStart, appendEpoch, dropEpochsEndingBefore, dropEpochsFrom, dropStartsFrom } from './epoch-list.ts';
import { readEpochFile, writeEpochFile } from './epoch-file.ts';

/** A broker's epoch list, cached in memory. Every change is durable when the call returns. */
export class PersistentEpochList {
  readonly #disk: Disk;
  readonly #path: string;
  #list: readonly EpochStart[];

  /** Loads the list from `path` (`storePathEpochFile`). Throws STORE_CORRUPT. */
  constructor(disk: Disk, path: string) {
    this.#disk = disk;
    this.#path = path;
    this.#list = readEpochFile(disk, path);
  }

  get list(): readonly EpochStart[] {
    return this.#list;
  }

  get lastEpoch(): number {
    return this.#list.at(-1)?.epoch ?? -1;
  }

  /**
   * Appends an entry to the list. Returns false, and changes nothing, if the epochs or start offsets would no longer
   * ascend.
   */
  append(entry: EpochStart): boolean {
    const longer = appendEpoch(this.#list, entry);
    if (longer !== null) this.#replace(longer);
    return longer !== null;
  }

  /**
   * Starts `epoch` at `endOffset`, the end of the log, and returns the epoch's start offset. If this broker was already
   * master in that epoch before a restart, the existing entry is kept so that replicas can still match it.
   */
  beginAsMaster(epoch: number, endOffset: number): number {
    const last = this.#list.at(-1);
    if (last?.epoch === epoch && last.startOffset <= endOffset) return last.startOffset;
    this.#replace([...dropStartsFrom(dropEpochsFrom(this.#list, epoch), endOffset), { epoch, startOffset: endOffset }]);
    return endOffset;
  }

  truncateTo(offset: number): void {
    this.#replace(dropStartsFrom(this.#list, offset));
  }

  dropBefore(minOffset: number): void {
    this.#replace(dropEpochsEndingBefore(this.#list, minOffset));
  }

  #replace(list: readonly EpochStart[]): void {
    if (list.length === this.#list.length && list.every((entry, i) => entry === this.#list[i])) return;
    // Write the file first, so that a failed write leaves the list unchanged.
    writeEpochFile(this.#disk, this.#path, list);
    this.#list = list;
  }
}
