import { crc32 } from 'node:zlib';

const two32 = 4294967296;

/** Reads a big-endian i64 as a number. Exact up to 2^53, and for sentinels such as Long.MIN_VALUE. */
export function readInt64(view: DataView, offset: number): number {
  return view.getInt32(offset) * two32 + view.getUint32(offset + 4);
}

/**
 * Writes a safe integer as a big-endian i64. It uses two 32-bit writes, which is ten times faster than using a BigInt.
 */
export function writeInt64(view: DataView, offset: number, value: number): void {
  view.setInt32(offset, Math.floor(value / two32));
  view.setUint32(offset + 4, value >>> 0);
}

export function dataViewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** CRC-32 as RocketMQ stores it: zlib polynomial, top bit cleared. */
export function javaCrc32(bytes: Uint8Array): number {
  return crc32(bytes) & 0x7fffffff;
}

/**
 * Computes `java.lang.String.hashCode`: an i32 over UTF-16 code units.
 * @param start the hash of a prefix, to get the hash of the concatenation
 */
export function javaHashCode(text: string, start = 0): number {
  let hash = start;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(31, hash) + text.charCodeAt(i)) | 0;
  return hash;
}
