import { javaHashCode } from '../../../reference-impl/base/bytes.ts';
import { PropertyName, propertyOf, propertyPattern } from '../../../reference-impl/message/properties.ts';
import type { StoredMessage } from '../../../reference-impl/message/types.ts';
import { type Alteration, groupBy, type Violation, violationsOf } from './ledger.ts';

// Everything in a message of the lab follows from its key and from two of its own properties, so that whoever reads it can tell
// whether it is as it was sent, and nobody has to remember it.

/** What a message is sent with. */
export interface Contents {
  readonly body: Buffer;
  /** The key of the message, then one that others have too. */
  readonly keys: string;
  readonly tags?: string;
  readonly properties: Readonly<Record<string, string>>;
  readonly bornTimestamp: number;
}

/** What a stored message still has of that. */
type Stored = Pick<StoredMessage, 'properties' | 'body' | 'bornTimestamp'>;

const ownProperty = { length: 'length', born: 'born', colour: 'colour', rank: 'rank' } as const;
const patterns = {
  keys: propertyPattern(PropertyName.KEYS),
  tags: propertyPattern(PropertyName.TAGS),
  length: propertyPattern(ownProperty.length),
  born: propertyPattern(ownProperty.born),
  colour: propertyPattern(ownProperty.colour),
  rank: propertyPattern(ownProperty.rank),
};
const tags = ['TagA', 'TagB', undefined] as const;
/** With letters of two and of three bytes. */
const colours = ['red', 'grün 绿', undefined] as const;
const ranks = 10;
const orders = 50;
/** Bodies without a length of their own have at least so many bytes, and fewer than that and so many more. */
const lengths = { least: 64, more: 128 };

/** @param length of the body; by default the key decides */
export function contentsOf(key: string, length?: number, bornTimestamp = Date.now()): Contents {
  const number = numberOf(key);
  const bytes = Math.max(length ?? lengths.least + (number % lengths.more), key.length);
  const colour = colourOf(key);
  return {
    body: bodyOf(key, bytes),
    keys: keysOf(key, number),
    tags: tagOf(key),
    properties: {
      [ownProperty.length]: String(bytes),
      [ownProperty.born]: String(bornTimestamp),
      [ownProperty.rank]: String(rankOf(key)),
      ...(colour === undefined ? {} : { [ownProperty.colour]: colour }),
    },
    bornTimestamp,
  };
}

/** The tag that the message with this key has; undefined: none. */
export function tagOf(key: string): string | undefined {
  return tags[numberOf(key) % tags.length];
}

/** The property `colour` of the message with this key; undefined: none. */
export function colourOf(key: string): string | undefined {
  return colours[(numberOf(key) >>> 8) % colours.length];
}

/** A number from 0 to 9 that the message with this key has as a property. */
export function rankOf(key: string): number {
  return (numberOf(key) >>> 16) % ranks;
}

/**
 * The key that the ledger knows a message by. Every body begins with it: one that lost its properties still has it. '' for messages of
 * others.
 */
export function keyOf({ properties, body }: Pick<Stored, 'properties' | 'body'>): string {
  const keys = propertyOf(properties, patterns.keys);
  if (keys !== undefined) return firstWord(keys);
  return /^[\w-]+-\d+(?= |$)/.exec(Buffer.from(body.subarray(0, 100)).toString('latin1'))?.[0] ?? '';
}

/** How a message with this key differs from what was sent. Empty if it does not. */
export function alterationOf(key: string, message: Stored): Alteration {
  const { properties, body, bornTimestamp } = message;
  const number = numberOf(key);
  const read = (name: keyof typeof patterns) => propertyOf(properties, patterns[name]);
  const [length, born, colour, rank] = [read('length'), read('born'), read('colour'), read('rank')];
  const found = [
    difference('keys', keysOf(key, number), read('keys')),
    difference('tags', tagOf(key), read('tags')),
    length === undefined || born === undefined ? 'without their properties' : null,
    difference('properties', colourOf(key), colour),
    difference('properties', String(rankOf(key)), rank),
    born === undefined || born === String(bornTimestamp) ? null : 'with a different born timestamp',
    Number(length ?? body.length) === body.length && bodyOf(key, body.length).equals(body)
      ? null
      : 'with a different body',
  ];
  const words = new Set(found.filter((one) => one !== null));
  if (words.size === 0) return {};
  return { altered: [...words].join(', '), ...(read('keys') === undefined ? { lacksKeys: true } : {}) };
}

/** How messages were sent, where it may matter, and what they are called then. */
const sentAsText = { batch: 'batched messages', large: 'large messages', ordered: 'ordered messages' } as const;

/** A message that somebody sent: a row of the ledger. */
interface Sent {
  readonly key: string;
  readonly sentAs?: keyof typeof sentAsText;
}

/** A message that was read. */
interface Read extends Alteration {
  readonly key: string;
}

/**
 * Messages have the contents that they were sent with. One violation for each difference and way of sending, the most frequent first.
 * @param sent other messages are not checked
 * @param what names a special kind of messages: `timer messages`
 */
export function contentsKept(sent: readonly Sent[], rows: readonly Read[], what?: string): Violation[] {
  const altered = rows.filter((row) => row.altered !== undefined);
  if (altered.length === 0) return [];
  const kinds = new Map(sent.map(({ key, sentAs }) => [key, sentAs === undefined ? what : sentAsText[sentAs]]));
  const own = new Map(altered.filter(({ key }) => kinds.has(key)).map((row) => [row.key, row]));
  const groups = [...groupBy(own.values(), ({ key, altered }) => `${kinds.get(key) ?? 'messages'} arrived ${altered}`)];
  return groups
    .sort(([, a], [, b]) => b.length - a.length)
    .flatMap(([how, group]) => {
      const { key, lacksKeys } = group[0]!;
      return violationsOf(
        'contents',
        group,
        how,
        lacksKeys && kinds.get(key) === undefined ? { id: 'keys-missing' } : {},
      );
    });
}

function difference(what: string, wanted: string | undefined, found: string | undefined): string | null {
  if (found === wanted) return null;
  return found === undefined ? `without their ${what}` : `with different ${what}`;
}

/** Of the texts of keys that differ in their last digits only, the hash codes are neighbours: the mixing spreads them. */
function numberOf(key: string): number {
  const hash = Math.imul(javaHashCode(key), 0x9e3779b1);
  return (hash ^ (hash >>> 15)) >>> 0;
}

function keysOf(key: string, number: number): string {
  return `${key} order-${number % orders}`;
}

function bodyOf(key: string, length: number): Buffer {
  return Buffer.alloc(length, `${key} `);
}

function firstWord(text: string): string {
  const end = text.indexOf(' ');
  return end === -1 ? text : text.slice(0, end);
}
