import { javaHashCode } from '../../../../reference-impl/base/bytes.ts';
import { PropertyName, findProperty, propertyPattern } from '../../../../reference-impl/message/properties.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import {
  type MessageAlteration,
  type SendRow,
  type SendKind,
  type ServedMessage,
  type Violation,
  violationsFromRows,
} from './ledger.ts';

// The contents of a lab message are derived from its key and its `length` and `born` properties. Any reader can
// therefore verify a message without a copy of what was sent.

export interface MessageContents {
  readonly body: Buffer;
  /** The message's unique key, followed by a key that it shares with other messages. */
  readonly keys: string;
  readonly tags?: string;
  readonly properties: Readonly<Record<string, string>>;
  readonly bornTimestamp: number;
}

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
/** The values of the `colour` property. One of them has characters of two and three bytes in UTF-8. */
const colours = ['red', 'grün 绿', undefined] as const;
const ranks = 10;
const orders = 50;
/** The default body length is at least `least` bytes and less than `least + more`. */
const lengths = { least: 64, more: 128 };

/** A placeholder for the born timestamp of a message whose client library sets the timestamp itself. */
export const clientSetBornTimestamp = -1;

export function derivedContents(key: string, bornTimestamp: number, length?: number): MessageContents {
  const number = numberOf(key);
  const bytes = Math.max(length ?? lengths.least + (number % lengths.more), key.length);
  const colour = colourForKey(key);
  return {
    body: bodyOf(key, bytes),
    keys: keysOf(key, number),
    tags: tagForKey(key),
    properties: {
      [ownProperty.length]: String(bytes),
      [ownProperty.born]: String(bornTimestamp),
      [ownProperty.rank]: String(rankForKey(key)),
      ...(colour === undefined ? {} : { [ownProperty.colour]: colour }),
    },
    bornTimestamp,
  };
}

export function tagForKey(key: string): string | undefined {
  return tags[numberOf(key) % tags.length];
}

export function colourForKey(key: string): string | undefined {
  return colours[(numberOf(key) >>> 8) % colours.length];
}

export function rankForKey(key: string): number {
  return (numberOf(key) >>> 16) % ranks;
}

/**
 * Returns a message's ledger key, or '' for a message that the lab did not send. The body begins with the key, so a
 * message that lost its properties can still be identified.
 */
export function messageLedgerKey({ properties, body }: Pick<Stored, 'properties' | 'body'>): string {
  const keys = findProperty(properties, patterns.keys);
  if (keys !== undefined) return firstWord(keys);
  return /^[\w-]+-\d+(?= |$)/.exec(Buffer.from(body.subarray(0, 100)).toString('latin1'))?.[0] ?? '';
}

/**
 * Describes how a received message differs from what was sent with this key. Returns an empty object if it does not
 * differ.
 */
export function detectAlteration(key: string, message: Stored): MessageAlteration {
  const { properties, body, bornTimestamp } = message;
  const number = numberOf(key);
  const read = (name: keyof typeof patterns) => findProperty(properties, patterns[name]);
  const length = read('length');
  const born = read('born');
  const colour = read('colour');
  const rank = read('rank');
  const found = [
    difference('keys', keysOf(key, number), read('keys')),
    difference('tags', tagForKey(key), read('tags')),
    length === undefined || born === undefined ? 'without their properties' : null,
    difference('properties', colourForKey(key), colour),
    difference('properties', String(rankForKey(key)), rank),
    born === undefined || [clientSetBornTimestamp, bornTimestamp].map(String).includes(born)
      ? null
      : 'with a different born timestamp',
    Number(length ?? body.length) === body.length && bodyOf(key, body.length).equals(body)
      ? null
      : 'with a different body',
  ];
  const words = new Set(found.filter((alteration) => alteration !== null));
  if (words.size === 0) return {};
  return { altered: [...words].join(', '), ...(read('keys') === undefined ? { lacksKeys: true } : {}) };
}

/** The words that a violation uses for each kind of message. Kinds that are not listed are called `messages`. */
const kindTexts: Readonly<Partial<Record<SendKind, string>>> = {
  batch: 'batched messages',
  large: 'large messages',
  ordered: 'ordered messages',
  delayed: 'timer messages',
  timer: 'timer messages',
  transactional: 'committed messages',
  pop: 'messages of a POP consumer',
  retry: 'messages on which a consumer failed',
};

export function messageKindText({ kind = 'ordinary' }: SendRow): string {
  return kindTexts[kind] ?? 'messages';
}

/**
 * Checks that messages arrive with the contents that were sent. Returns one violation per kind of alteration and of
 * message, the most frequent first.
 * @param sends only these messages are checked
 */
export function checkContentsKept(sends: readonly SendRow[], rows: readonly ServedMessage[]): Violation[] {
  const altered = rows.filter((row) => row.altered !== undefined);
  if (altered.length === 0) return [];
  const texts = new Map(sends.map((send) => [send.key, messageKindText(send)]));
  const byKey = new Map(altered.filter(({ key }) => texts.has(key)).map((row) => [row.key, row]));
  const groups = [...Map.groupBy(byKey.values(), ({ key, altered }) => `${texts.get(key)} arrived ${altered}`)];
  return groups
    .sort(([, a], [, b]) => b.length - a.length)
    .flatMap(([how, group]) => {
      const { key, lacksKeys } = group[0]!;
      const marks = lacksKeys && texts.get(key) === 'messages' ? { id: 'keys-missing' } : {};
      return violationsFromRows('contents', group, how, marks);
    });
}

function difference(what: string, wanted: string | undefined, found: string | undefined): string | null {
  if (found === wanted) return null;
  return found === undefined ? `without their ${what}` : `with different ${what}`;
}

/**
 * Returns the hash from which a message's contents are derived. Keys that differ only in their last digits have
 * adjacent Java hash codes, so the hash code is mixed to spread them.
 */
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
