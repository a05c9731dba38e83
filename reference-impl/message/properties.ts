import type { Release } from '../base/release.ts';
import { javaHashCode } from '../base/bytes.ts';

// Encoded properties: name 0x01 value 0x02 name 0x01 value 0x02 …. Release 5 writes the final 0x02; release 4.9 omits
// it.

const nameEnd = '\u0001';
const entryEnd = '\u0002';

/** The property names from Java's `MessageConst` that the reference implementation uses. */
export const PropertyName = {
  KEYS: 'KEYS',
  TAGS: 'TAGS',
  WAIT: 'WAIT',
  DELAY: 'DELAY',
  UNIQ_KEY: 'UNIQ_KEY',
  RETRY_TOPIC: 'RETRY_TOPIC',
  REAL_TOPIC: 'REAL_TOPIC',
  REAL_QID: 'REAL_QID',
  TRAN_MSG: 'TRAN_MSG',
  TRANSACTION_ID: '__transactionId__',
  TRANSACTION_CHECK_TIMES: 'TRANSACTION_CHECK_TIMES',
  TRANSACTION_PREPARED_QUEUE_OFFSET: 'TRAN_PREPARED_QUEUE_OFFSET',
  CHECK_IMMUNITY_TIME_IN_SECONDS: 'CHECK_IMMUNITY_TIME_IN_SECONDS',
  PGROUP: 'PGROUP',
  CLUSTER: 'CLUSTER',
  MSG_REGION: 'MSG_REGION',
  TRACE_ON: 'TRACE_ON',
  ORIGIN_MESSAGE_ID: 'ORIGIN_MESSAGE_ID',
  MAX_RECONSUME_TIMES: 'MAX_RECONSUME_TIMES',
  INNER_NUM: 'INNER_NUM',
  INNER_BASE: 'INNER_BASE',
} as const;

/**
 * Decodes properties like `MessageDecoder.string2messageProperties`. If a name repeats, the last value wins. Entries
 * with an empty name or value are dropped.
 */
export function decodeProperties(text: string): Map<string, string> {
  const properties = new Map<string, string>();
  let start = 0;
  while (start < text.length) {
    let end = text.indexOf(entryEnd, start);
    if (end === -1) end = text.length;
    const separator = text.indexOf(nameEnd, start);
    if (separator > start && separator < end - 1) {
      properties.set(text.slice(start, separator), text.slice(separator + 1, end));
    }
    start = end + 1;
  }
  return properties;
}

/** Encodes properties in iteration order, like `MessageDecoder.messageProperties2String` of the given release. */
export function encodeProperties(properties: Iterable<readonly [string, string]>, release: Release): string {
  let text = '';
  for (const [name, value] of properties) text += name + nameEnd + value + entryEnd;
  return release === 'old' ? text.slice(0, -1) : text;
}

/** Appends a batch's properties to those of one of its messages, for unpacking the batch. */
export function joinProperties(message: string, batch: string): string {
  if (message === '' || batch === '') return message + batch;
  return message.endsWith(entryEnd) ? message + batch : message + entryEnd + batch;
}

/** Precomputed search strings for one property name, for use with `findProperty`. */
export interface PropertyPattern {
  readonly first: string;
  readonly later: string;
}

export function propertyPattern(name: string): PropertyPattern {
  return { first: name + nameEnd, later: entryEnd + name + nameEnd };
}

/** Returns the last non-empty value of a property without decoding the others, or undefined if there is none. */
export function findProperty(text: string, { first, later }: PropertyPattern): string | undefined {
  let value = text.startsWith(first) ? valueAt(text, first.length) : '';
  for (let at = text.indexOf(later); at !== -1; at = text.indexOf(later, at + 1)) {
    value = valueAt(text, at + later.length) || value;
  }
  return value === '' ? undefined : value;
}

function valueAt(text: string, start: number): string {
  const end = text.indexOf(entryEnd, start);
  return end === -1 ? text.slice(start) : text.slice(start, end);
}

/** Returns the tag hash for a consume queue entry: the Java hash code of the TAGS string, or 0 without tags. */
export function tagsCodeOf(tags: string | undefined): number {
  return tags === undefined ? 0 : javaHashCode(tags);
}
