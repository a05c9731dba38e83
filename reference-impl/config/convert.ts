import type { KeySpec } from './key-table.ts';
import { isVersionInRanges, resolveReleaseVersion } from './releases.ts';

/** The releases that trim string values. Earlier releases keep the whitespace. */
const releasesThatTrim = '5.2.0-';

type Convert = (text: string, release: string, words: readonly string[]) => unknown;

const converts: Readonly<Record<KeySpec<unknown>['kind'], Convert>> = {
  int: (text) => integer(text, 2n ** 31n),
  long: (text) => integer(text, 2n ** 63n),
  double: (text) => (javaDouble.test(javaTrim(text)) ? Number.parseFloat(javaTrim(text)) : undefined),
  boolean: (text) => text.toLowerCase() === 'true',
  string: readStringValue,
  enum: enumWord,
};

/**
 * Converts a value to the type of its key as `release` does. Returns undefined if Java's conversion fails, so the
 * default applies.
 */
export function convertSettingValue({ kind, words = [] }: KeySpec<unknown>, text: string, release: string): unknown {
  return converts[kind](text, release, words);
}

/** Returns the value of a string key as `release` reads it, trimmed or verbatim. */
export function readStringValue(text: string, release: string): string {
  return isVersionInRanges(releasesThatTrim, resolveReleaseVersion(release)) ? javaTrim(text) : text;
}

/** Java's `String.trim`: removes characters up to U+0020, so a no-break space is kept. */
export function javaTrim(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && text[start]! <= ' ') start++;
  while (start < end && text[end - 1]! <= ' ') end--;
  return text.slice(start, end);
}

/** The syntax that Java's `Double.parseDouble` accepts, except for hexadecimal, NaN and Infinity. */
const javaDouble = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?[df]?$/i;

/**
 * Parses like Java's `Integer.parseInt` and `Long.parseLong`: any Unicode digits, no whitespace, and within the range
 * of the type.
 */
function integer(text: string, limit: bigint): number | undefined {
  const digits = text.replaceAll(/\p{Nd}/gu, asciiDigit);
  if (!/^[+-]?\d+$/.test(digits)) return undefined;
  const value = BigInt(digits.replace('+', ''));
  return value < limit && value >= -limit ? Number(value) : undefined;
}

/**
 * Converts a Unicode digit to ASCII. The ten digits of a script are consecutive and start at a code point ending in hex
 * 0 or 6. Java accepts only digits that fit one UTF-16 code unit.
 */
function asciiDigit(digit: string): string {
  if (digit <= '9' || digit.length > 1) return digit;
  const code = digit.charCodeAt(0);
  const zero = code & ~15;
  return String(/\p{Nd}/u.test(String.fromCharCode(zero)) ? code - zero : code - zero - 6);
}

/** Parses an enum constant by name. Metrics exporter types may also be given by number. */
function enumWord(text: string, release: string, words: readonly string[]): string | undefined {
  const word = readStringValue(text, release);
  if (words.includes(word)) return word;
  return words.includes('OTLP_GRPC') && /^[0-3]$/.test(text) ? words[Number(text)] : undefined;
}
