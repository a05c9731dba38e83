import { SwitchlabError } from '../base/errors.ts';
import type { ExtFields } from './types.ts';

/**
 * The type of a field in a custom header (Java's `CommandCustomHeader`). On the wire every value is a string: `int` and
 * `long` are decimal, and a `boolean` is true only for a case-insensitive "true". Like the Java decoder, `decodeHeader`
 * accepts missing fields (see docs/development/formats.md) and returns null for them. Handlers call `required` for the
 * fields that they need.
 */
export type HeaderFieldType = 'string' | 'int' | 'long' | 'boolean';
export type HeaderSchema = Readonly<Record<string, HeaderFieldType>>;

type FieldValue = { string: string; int: number; long: number; boolean: boolean };

/** A decoded header. Fields that are absent or malformed are null. */
export type DecodedHeader<S extends HeaderSchema> = { [K in keyof S]: FieldValue[S[K]] | null };

/** Header values to encode. Null and undefined fields are omitted. */
export type HeaderInit<S extends HeaderSchema> = { [K in keyof S]?: FieldValue[S[K]] | null };

const decimal = /^[+-]?\d+$/;
const intMax = 2147483647;
const longMax = 2 ** 63;
/** The largest double that fits in a Java long. */
const longMaxDouble = 2 ** 63 - 1024;

/** Decodes the fields of `schema`. A malformed number becomes null, as in the generic Java decoder. */
export function decodeHeader<S extends HeaderSchema>(schema: S, extFields: ExtFields | null): DecodedHeader<S> {
  const header: Record<string, unknown> = {};
  for (const name in schema) header[name] = decodeField(schema[name]!, extFields?.[name]);
  return header as DecodedHeader<S>;
}

function decodeField(type: HeaderFieldType, text: string | undefined): unknown {
  if (text === undefined) return null;
  if (type === 'string') return text;
  if (type === 'boolean') return text.toLowerCase() === 'true';
  if (!decimal.test(text)) return null;
  const value = Number(text);
  const max = type === 'int' ? intMax : longMax;
  if (value > max || value < -max - 1) return null;
  return Math.min(value, longMaxDouble);
}

/** Encodes the fields that have a value, in schema order. */
export function encodeHeader<S extends HeaderSchema>(schema: S, values: HeaderInit<S>): ExtFields {
  const extFields: ExtFields = {};
  for (const name in schema) {
    const value = values[name];
    if (value !== null && value !== undefined) extFields[name] = String(value);
  }
  return extFields;
}

/**
 * Returns a header field's value. Throws HEADER_FIELD_ILLEGAL, which becomes a SYSTEM_ERROR response, if it is null.
 */
export function required<T>(value: T | null, name: string): T {
  if (value === null) throw new SwitchlabError('HEADER_FIELD_ILLEGAL', `Header field "${name}" is missing or illegal.`);
  return value;
}

/** Formats a nullable string as Java's string concatenation does, with "null" for a missing value. */
export function textOrNullLiteral(value: string | null): string {
  return value ?? 'null';
}

export interface CommandDefinition<Q extends HeaderSchema, R extends HeaderSchema> {
  readonly code: number;
  readonly request: Q;
  readonly response: R;
}

/**
 * Declares a command. In the comments in `commands/`, "ext" lists the header fields, where `!` marks a required field
 * and `?` an optional one.
 */
export function defineCommand<const Q extends HeaderSchema, const R extends HeaderSchema>(
  command: CommandDefinition<Q, R>,
): CommandDefinition<Q, R> {
  return command;
}
