import { isUtf8 } from 'node:buffer';
import { encodingOf } from '../../../../base/input/decoded.ts';

/** A text file whose lines can be changed while all other bytes are preserved. */
export interface EditableTextFile {
  /**
   * The lines, including their line endings. If the file has a non-Unicode encoding such as GBK, each character of
   * these strings represents one byte.
   */
  readonly lines: readonly string[];
  readonly lineEnd: string;
  /** Takes a line that was edited as UTF-8, and restores the original bytes of its non-ASCII characters. */
  restored(edited: string, original: string): string;
  /** Encodes the lines in the file's original encoding, with its byte order mark. */
  encode(lines: readonly string[]): Buffer;
}

const nonAscii = /[^\0-\x7f]+/g;

export function decodeEditableTextFile(bytes: Buffer): EditableTextFile {
  const unicode = encodingOf(bytes);
  const markSize = unicode !== 'utf-8' ? 2 : bytes.toString('latin1', 0, 3) === '\xef\xbb\xbf' ? 3 : 0;
  const isUnicode = unicode !== 'utf-8' || isUtf8(bytes);
  const text = isUnicode ? new TextDecoder(unicode).decode(bytes) : bytes.toString('latin1', markSize);
  return {
    lines: text.match(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+/g) ?? [],
    lineEnd: /\r\n?|\n/.exec(text)?.[0] ?? '\n',
    restored(edited, original) {
      const runs = original.match(nonAscii) ?? [];
      return isUnicode ? edited : edited.replaceAll(nonAscii, (run) => runs.shift() ?? run);
    },
    encode(lines) {
      const body = Buffer.from(lines.join(''), unicode !== 'utf-8' ? 'utf16le' : isUnicode ? 'utf8' : 'latin1');
      return Buffer.concat([bytes.subarray(0, markSize), unicode === 'utf-16be' ? body.swap16() : body]);
    },
  };
}
