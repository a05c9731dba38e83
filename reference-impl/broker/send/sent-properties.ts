import type { Release } from '../../base/release.ts';
import { decodeProperties, encodeProperties } from '../../message/properties.ts';

const nameEnd = '\u0001';
const entryEnd = '\u0002';

/** A message with more properties than this takes the slow path through a map. */
const comparedNamesMax = 16;
/** Start and end positions of the names in the text being scanned. */
const names = new Uint32Array(2 * comparedNamesMax);

/**
 * Extracts what the send path needs from a properties string in one pass, without decoding it. One instance is reused
 * for all messages, and `scan` overwrites it.
 */
export class SentProperties {
  text = '';
  /** Whether the send waits for flushing and replication. False only if the property `WAIT` is `false`. */
  waits = true;
  uniqKey: string | null = null;
  /** The value of the property DELAY. It is 0 if the property is missing, and NaN if it is not a number. */
  delayLevel = 0;
  half = false;
  timer = false;
  /** Whether the message declares its body to be a batch (INNER_NUM). */
  innerBatch = false;
  /**
   * Whether the properties must be decoded into a map, because appending the broker's properties to the text is not
   * enough. That is so if the text has a name that the broker sets or removes, a duplicate name, or an entry with an
   * empty name or value, which Apache RocketMQ drops.
   */
  needsMap = false;
  #count = 0;

  scan(text: string): void {
    this.text = text;
    this.waits = true;
    this.uniqKey = null;
    this.delayLevel = 0;
    this.half = false;
    this.timer = false;
    this.innerBatch = false;
    this.needsMap = false;
    this.#count = 0;
    let start = 0;
    while (start < text.length) {
      let end = text.indexOf(entryEnd, start);
      if (end === -1) end = text.length;
      const separator = text.indexOf(nameEnd, start);
      if (separator > start && separator < end - 1) {
        if (!this.needsMap) this.needsMap = this.#isRepeated(start, separator);
        this.#entry(start, separator, end);
      } else this.needsMap = true;
      start = end + 1;
    }
  }

  /**
   * Whether a property name has already occurred in the text. Also returns true once `comparedNamesMax` names have been
   * seen.
   */
  #isRepeated(start: number, end: number): boolean {
    if (this.#count === comparedNamesMax) return true;
    const { text } = this;
    for (let i = 0; i < 2 * this.#count; i += 2) {
      const known = names[i]!;
      if (names[i + 1]! - known !== end - start || text.charCodeAt(known) !== text.charCodeAt(start)) continue;
      if (text.startsWith(text.slice(start, end), known)) return true;
    }
    names[2 * this.#count] = start;
    names[2 * this.#count++ + 1] = end;
    return false;
  }

  #entry(start: number, separator: number, end: number): void {
    const { text } = this;
    switch (separator - start) {
      case 4:
        if (text.startsWith('WAIT', start)) this.waits = text.slice(separator + 1, end) !== 'false';
        break;
      case 5:
        if (text.startsWith('DELAY', start)) this.delayLevel = levelOf(text.slice(separator + 1, end));
        break;
      case 6:
        if (text.startsWith('POP_CK', start)) this.needsMap = true;
        break;
      case 7:
        if (text.startsWith('CLUSTER', start)) this.needsMap = true;
        break;
      case 8:
        if (text.startsWith('UNIQ_KEY', start)) this.uniqKey = text.slice(separator + 1, end);
        else if (text.startsWith('TRAN_MSG', start))
          this.half = text.slice(separator + 1, end).toLowerCase() === 'true';
        else if (text.startsWith('TRACE_ON', start)) this.needsMap = true;
        break;
      case 9:
        if (text.startsWith('INNER_NUM', start)) this.innerBatch = true;
        break;
      case 10:
        if (text.startsWith('MSG_REGION', start)) this.needsMap = true;
        break;
      default:
        if (text.startsWith('TIMER_DEL', start)) this.timer = true;
    }
  }
}

/** Parses a Java `int`, or returns NaN. */
function levelOf(text: string): number {
  const level = /^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN;
  return level === (level | 0) ? level : Number.NaN;
}

export interface PropertiesPolicy {
  readonly release: Release;
  readonly cluster: string;
  readonly regionId: string;
  readonly traceOn: boolean;
  readonly newUniqKey: () => string;
}

/** The properties that the broker appends to every message. */
export function brokerProperties(policy: PropertiesPolicy): readonly (readonly [string, string])[] {
  const cluster = ['CLUSTER', policy.cluster] as const;
  if (policy.release === 'old') return [cluster];
  return [['MSG_REGION', policy.regionId], ['TRACE_ON', String(policy.traceOn)], cluster];
}

/**
 * Returns the properties string to store.
 * - Release 4.9 adds CLUSTER, and drops the final 0x02 and, except for a batch, WAIT.
 * - Release 5 adds CLUSTER, MSG_REGION and TRACE_ON, and drops POP_CK. Except for a batch, it generates a missing
 * UNIQ_KEY and sets `sent.uniqKey`.
 * @param suffix `brokerProperties`, encoded with a final 0x02
 */
export function storedProperties(
  sent: SentProperties,
  policy: PropertiesPolicy,
  suffix: string,
  batch: boolean,
): string {
  if (sent.needsMap) return storedFromMap(sent, policy, batch);
  const { text } = sent;
  if (policy.release === 'old') {
    const kept = batch ? text : withoutWait(text);
    return (kept === '' || kept.endsWith(entryEnd) ? kept : kept + entryEnd) + suffix.slice(0, -1);
  }
  const closed = text === '' || text.endsWith(entryEnd) ? text : text + entryEnd;
  if (batch || sent.uniqKey !== null) return closed + suffix;
  sent.uniqKey = policy.newUniqKey();
  return `${closed}UNIQ_KEY${nameEnd}${sent.uniqKey}${entryEnd}${suffix}`;
}

function storedFromMap(sent: SentProperties, policy: PropertiesPolicy, batch: boolean): string {
  const properties = decodeProperties(sent.text);
  if (policy.release === 'new') properties.delete('POP_CK');
  else if (!batch) properties.delete('WAIT');
  for (const [name, value] of brokerProperties(policy)) properties.set(name, value);
  if (policy.release === 'new' && !batch && sent.uniqKey === null)
    properties.set('UNIQ_KEY', (sent.uniqKey = policy.newUniqKey()));
  return encodeProperties(properties, policy.release);
}

function withoutWait(text: string): string {
  const start = text.startsWith(`WAIT${nameEnd}`) ? 0 : text.indexOf(`${entryEnd}WAIT${nameEnd}`) + 1;
  if (start === 0 && !text.startsWith(`WAIT${nameEnd}`)) return text;
  const end = text.indexOf(entryEnd, start);
  return end === -1 ? text.slice(0, start) : text.slice(0, start) + text.slice(end + 1);
}
