// Writes JSON with fastjson's extensions: unquoted integer keys, objects as keys, upper-case escapes such as "\u000B",
// and doubles that always have a fraction. Source: JSON.toJSONString of fastjson 1.2.69 (4.9.7) and 1.2.83 (5.3.3).
import { assert } from './assert.ts';
import { javaDoubleText } from './java-double.ts';

/** Marks a number as a Java double, which is written like `0.0`, `1.5` or `1.0E10`. */
export class JavaDouble {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }
}

/** Already serialized JSON, which is written verbatim. */
export class RawJson {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/**
 * Serializes `value` like fastjson. Members keep their order, so list those of a Java bean alphabetically. A `Map`
 * writes numeric keys unquoted and object keys as objects. Null and undefined members are omitted, but list items are
 * written as `null`. Wrap a number in `JavaDouble` where Java has a double.
 */
export function writeFastjson(value: unknown): string {
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'string') return quoteFastjson(value);
  if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean') return String(value);
  if (value instanceof JavaDouble) return Number.isFinite(value.value) ? javaDoubleText(value.value) : 'null';
  if (value instanceof RawJson) return value.text;
  if (Array.isArray(value)) return `[${value.map(writeFastjson).join(',')}]`;
  assert(typeof value === 'object', `a ${typeof value} cannot be written`);
  const entries: Iterable<[unknown, unknown]> = value instanceof Map ? value : Object.entries(value);
  let text = '';
  for (const [key, member] of entries) {
    if (member === null || member === undefined) continue;
    text += `${text === '' ? '' : ','}${writeFastjson(key)}:${writeFastjson(member)}`;
  }
  return `{${text}}`;
}

/** Converts a record to a `Map` with numeric keys, so that they are written unquoted. Keeps the key order. */
export function intKeyMap<V>(record: Readonly<Record<number, V>>): Map<number, V> {
  return new Map(Object.entries(record).map(([key, value]) => [Number(key), value]));
}

const special = /[\x00-\x1f"\\\x7f-\x9f\u2028\u2029]/; // eslint-disable-line no-control-regex
const everySpecial = new RegExp(special, 'g');
const shortEscapes: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\f': '\\f',
  '\r': '\\r',
};

/** Quotes a string, escaping only quotes, backslashes, control characters up to U+009F, U+2028 and U+2029. */
export function quoteFastjson(text: string): string {
  return special.test(text) ? `"${text.replace(everySpecial, escape)}"` : `"${text}"`;
}

function escape(character: string): string {
  const hex = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  return shortEscapes[character] ?? `\\u${hex}`;
}
