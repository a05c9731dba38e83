import { appendFileSync, closeSync, openSync } from 'node:fs';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { Inconclusive } from '../../base/errors.ts';

/** Appends one JSON line per row. Rows from the same turn of the event loop are batched into one write. */
export class JsonLinesWriter {
  readonly #file: string;
  #descriptor: number | undefined;
  #text = '';
  #failure: Error | null = null;

  constructor(file: string) {
    this.#file = file;
    this.#attempt(() => (this.#descriptor = openSync(file, 'w')));
  }

  append(row: object): void {
    if (this.#text === '') setImmediate(() => this.#write());
    this.#text += `${JSON.stringify(row)}\n`;
  }

  assertWritten(): void {
    if (this.#failure === null) return;
    const text = `${this.#file} could not be written: ${errorText(this.#failure)}. Free space on that disk, or choose another folder, and run again.`;
    throw new Inconclusive(text, { cause: this.#failure });
  }

  async close(): Promise<void> {
    this.#write();
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
    this.assertWritten();
  }

  #write(): void {
    if (this.#text !== '' && this.#descriptor !== undefined)
      this.#attempt(() => appendFileSync(this.#descriptor!, this.#text));
    this.#text = '';
  }

  /**
   * Runs a file operation and saves its error for `assertWritten`, so that a full disk fails this scenario without
   * crashing the whole run.
   */
  #attempt(work: () => unknown): void {
    try {
      if (this.#failure === null) work();
    } catch (thrown) {
      this.#failure = thrown as Error;
    }
  }
}
