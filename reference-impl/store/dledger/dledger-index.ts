import { dataViewOf } from '../../base/bytes.ts';
import type { SegmentedBytes } from '../../dledger/disk.ts';
import { decodeIndexUnit, type EntryLocation, indexUnitBytes, writeIndexUnit } from '../../dledger/entry-format.ts';

export const indexSegmentBytes = 167772160;
const recentMax = 4096;
const pendingMax = 4096;
const readAheadUnits = 4096;

/**
 * Maps the entry indexes of a DLedger commit log to positions, using the index files (see dledger/entry-format.ts) and
 * a cache of recent entries. Units are written in batches, and recovery rebuilds any that a crash lost.
 */
export class DLedgerIndex {
  readonly #bytes: SegmentedBytes;
  /** Cache of the most recent entries, with consecutive indexes, including unwritten ones. */
  #recent: EntryLocation[] = [];
  #unwritten: EntryLocation[] = [];
  #ahead: { readonly from: number; readonly units: Buffer } = { from: 0, units: Buffer.alloc(0) };

  constructor(bytes: SegmentedBytes) {
    this.#bytes = bytes;
  }

  /** Returns the location of entry `index`, or undefined if its unit is missing or has another index. */
  at(index: number): EntryLocation | undefined {
    const first = this.#recent[0];
    if (first !== undefined && index >= first.index) return this.#recent[index - first.index];
    if (index < 0) return undefined;
    const unit = this.#bytes.read(index * indexUnitBytes, indexUnitBytes);
    const place = unit.length === indexUnitBytes ? decodeIndexUnit(unit) : null;
    return place?.index === index ? place : undefined;
  }

  push(place: EntryLocation): void {
    this.#remember(place);
    this.#willWrite(place);
  }

  #remember(place: EntryLocation): void {
    this.#recent.push(place);
    if (this.#recent.length > 2 * recentMax) this.#recent = this.#recent.slice(-recentMax);
  }

  #willWrite(place: EntryLocation): void {
    this.#unwritten.push(place);
    if (this.#unwritten.length === pendingMax) this.write();
  }

  /**
   * Adds an entry's location during recovery. Unlike `push`, it does not write the index unit if the unit on disk is
   * already correct.
   */
  confirm(place: EntryLocation): void {
    const known = this.#readAhead(place.index);
    const same = known?.index === place.index && known.pos === place.pos && known.size === place.size;
    this.#remember(place);
    if (!same || known.term !== place.term) this.#willWrite(place);
  }

  #readAhead(index: number): EntryLocation | null {
    if (index < this.#ahead.from || index >= this.#ahead.from + this.#ahead.units.length / indexUnitBytes) {
      this.#ahead = { from: index, units: this.#bytes.read(index * indexUnitBytes, readAheadUnits * indexUnitBytes) };
    }
    const at = (index - this.#ahead.from) * indexUnitBytes;
    const unit = this.#ahead.units.subarray(at, at + indexUnitBytes);
    return unit.length === indexUnitBytes ? decodeIndexUnit(unit) : null;
  }

  /** Writes the pending units, with one write per index segment. */
  write(): void {
    const places = this.#unwritten;
    this.#unwritten = [];
    for (let from = 0; from < places.length;) from = this.#writeRun(places, from);
  }

  cut(index: number): void {
    const keep = (places: readonly EntryLocation[]) => places.filter((place) => place.index < index);
    this.#recent = keep(this.#recent);
    this.#unwritten = keep(this.#unwritten);
    if (index === 0) this.#bytes.clear();
    else this.#bytes.cutDurably(index * indexUnitBytes);
  }

  /** Deletes the index segments that hold only entries before `index`. */
  forgetBefore(index: number): void {
    while ((this.#bytes.all[1]?.startOffset ?? Infinity) <= index * indexUnitBytes) this.#bytes.deleteFirst();
  }

  /** Writes a run of consecutive units within one segment, and returns the array index after it. */
  #writeRun(places: readonly EntryLocation[], from: number): number {
    const position = places[from]!.index * indexUnitBytes;
    const room = (indexSegmentBytes - (position % indexSegmentBytes)) / indexUnitBytes;
    let count = 1;
    while (count < room && places[from + count]?.index === places[from]!.index + count) count++;
    const bytes = Buffer.allocUnsafe(count * indexUnitBytes);
    const view = dataViewOf(bytes);
    for (let i = 0; i < count; i++) writeIndexUnit(view, i * indexUnitBytes, places[from + i]!);
    this.#bytes.write(position, bytes);
    return from + count;
  }
}
