import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { encodeEntry, encodeSegmentEndMarker } from '../../../reference-impl/dledger/entry-format.ts';
import { blankMagic } from '../../../reference-impl/message/record.ts';
import { entryHeaderBytes, nextEntryPosition } from '../../../reference-impl/raft/entry.ts';

/** An in-memory DLedger log, built frame by frame independently of the reference server's store. */
export class OldLog {
  end = 0;
  readonly #segmentBytes: number;
  readonly #segments = new Map<number, Buffer>();
  /** Where the plain part ends: `Infinity` before the switch to DLedger. */
  #divided = 0;
  #index = 0;

  constructor(segmentBytes: number, beginsPlain: boolean) {
    this.#segmentBytes = segmentBytes;
    if (beginsPlain) this.#divided = Infinity;
  }

  get isPlain(): boolean {
    return this.end < this.#divided;
  }

  /** Simulates a restart of the broker with enableDLegerCommitLog=true. */
  switchToDledger(): void {
    if (this.end % this.#segmentBytes !== 0) this.#close();
    this.#divided = this.end;
  }

  /** @param record encodes the record for the given log offset */
  append(term: number, size: number, record: (place: number) => Buffer): number {
    const headerBytes = this.isPlain ? 0 : entryHeaderBytes;
    const position = nextEntryPosition(this.end, size + headerBytes, this.#segmentBytes);
    if (position > this.end) this.#close();
    const body = record(position + headerBytes);
    this.#put(this.isPlain ? body : encodeEntry({ index: this.#index++, term, pos: position, body }));
    return position + headerBytes;
  }

  /** Simulates a torn write by putting a partial entry after the end of the log. */
  tear(entry: Buffer): void {
    const at = this.end % this.#segmentBytes;
    if (at + entry.length <= this.#segmentBytes) entry.copy(this.#segment(), at);
  }

  /** Writes the files, omitting the first `deletedSegments` as if they had expired. Returns the log's first offset. */
  write(root: string, deletedSegments: number): number {
    // The last segment always stays.
    const begin = Math.min(deletedSegments * this.#segmentBytes, Math.max(...this.#segments.keys()));
    mkdirSync(path.join(root, 'dledger-n0', 'data'), { recursive: true });
    mkdirSync(path.join(root, 'commitlog'));
    for (const [start, bytes] of this.#segments) {
      const folder = start < this.#divided ? 'commitlog' : 'dledger-n0/data';
      if (start >= begin) writeFileSync(path.join(root, folder, String(start).padStart(20, '0')), bytes);
    }
    const last = this.#index - 1;
    writeFileSync(path.join(root, 'dledger-n0', 'checkpoint'), `committedIndex=${last}\nendIndex=${last}\n`);
    return begin;
  }

  #close(): void {
    const left = this.#segmentBytes - (this.end % this.#segmentBytes);
    const mark = encodeSegmentEndMarker(left);
    if (this.isPlain) {
      mark.writeInt32BE(left, 0);
      mark.writeInt32BE(blankMagic, 4);
    }
    this.#put(mark);
    this.end += left - mark.length;
  }

  #put(frame: Buffer): void {
    frame.copy(this.#segment(), this.end % this.#segmentBytes);
    this.end += frame.length;
  }

  #segment(): Buffer {
    const start = this.end - (this.end % this.#segmentBytes);
    const segment = this.#segments.get(start) ?? Buffer.alloc(this.#segmentBytes);
    this.#segments.set(start, segment);
    return segment;
  }
}
