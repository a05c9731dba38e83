import { javaCrc32, readInt64, writeInt64 } from '../../../reference-impl/base/bytes.ts';
import {
  bodyLengthPosition,
  magicV2,
  propertiesLengthPosition,
  maxPropertiesBytes,
  recordFieldPositions,
} from '../../../reference-impl/message/record.ts';
import { SysFlag } from '../../../reference-impl/message/types.ts';

// A record's checksum is its last property, 20 bytes:  `__CRC32#` 0x01 | 10 digits, least significant first | 0x02
//   The value is CRC-32 & 0x7fffffff of the preceding bytes, with the record's final length and offset.

const crcName = Buffer.from('__CRC32#\u0001');
const crcBytes = 20;
const propertyEnd = 2;

/** Topics whose records are referenced by log offset: half messages by commits, and timer messages by the timer log. */
const offsetReferencedTopics = ['RMQ_SYS_TRANS_HALF_TOPIC', 'rmq_sys_wheel_timer'].map((topic) => Buffer.from(topic));

export function isReferencedByOffset(bytes: Buffer, view: DataView, at: number): boolean {
  const start = topicPosition(view, at);
  const length = topicLength(view, at, start);
  for (const topic of offsetReferencedTopics) {
    if (topic.length === length && bytes.compare(topic, 0, length, start, start + length) === 0) return true;
  }
  return false;
}

export function topicPosition(view: DataView, at: number): number {
  const bodyLengthAt = at + bodyLengthPosition(view.getInt32(at + recordFieldPositions.sysFlag));
  const lengthBytes = view.getInt32(at + recordFieldPositions.magic) === magicV2 ? 2 : 1;
  return bodyLengthAt + 4 + view.getInt32(bodyLengthAt) + lengthBytes;
}

/**
 * Returns the length of a record's topic name.
 * @param position the result of `topicPosition`
 */
export function topicLength(view: DataView, at: number, position: number): number {
  const isLong = view.getInt32(at + recordFieldPositions.magic) === magicV2;
  return isLong ? view.getInt16(position - 2) : view.getUint8(position - 1);
}

/**
 * For the record of a committed transaction, returns the position of the field that holds the half message's offset; -1
 * for any other record.
 */
export function preparedOffsetPosition(view: DataView, at: number): number {
  const sysFlag = view.getInt32(at + recordFieldPositions.sysFlag);
  if ((sysFlag & SysFlag.TRANSACTION_COMMIT) === 0) return -1;
  const position = at + bodyLengthPosition(sysFlag) - 8;
  return readInt64(view, position) > 0 ? position : -1;
}

export function setPhysicalOffset(view: DataView, at: number, place: number): void {
  writeInt64(view, at + recordFieldPositions.physicalOffset, place);
}

export function hasChecksum(bytes: Buffer, at: number, size: number): boolean {
  const start = at + size - crcBytes;
  // Fast path: most records have no checksum, and testing one byte is cheaper than `compare`.
  return bytes[start] === crcName[0] && bytes.compare(crcName, 0, crcName.length, start, start + crcName.length) === 0;
}

/** The record's size with a checksum added; null if its properties would exceed the limit. */
export function sizeWithChecksum(bytes: Buffer, view: DataView, at: number, size: number): number | null {
  if (hasChecksum(bytes, at, size)) return size;
  const lengthAt = propertiesLengthPosition(view, at, size);
  const propertiesBytes = view.getInt16(lengthAt);
  const added = crcBytes + (propertiesBytes > 0 && bytes[at + size - 1] !== propertyEnd ? 1 : 0);
  return propertiesBytes + added > maxPropertiesBytes ? null : size + added;
}

/**
 * Copies the record at `at` to the start of `to` and adds its checksum. All other fields must already be final.
 * @param newSize the result of `sizeWithChecksum`; `to` must be at least that long
 */
export function writeWithChecksum(
  bytes: Buffer,
  view: DataView,
  at: number,
  size: number,
  to: Buffer,
  newSize: number,
): void {
  bytes.copy(to, 0, at, at + size);
  if (newSize > size) {
    const lengthAt = propertiesLengthPosition(view, at, size) - at;
    to.writeInt32BE(newSize, 0);
    to.writeInt16BE(to.readInt16BE(lengthAt) + newSize - size, lengthAt);
    if (newSize - size > crcBytes) to[size] = propertyEnd;
  }
  const start = newSize - crcBytes;
  const digits = String(javaCrc32(to.subarray(0, start)))
    .split('')
    .reverse()
    .join('')
    .padEnd(10, '0');
  crcName.copy(to, start);
  to.write(digits, start + crcName.length, 'latin1');
  to[newSize - 1] = propertyEnd;
}
