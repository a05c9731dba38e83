import { readInt64, dataViewOf } from '../base/bytes.ts';
import type { Clock } from '../base/clock.ts';
import type { IpEndpoint } from './types.ts';

// Offset msgId, upper-case hex of:  storeHost ip 4|16, port i32 | physicalOffset i64            16 or 28 bytes
// UNIQ_KEY, upper-case hex of:      ip 4|16 | pid i16 | class loader hash i32 | ms since the local start of month i32 | counter i16
// Both kinds of id have 32 or 56 characters, so they cannot be distinguished by their text.

const hexByte = Array.from({ length: 256 }, (_, i) => i.toString(16).toUpperCase().padStart(2, '0'));

/** Returns the hex prefix that all offset message ids of a store host share, so that callers can cache it. */
export function hostHex(host: IpEndpoint): string {
  let text = '';
  for (const byte of host.ip) text += hexByte[byte]!;
  return text + hex32(host.port);
}

/**
 * Builds the message id that encodes a broker address and a commit log offset.
 * @param storeHostHex the result of `hostHex`
 */
export function offsetMsgId(storeHostHex: string, physicalOffset: number): string {
  return storeHostHex + hex32(Math.floor(physicalOffset / 4294967296)) + hex32(physicalOffset | 0);
}

export function parseOffsetMsgId(
  id: string,
): { readonly storeHost: IpEndpoint; readonly physicalOffset: number } | null {
  const bytes = idBytes(id);
  if (bytes === null) return null;
  const view = dataViewOf(bytes);
  const ipLength = bytes.length - 12;
  return {
    storeHost: { ip: bytes.subarray(0, ipLength), port: view.getInt32(ipLength) },
    physicalOffset: readInt64(view, ipLength + 4),
  };
}

export interface UniqKey {
  readonly ip: Uint8Array;
  readonly pid: number;
  readonly classLoaderHash: number;
  /**
   * Milliseconds since the start of the month in which the id was created. The id does not record the year or month.
   */
  readonly msSinceMonthStart: number;
  readonly counter: number;
}

export function parseUniqKey(id: string): UniqKey | null {
  const bytes = idBytes(id);
  if (bytes === null) return null;
  const view = dataViewOf(bytes);
  const at = bytes.length - 12;
  return {
    ip: bytes.subarray(0, at),
    pid: view.getUint16(at),
    classLoaderHash: view.getInt32(at + 2),
    msSinceMonthStart: view.getInt32(at + 6),
    counter: view.getUint16(at + 10),
  };
}

/**
 * Creates a UNIQ_KEY generator like Java's `MessageClientIDSetter`, with a random number in place of the class loader
 * hash.
 */
export function createUniqKeyGenerator(ip: Uint8Array, clock: Clock): () => string {
  let fixed = '';
  for (const byte of ip) fixed += hexByte[byte]!;
  fixed += hex16(process.pid) + hex32(Math.floor(Math.random() * 2 ** 32));
  let monthStartMs = 0;
  let nextMonthMs = 0;
  let counter = 0;
  return () => {
    const nowMs = clock.nowMs();
    if (nowMs >= nextMonthMs) {
      const now = new Date(nowMs);
      monthStartMs = new Date(now.getFullYear(), now.getMonth(), 1).getTime();
      nextMonthMs = new Date(now.getFullYear(), now.getMonth() + 1, 1).getTime();
    }
    const id = fixed + hex32(nowMs - monthStartMs) + hex16(counter);
    counter = (counter + 1) & 0xffff;
    return id;
  };
}

function idBytes(id: string): Buffer | null {
  return /^([0-9A-Fa-f]{32}|[0-9A-Fa-f]{56})$/.test(id) ? Buffer.from(id, 'hex') : null;
}

function hex32(value: number): string {
  return hex16(value >>> 16) + hex16(value);
}

function hex16(value: number): string {
  return hexByte[(value >>> 8) & 0xff]! + hexByte[value & 0xff]!;
}
