import { SwitchlabError } from '../../../../reference-impl/base/errors.ts';
import { parseFastjson } from '../../../../reference-impl/base/fastjson.ts';

export type JsonFile =
  | { readonly content: unknown /** The text with comments blanked out. */; readonly plain: string }
  | { readonly why: string; readonly line: number };

/**
 * Matches strings, comments and control characters. Control characters, such as the zero bytes that a power failure
 * leaves in a file, are treated as whitespace.
 */
const stringOrOther = /"[^"\\]*(?:\\[^][^"\\]*)*"|'[^'\\]*(?:\\[^][^'\\]*)*'|\/\/.*|\/\*[^]*?\*\/|(?!\s)\p{Cc}/gu;

/** Parses JSON as RocketMQ's fastjson does, allowing comments, a byte-order mark, single quotes and extra commas. */
export function readFastjson(text: string): JsonFile {
  const plain = text
    .replace(/^\uFEFF/, ' ')
    .replaceAll(stringOrOther, (found) => (/^["']/.test(found) ? found : found.replaceAll(/./g, ' ')));
  if (plain.trim() === '') return { why: 'it has no content', line: 1 };
  try {
    return { content: parseFastjson(plain), plain };
  } catch (thrown) {
    if (!(thrown instanceof SwitchlabError)) throw thrown;
    const { position, what } = thrown.fields;
    return { why: String(what), line: plain.slice(0, Number(position)).split('\n').length };
  }
}
