import { SwitchlabError, errorText } from '../../base/errors.ts';
import { parseFastjson } from '../../base/fastjson.ts';

/** The fields of a parsed JSON body. As in Java, the accessors below return a default for a missing field. */
export type BodyFields = Readonly<Record<string, unknown>>;

/** Parses a JSON body; an empty body has no fields. Throws BODY_MALFORMED, with `what` in the message. */
export function parseFields(body: Uint8Array | null, what: string): BodyFields {
  if (body === null || body.length === 0) return {};
  const text = Buffer.from(body.buffer, body.byteOffset, body.length).toString('utf8');
  try {
    return fieldsOf(parseFastjson(text), what);
  } catch (thrown) {
    throw new SwitchlabError('BODY_MALFORMED', `${what}: ${errorText(thrown)}`, { cause: thrown });
  }
}

/** Like `parseFields`, but also throws BODY_MALFORMED if the body is empty. */
export function parseRequiredBody(body: Uint8Array | null, what: string): BodyFields {
  if (body === null || body.length === 0) throw new SwitchlabError('BODY_MALFORMED', `${what} is missing.`);
  return parseFields(body, what);
}

/** Returns the fields of an object, or none for null or undefined. Throws BODY_MALFORMED for any other value. */
export function fieldsOf(value: unknown, what: string): BodyFields {
  if (value === null || value === undefined) return {};
  if (typeof value === 'object' && !Array.isArray(value)) return value as BodyFields;
  throw new SwitchlabError('BODY_MALFORMED', `${what} is not an object.`);
}

/** Reads a finite number, which may be encoded as a string. Throws BODY_MALFORMED for any other value. */
export function numberField(fields: BodyFields, name: string, fallback: number): number {
  const value = fields[name] ?? fallback;
  const number = typeof value === 'number' ? value : Number(typeof value === 'string' ? value : Number.NaN);
  if (!Number.isFinite(number)) throw new SwitchlabError('BODY_MALFORMED', `"${name}" is not a number.`);
  return number;
}

export function textField(fields: BodyFields, name: string): string | null {
  const value = fields[name] ?? null;
  return typeof value === 'string' || value === null ? value : JSON.stringify(value);
}

export function booleanField(fields: BodyFields, name: string): boolean {
  const value = fields[name];
  return value === true || (typeof value === 'string' && value.toLowerCase() === 'true');
}

/**
 * Reads a Java enum by case-insensitive name or by ordinal. Returns null for an unknown name, and throws BODY_MALFORMED
 * for an invalid ordinal.
 */
export function enumField<T extends string>(fields: BodyFields, name: string, constants: readonly T[]): T | null {
  const value = fields[name] ?? null;
  if (typeof value === 'string') return constants.find((known) => known.toLowerCase() === value.toLowerCase()) ?? null;
  if (value === null) return null;
  const constant = typeof value === 'number' ? constants[value] : undefined;
  if (constant === undefined)
    throw new SwitchlabError('BODY_MALFORMED', `"${name}" is none of ${constants.join(', ')}.`);
  return constant;
}

/** Reads a list of strings. A missing list is empty. */
export function readStringList(value: unknown, what: string): string[] {
  if (value === null || value === undefined) return [];
  if (!Array.isArray(value)) throw new SwitchlabError('BODY_MALFORMED', `${what} is not a list.`);
  return value.map(String);
}

export function readIntKeyedMap<V>(value: unknown, what: string, read: (member: unknown) => V): Map<number, V> {
  return new Map(Object.entries(fieldsOf(value, what)).map(([key, member]) => [Number(key), read(member)]));
}

export function readStringKeyedMap<V>(value: unknown, what: string, read: (member: unknown) => V): Map<string, V> {
  return new Map(Object.entries(fieldsOf(value, what)).map(([key, member]) => [key, read(member)]));
}

/** Converts a map to a plain object, whose keys `writeFastjson` writes quoted. */
export function mapToRecord<V, W>(map: ReadonlyMap<string, V>, write: (value: V) => W): Record<string, W> {
  return Object.fromEntries([...map].map(([key, value]) => [key, write(value)]));
}

/** Reads an array of objects. A missing array is treated as empty. */
export function readObjectList(value: unknown, what: string): BodyFields[] {
  if (value === undefined || value === null) return [];
  if (!Array.isArray(value)) throw new SwitchlabError('BODY_MALFORMED', `${what} is not a list.`);
  return value.map((member) => fieldsOf(member, what));
}
