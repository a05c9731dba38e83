import { javaDoubleText } from '../base/java-double.ts';
import { javaError } from './filter-error.ts';

/** A numeric literal with its Java type, which determines how a property is parsed when compared with it. */
export type JavaNumber =
  { readonly type: 'int' | 'double'; readonly value: number } | { readonly type: 'long'; readonly value: bigint };

/** The value of an operand. Null means unknown, and properties are strings. */
export type FilterValue = null | boolean | string | JavaNumber;

const longMax = 2n ** 63n - 1n;

/** Parses an integer literal. Throws `FilterError` if it exceeds 64 bits. */
export function parseIntegerLiteral(image: string): JavaNumber {
  const digits = image.replace(/[lL]$/, '');
  const value = BigInt(digits);
  if (value > longMax) throw javaError('NumberFormatException', `For input string: "${digits}"`);
  return value <= 2147483647n ? { type: 'int', value: Number(value) } : { type: 'long', value };
}

/**
 * Parses a floating-point literal. Throws `FilterError` outside the positive double range; Apache RocketMQ also rejects
 * 0.0.
 */
export function parseFloatLiteral(image: string): JavaNumber {
  const value = Number(image);
  if (value > Number.MAX_VALUE) throw javaError('RuntimeException', `${image} is greater than 1.7976931348623157E308`);
  if (value < Number.MIN_VALUE) throw javaError('RuntimeException', `${image} is less than 4.9E-324`);
  return { type: 'double', value };
}

/** Formats a value as Java prints it. */
export function formatFilterValue(value: FilterValue): string {
  if (value === null || typeof value !== 'object') return String(value);
  return value.type === 'double' ? javaDoubleText(value.value) : String(value.value);
}

export function negateNumber(number: JavaNumber): JavaNumber {
  if (number.type === 'long') return { type: 'long', value: -number.value };
  return { type: number.type, value: number.type === 'int' ? 0 - number.value : -number.value };
}

/**
 * Compares two values like Java, and returns a negative number, 0 or a positive number. A string is converted to the
 * type of the other operand. Throws `FilterError` if the conversion fails. As in Apache RocketMQ, it also throws if
 * `left` is a boolean and `right` is a string.
 */
export function compareFilterValues(left: NonNullable<FilterValue>, right: NonNullable<FilterValue>): number {
  if (typeof left === 'string')
    return typeof right === 'string' ? order(left, right) : compareFilterValues(readAs(left, right), right);
  if (typeof right === 'string') {
    if (typeof left === 'boolean') throw booleanToStringCastError();
    return compareFilterValues(left, readAs(right, left));
  }
  if (typeof left === 'boolean') return typeof right === 'boolean' ? Number(left) - Number(right) : -1;
  if (typeof right === 'boolean') return -1;
  if (left.type === 'double' || right.type === 'double') return compareDoubles(Number(left.value), Number(right.value));
  return order(left.value, right.value);
}

/** Compares two strings as doubles. Throws `FilterError` if either is not a number. */
export function compareAsNumbers(left: string, right: string): number {
  return compareDoubles(readDouble(left), readDouble(right));
}

function order<T extends string | number | bigint>(left: T, right: T): number {
  if (left === right) return 0;
  return left < right ? -1 : 1;
}

/** Java's `Double.compare`: -0.0 sorts before 0.0, and NaN after everything. */
function compareDoubles(left: number, right: number): number {
  if (left < right) return -1;
  if (left > right) return 1;
  if (Object.is(left, right)) return 0;
  if (Number.isNaN(left) || Number.isNaN(right)) return Number.isNaN(left) ? 1 : -1;
  if (left !== 0) return 0;
  return Object.is(left, -0) ? -1 : 1;
}

function readAs(text: string, other: boolean | JavaNumber): boolean | JavaNumber {
  if (typeof other === 'boolean') return text.toLowerCase() === 'true';
  if (other.type === 'double') return { type: 'double', value: readDouble(text) };
  return other.type === 'int' ? { type: 'int', value: readInt(text) } : { type: 'long', value: readLong(text) };
}

function readInt(text: string): number {
  const value = Number(integerDigits(text));
  if (value > 2147483647 || value < -2147483648) throw notANumber(text);
  return value;
}

function readLong(text: string): bigint {
  const value = BigInt(integerDigits(text));
  if (BigInt.asIntN(64, value) !== value) throw notANumber(text);
  return value;
}

/** Normalizes an integer to ASCII digits, because Java accepts any Unicode digits. */
function integerDigits(text: string): string {
  if (/^[+-]?\d+$/.test(text)) return text.startsWith('+') ? text.slice(1) : text;
  if (!/^[+-]?\p{Nd}+$/u.test(text)) throw notANumber(text);
  return integerDigits(text.replace(/[^+\-\d]/gu, (digit) => String(digitValue(digit.codePointAt(0)!))));
}

/**
 * Returns the value, 0 to 9, of a Unicode digit. This relies on the ten digits of each script having consecutive code
 * points.
 */
function digitValue(codePoint: number): number {
  let value = 0;
  while (/\p{Nd}/u.test(String.fromCodePoint(codePoint - value - 1)) && value < 9) value++;
  return value;
}

// The formats of Java's decimal and hexadecimal doubles. The patterns are unambiguous, which avoids quadratic
// backtracking on long non-numeric values.
const decimal = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?$/;
const hexadecimal = /^([+-]?)0[xX]([\da-fA-F]*)(?:\.([\da-fA-F]*))?[pP]([+-]?\d+)$/;

/** Parses like Java's `Double.valueOf`, which allows surrounding whitespace and a suffix as in `1.0d`. */
function readDouble(text: string): number {
  const trimmed = javaTrim(text);
  if (trimmed === '') throw conversionError('empty String');
  const special = /^([+-]?)(NaN|Infinity)$/.exec(trimmed);
  if (special !== null) return Number(special[2]) * (special[1] === '-' ? -1 : 1);
  const number = trimmed.replace(/[fFdD]$/, '');
  if (decimal.test(number)) return Number(number);
  const [, sign, whole = '', fraction = '', exponent] = hexadecimal.exec(number) ?? [];
  if (whole + fraction === '') throw notANumber(text);
  const magnitude = Number(BigInt(`0x${whole}${fraction}`)) * 2 ** (Number(exponent) - 4 * fraction.length);
  return sign === '-' ? -magnitude : magnitude;
}

/** Java's `String.trim`: strips spaces and control characters. */
function javaTrim(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && text[start]! <= ' ') start++;
  while (end > start && text[end - 1]! <= ' ') end--;
  return text.slice(start, end);
}

function notANumber(text: string): Error {
  return conversionError(`For input string: "${text}"`);
}

function conversionError(message: string): Error {
  return javaError('RuntimeException', `java.lang.NumberFormatException: ${message}`);
}

function booleanToStringCastError(): Error {
  const where = "(java.lang.Boolean and java.lang.String are in module java.base of loader 'bootstrap')";
  return javaError('ClassCastException', `class java.lang.Boolean cannot be cast to class java.lang.String ${where}`);
}
