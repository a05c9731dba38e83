import { javaCrc32, readInt64, dataViewOf, writeInt64 } from '../base/bytes.ts';
import type { Release } from '../base/release.ts';
import { SysFlag, type IpEndpoint, type MessageToStore, type StoredMessage } from './types.ts';

// Commit log record, big-endian, positions with IPv4 hosts:
//    0 totalSize i32           | 4 magic i32        | 8 bodyCRC i32         | 12 queueId i32
//   16 flag i32                | 20 queueOffset i64 | 28 physicalOffset i64 | 36 sysFlag i32
//   40 bornTimestamp i64       | 48 bornHost: ip 4|16, port i32
//   56 storeTimestamp i64      | 64 storeHost: ip 4|16, port i32
//   72 reconsumeTimes i32      | 76 preparedTransactionOffset i64
//   84 bodyLength i32, body    | topicLength u8 (V1) or i16 (V2), topic | propertiesLength i16, properties
// Each IPv6 host shifts the later fields by 12 bytes. A segment ends with the marker: bytesLeft i32 | blankMagic i32.

export const magicV1 = 0xdaa320a7 | 0;
export const magicV2 = 0xdaa320ab | 0;
export const blankMagic = 0xcbd43194 | 0;
/** Size of the end-of-segment marker. A record is appended only if this many bytes remain free after it. */
export const blankMarkerBytes = 8;

/** Size of a record's fixed fields, with IPv4 hosts and a V1 topic length. */
export const minRecordBytes = 91;
export const maxPropertiesBytes = 32767;

export const recordFieldPositions = {
  magic: 4,
  queueId: 12,
  queueOffset: 20,
  physicalOffset: 28,
  sysFlag: 36,
} as const;

const topicSizeMaxV1 = 127;
const topicSizeMaxV2 = 255;

/**
 * Returns the magic number of the record version for a topic, or null if the name is too long. Release 5 uses V2 for
 * names longer than 127 characters, which only retry topics may have.
 * @param bytes the topic name in UTF-8
 */
export function recordMagic(topic: string, bytes: Uint8Array, release: Release): number | null {
  if (bytes.length <= topicSizeMaxV1) return magicV1;
  const mayBeLong = release === 'new' && topic.startsWith('%RETRY%') && topic.length > topicSizeMaxV1;
  return mayBeLong && bytes.length <= topicSizeMaxV2 ? magicV2 : null;
}

/** Upper bound of the bytes that `encodeRecord` writes for this message. */
export function recordSizeBound(message: MessageToStore, topic: Uint8Array): number {
  // A UTF-16 unit takes at most 3 bytes of UTF-8; both hosts may be IPv6, the topic length may take two bytes.
  return minRecordBytes + 25 + message.body.length + topic.length + 3 * message.properties.length;
}

/**
 * Encodes a record at offset `at`, where the caller must have reserved `recordSizeBound` bytes.
 * @param topic `message.topic` in UTF-8; at most 127 bytes for V1
 * @returns the record's size, or -1 if the properties exceed 32767 bytes
 */
export function encodeRecord(
  bytes: Buffer,
  view: DataView,
  at: number,
  message: MessageToStore,
  topic: Uint8Array,
  magic: number,
  queueOffset: number,
  physicalOffset: number,
  storeTimestamp: number,
): number {
  const { body, bornHost, storeHost } = message;
  const v6Flags =
    (bornHost.ip.length === 16 ? SysFlag.BORN_HOST_V6 : 0) | (storeHost.ip.length === 16 ? SysFlag.STORE_HOST_V6 : 0);
  view.setInt32(at + 4, magic);
  view.setInt32(at + 8, body.length === 0 ? 0 : javaCrc32(body));
  view.setInt32(at + 12, message.queueId);
  view.setInt32(at + 16, message.flag);
  writeInt64(view, at + 20, queueOffset);
  writeInt64(view, at + 28, physicalOffset);
  view.setInt32(at + 36, (message.sysFlag & ~(SysFlag.BORN_HOST_V6 | SysFlag.STORE_HOST_V6)) | v6Flags);
  writeInt64(view, at + 40, message.bornTimestamp);
  let next = writeHost(bytes, view, at + 48, bornHost);
  writeInt64(view, next, storeTimestamp);
  next = writeHost(bytes, view, next + 8, storeHost);
  view.setInt32(next, message.reconsumeTimes);
  writeInt64(view, next + 4, message.preparedTransactionOffset);
  view.setInt32(next + 12, body.length);
  bytes.set(body, next + 16);
  next += 16 + body.length;
  if (magic === magicV2) {
    view.setInt16(next, topic.length);
    next += 2;
  } else {
    view.setInt8(next++, topic.length);
  }
  bytes.set(topic, next);
  next += topic.length;
  const propertiesSize = message.properties === '' ? 0 : bytes.write(message.properties, next + 2);
  if (propertiesSize > maxPropertiesBytes) return -1;
  view.setInt16(next, propertiesSize);
  const size = next + 2 + propertiesSize - at;
  view.setInt32(at, size);
  return size;
}

/**
 * Decodes the record at `at`, which must be complete (see `recordSizeAt`). The body and addresses are views into
 * `bytes`.
 */
export function decodeRecord(bytes: Buffer, at = 0, view: DataView = dataViewOf(bytes)): StoredMessage {
  const magic = view.getInt32(at + 4);
  const sysFlag = view.getInt32(at + 36);
  const bornIpLength = sysFlag & SysFlag.BORN_HOST_V6 ? 16 : 4;
  const storeIpLength = sysFlag & SysFlag.STORE_HOST_V6 ? 16 : 4;
  const storeAt = at + 52 + bornIpLength;
  const tailAt = storeAt + 12 + storeIpLength;
  const bodyLength = view.getInt32(tailAt + 12);
  const topicLengthAt = tailAt + 16 + bodyLength;
  const topicAt = topicLengthAt + (magic === magicV2 ? 2 : 1);
  const topicLength = magic === magicV2 ? view.getInt16(topicLengthAt) : view.getUint8(topicLengthAt);
  const propertiesAt = topicAt + topicLength + 2;
  return {
    size: view.getInt32(at),
    magic,
    bodyCrc: view.getInt32(at + 8),
    queueId: view.getInt32(at + 12),
    flag: view.getInt32(at + 16),
    queueOffset: readInt64(view, at + 20),
    physicalOffset: readInt64(view, at + 28),
    sysFlag,
    bornTimestamp: readInt64(view, at + 40),
    bornHost: { ip: bytes.subarray(at + 48, at + 48 + bornIpLength), port: view.getInt32(at + 48 + bornIpLength) },
    storeTimestamp: readInt64(view, storeAt),
    storeHost: {
      ip: bytes.subarray(storeAt + 8, storeAt + 8 + storeIpLength),
      port: view.getInt32(storeAt + 8 + storeIpLength),
    },
    reconsumeTimes: view.getInt32(tailAt),
    preparedTransactionOffset: readInt64(view, tailAt + 4),
    body: bytes.subarray(tailAt + 16, topicLengthAt),
    topic: bytes.toString('utf8', topicAt, topicAt + topicLength),
    properties: bytes.toString('utf8', propertiesAt, propertiesAt + view.getInt16(propertiesAt - 2)),
  };
}

/**
 * Decodes consecutive records, as in a pull response. Like Apache's client, stops at a record that is truncated or
 * cannot be decoded, so the caller sees the remaining messages as missing.
 */
export function decodeRecords(bytes: Buffer): StoredMessage[] {
  const view = dataViewOf(bytes);
  const messages: StoredMessage[] = [];
  let at = 0;
  for (;;) {
    const size = recordSizeAt(view, at, bytes.length - at);
    if (size <= 0) return messages;
    try {
      messages.push(decodeRecord(bytes, at, view));
    } catch (thrown) {
      if (thrown instanceof RangeError) return messages;
      throw thrown;
    }
    at += size;
  }
}

/** Result of `recordSizeAt`: neither a record nor an end-of-segment marker starts here. */
export const invalidRecordSize = -1;
/** Result of `recordSizeAt`: more bytes are needed. */
export const incompleteRecordResult = -2;
/** Result of `recordSizeAt`: the end-of-segment marker. */
export const segmentEndResult = 0;

/**
 * Returns the size of the record at `at`, checking only its size and magic fields.
 * @param available the number of bytes available from `at`
 * @returns the size, or `segmentEndResult`, `invalidRecordSize` or `incompleteRecordResult`
 */
export function recordSizeAt(view: DataView, at: number, available: number): number {
  if (available < blankMarkerBytes) return incompleteRecordResult;
  const magic = view.getInt32(at + 4);
  if (magic === blankMagic) return segmentEndResult;
  if (magic !== magicV1 && magic !== magicV2) return invalidRecordSize;
  const size = view.getInt32(at);
  if (size < minRecordBytes) return invalidRecordSize;
  return size > available ? incompleteRecordResult : size;
}

export function physicalOffsetOf(view: DataView, at: number): number {
  return readInt64(view, at + recordFieldPositions.physicalOffset);
}

/** Returns the position of the `bodyLength` field within a record, which depends on whether its hosts are IPv6. */
export function bodyLengthPosition(sysFlag: number): number {
  return 84 + (sysFlag & SysFlag.BORN_HOST_V6 ? 12 : 0) + (sysFlag & SysFlag.STORE_HOST_V6 ? 12 : 0);
}

/** Reads the `storeTimestamp` of the record at `at`, in ms. */
export function storeTimestampOf(view: DataView, at: number): number {
  return readInt64(view, at + (view.getInt32(at + 36) & SysFlag.BORN_HOST_V6 ? 68 : 56));
}

/**
 * Returns the position of the `propertiesLength` field, or -1 if the field lengths of the record at `at` do not add up
 * to `size`.
 */
export function propertiesLengthPosition(view: DataView, at: number, size: number): number {
  const bodyAt = at + bodyLengthPosition(view.getInt32(at + 36)) + 4;
  const end = at + size;
  if (bodyAt > end) return -1;
  const bodyLength = view.getInt32(bodyAt - 4);
  const topicLengthSize = view.getInt32(at + 4) === magicV2 ? 2 : 1;
  const topicLengthAt = bodyAt + bodyLength;
  if (bodyLength < 0 || topicLengthAt + topicLengthSize + 2 > end) return -1;
  const topicLength = topicLengthSize === 2 ? view.getInt16(topicLengthAt) : view.getInt8(topicLengthAt);
  const position = topicLengthAt + topicLengthSize + topicLength;
  if (topicLength < 0 || position + 2 > end) return -1;
  const propertiesLength = view.getInt16(position);
  return propertiesLength >= 0 && position + 2 + propertiesLength === end ? position : -1;
}

/** Checks the body CRC of the record at `at`. Its field lengths must already have been validated. */
export function isBodyIntact(bytes: Buffer, view: DataView, at: number): boolean {
  const bodyAt = at + bodyLengthPosition(view.getInt32(at + 36)) + 4;
  const bodyLength = view.getInt32(bodyAt - 4);
  return bodyLength === 0 || javaCrc32(bytes.subarray(bodyAt, bodyAt + bodyLength)) === view.getInt32(at + 8);
}

function writeHost(bytes: Buffer, view: DataView, at: number, host: IpEndpoint): number {
  const { ip } = host;
  for (let i = 0; i < ip.length; i++) bytes[at + i] = ip[i]!;
  view.setInt32(at + ip.length, host.port);
  return at + ip.length + 4;
}

/** Returns the encoded properties of a complete record without decoding the other fields. */
export function recordProperties(record: Buffer): string {
  const bodyAt = bodyLengthPosition(record.readInt32BE(recordFieldPositions.sysFlag)) + 4;
  const topicLengthAt = bodyAt + record.readInt32BE(bodyAt - 4);
  const isV2 = record.readInt32BE(recordFieldPositions.magic) === magicV2;
  const topicEnd = isV2
    ? topicLengthAt + 2 + record.readInt16BE(topicLengthAt)
    : topicLengthAt + 1 + record[topicLengthAt]!;
  return record.toString('utf8', topicEnd + 2, topicEnd + 2 + record.readInt16BE(topicEnd));
}
