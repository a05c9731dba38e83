import type { KeySpec } from './key-table.ts';
import { covers, versionOf } from './releases.ts';

/** From here on RocketMQ cuts blanks off a text; before, they are part of it. */
const cutsBlanks = '5.2.0-';

type Convert = (text: string, release: string, words: readonly string[]) => unknown;

const converts: Readonly<Record<KeySpec<unknown>['kind'], Convert>> = {
  int: (text) => integer(text, 2n ** 31n),
  long: (text) => integer(text, 2n ** 63n),
  double: (text) => (javaDouble.test(javaTrim(text)) ? Number.parseFloat(javaTrim(text)) : undefined),
  boolean: (text) => text.toLowerCase() === 'true',
  string: readText,
  enum: enumWord,
};

/** One value as a release converts it to the type of its key, undefined when Java fails to and the default is used. */
export function convertValue({ kind, words = [] }: KeySpec<unknown>, text: string, release: string): unknown {
  return converts[kind](text, release, words);
}

/** What a key that takes a text gets of it. */
export function readText(text: string, release: string): string {
  return covers(cutsBlanks, versionOf(release)) ? javaTrim(text) : text;
}

/** `String.trim`: everything up to U+0020, so a no-break space stays. */
export function javaTrim(text: string): string {
  let [start, end] = [0, text.length];
  while (start < end && text[start]! <= ' ') start++;
  while (start < end && text[end - 1]! <= ' ') end--;
  return text.slice(start, end);
}

/** What `Double.parseDouble` takes, hexadecimal and named values apart. */
const javaDouble = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?[df]?$/i;

/** `Integer.parseInt` and `Long.parseLong`: digits of any script, no blanks, nothing beyond the type. */
function integer(text: string, limit: bigint): number | undefined {
  const digits = text.replaceAll(/\p{Nd}/gu, asciiDigit);
  if (!/^[+-]?\d+$/.test(digits)) return undefined;
  const value = BigInt(digits.replace('+', ''));
  return value < limit && value >= -limit ? Number(value) : undefined;
}

/** Unicode has the ten digits of a script in a row, from a code that ends in 0 or 6. Java takes those of one char only. */
function asciiDigit(digit: string): string {
  if (digit <= '9' || digit.length > 1) return digit;
  const code = digit.charCodeAt(0);
  const zero = code & ~15;
  return String(/\p{Nd}/u.test(String.fromCharCode(zero)) ? code - zero : code - zero - 6);
}

/** A word of the enum, or its number as exporter types are also written. */
function enumWord(text: string, release: string, words: readonly string[]): string | undefined {
  const word = readText(text, release);
  if (words.includes(word)) return word;
  return words.includes('OTLP_GRPC') && /^[0-3]$/.test(text) ? words[Number(text)] : undefined;
}
