// Recognizes a sent message in the brokers' copies, without help from the program. No single field is enough: bodies
// can be equal, some clients give the messages of a batch no UNIQ_KEY, and a message object that is sent again keeps
// its UNIQ_KEY.
import { crc32 } from 'node:zlib';
import { decodeProperties } from '../../../../../reference-impl/message/properties.ts';
import type { StoredMessage } from '../../../../../reference-impl/message/types.ts';
import { messagePartChecksums } from './message-contents.ts';
import { type StoredCopy, isSendComplete, isCopyIntact, type TappedSend } from '../../../judge/program/traffic.ts';

/** What a broker preserves when it releases, commits or retries a message. */
export interface MessageFingerprint {
  readonly uniqKey: string | undefined;
  readonly bodyCrc: number;
  readonly bornTimestamp: number;
}

/**
 * A stored or delivered copy that has not been matched to a send yet. Its send may still be waiting for the response
 * that distinguishes it from an identical message.
 */
export interface UnidentifiedCopy extends Omit<StoredCopy, 'key'> {
  readonly fingerprint: MessageFingerprint & { readonly originMsgId: string | undefined };
}

interface Entry {
  readonly uniqKey: string | undefined;
  readonly send: TappedSend;
}

export class MessageKeys {
  readonly #byBirth = new Map<string, Entry[]>();
  readonly #byUniqKey = new Map<string, TappedSend[]>();
  readonly #returned = new Set<string>();
  #count = 0;

  /**
   * Returns the key for a new send. If the send repeats a failed send, this is the failed send's key. Otherwise it is a
   * new key.
   */
  next(topic: string, { uniqKey, bodyCrc }: MessageFingerprint): string {
    const earlier = this.sendsWith(uniqKey);
    const same = earlier.findLast((send) => send.topic === topic && send.bodyCrc === bodyCrc);
    if (same !== undefined && !isSendComplete(same)) return same.key;
    return uniqKey !== undefined && earlier.length === 0 ? uniqKey : `${uniqKey ?? 'message'}-${++this.#count}`;
  }

  add(send: TappedSend, fingerprint: MessageFingerprint): void {
    const { uniqKey } = fingerprint;
    listIn(this.#byBirth, birthOf(fingerprint)).push({ uniqKey, send });
    if (uniqKey !== undefined) listIn(this.#byUniqKey, uniqKey).push(send);
  }

  /**
   * Notes a message that a consumer has sent to its retry topic. The consumer may have changed it, or compressed it
   * differently.
   */
  addReturned(fingerprint: MessageFingerprint): void {
    this.#returned.add(birthOf(fingerprint));
  }

  sendsWith(uniqKey: string | undefined): readonly TappedSend[] {
    return this.#byUniqKey.get(uniqKey ?? '') ?? [];
  }

  /** Gives each copy the key of its message. The key is empty if no recorded send matches. */
  identified<Raw extends UnidentifiedCopy>(copies: readonly Raw[]): (Omit<Raw, 'fingerprint'> & StoredCopy)[] {
    const placesOfEquals = new Map<string, string[]>();
    return copies.map((copy) => {
      const keys = this.#candidates(copy);
      // Messages that cannot be distinguished are interchangeable, so assign their keys in turn, one to each distinct
      // queue offset.
      const places = listIn(placesOfEquals, `${copy.topic} ${keys[0]}`);
      const place = `${copy.queueId} ${copy.queueOffset}`;
      if (!places.includes(place)) places.push(place);
      const { fingerprint, ...rest } = copy;
      if (this.#returned.has(birthOf(fingerprint))) Object.assign(rest, { contents: undefined });
      return Object.assign(rest, { key: keys[places.indexOf(place) % keys.length] ?? '' }) as typeof rest & StoredCopy;
    });
  }

  #candidates({ fingerprint, contents, topic, heldFor, queueId, queueOffset }: UnidentifiedCopy): string[] {
    const born = this.#byBirth.get(birthOf(fingerprint));
    // Fall back to the UNIQ_KEY, because a client that sends a message to the retry topic by itself keeps only the
    // properties.
    if (born === undefined)
      return this.sendsWith(fingerprint.uniqKey)
        .slice(-1)
        .map(({ key }) => key);
    const preferences: ((entry: Entry) => boolean)[] = [
      ({ uniqKey }) => uniqKey === fingerprint.uniqKey,
      ({ send }) => send.offsetMsgId === fingerprint.originMsgId,
      ({ send }) => send.topic === (heldFor ?? topic),
      ({ send }) => isCopyIntact({ contents }, send),
      ({ send }) => send.queueId === queueId,
      ({ send }) => send.queueOffset === queueOffset && (send.dueMs ?? send.decisions) === undefined,
    ];
    const best = preferences.reduce((left, fits) => (left.some(fits) ? left.filter(fits) : left), born);
    return [...new Set(best.map(({ send }) => send.key))];
  }
}

export function fingerprintOf(
  { properties, body }: Pick<StoredMessage, 'properties' | 'body'>,
  bornTimestamp: number,
): MessageFingerprint {
  // A broker appends the properties of a batch to those of each message, so the first value is the message's own.
  const uniqKey = properties.split('\u0002').find((entry) => entry.startsWith('UNIQ_KEY\u0001'));
  return { uniqKey: uniqKey?.split('\u0001')[1] || undefined, bodyCrc: crc32(body), bornTimestamp };
}

export function toUnidentifiedCopy(message: StoredMessage): UnidentifiedCopy {
  const { topic, queueId, queueOffset, reconsumeTimes, bornTimestamp, properties } = message;
  const decoded = decodeProperties(properties);
  const fingerprint = fingerprintOf(message, bornTimestamp);
  return {
    topic,
    queueId,
    queueOffset,
    reconsumeTimes,
    contents: messagePartChecksums(fingerprint.bodyCrc, decoded),
    fingerprint: { ...fingerprint, originMsgId: decoded.get('ORIGIN_MESSAGE_ID') },
  };
}

function birthOf({ bodyCrc, bornTimestamp }: MessageFingerprint): string {
  return `${bornTimestamp} ${bodyCrc}`;
}

function listIn<T>(lists: Map<string, T[]>, name: string): T[] {
  return lists.get(name) ?? lists.set(name, []).get(name)!;
}
