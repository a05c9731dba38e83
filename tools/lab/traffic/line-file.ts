import { createWriteStream, type WriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { Inconclusive } from '../../base/errors.ts';

/** Appends one JSON line per row. Rows from the same turn of the event loop are batched into one write. */
export class LineFile {
  readonly #file: string;
  readonly #stream: WriteStream;
  #text = '';
  #failure: Error | null = null;

  constructor(file: string) {
    this.#file = file;
    // Without an error listener, a full disk would crash the whole run instead of failing this scenario.
    this.#stream = createWriteStream(file).on('error', (error) => (this.#failure ??= error));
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
    this.#stream.end();
    await finished(this.#stream).catch((error: Error) => (this.#failure ??= error));
    this.assertWritten();
  }

  #write(): void {
    if (this.#text !== '' && this.#failure === null) this.#stream.write(this.#text);
    this.#text = '';
  }
}
