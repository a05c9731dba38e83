import zlib from 'node:zlib';
import { hostHex, offsetMsgId } from '../../reference-impl/message/ids.ts';
import { decodeProperties, PropertyName } from '../../reference-impl/message/properties.ts';
import { type StoredMessage, SysFlag } from '../../reference-impl/message/types.ts';
import type { ReceivedMessage } from './types.ts';

/**
 * The bits of `sysFlag` in which 5.x records the compression type of a body. Release 4.9 leaves them 0, which means
 * zlib.
 */
const compressionBits = 0x700;
/**
 * The decompression function for each compression type. LZ4 is missing, because Node does not support it.
 */
const decompressors: Readonly<Record<number, ((body: Uint8Array) => Buffer) | undefined>> = {
  0: zlib.inflateSync,
  0x200: zlib.zstdDecompressSync,
  0x300: zlib.inflateSync,
};

export function toReceivedMessage(record: StoredMessage, brokerName: string): ReceivedMessage {
  const properties = Object.fromEntries(decodeProperties(record.properties));
  const body = bodyOf(record);
  return {
    topic: record.topic,
    body,
    text: body.toString('utf8'),
    tags: properties[PropertyName.TAGS] ?? null,
    keys: properties[PropertyName.KEYS] ?? null,
    properties,
    msgId: properties[PropertyName.UNIQ_KEY] ?? offsetMsgId(hostHex(record.storeHost), record.physicalOffset),
    brokerName,
    queueId: record.queueId,
    queueOffset: record.queueOffset,
    storeTimestamp: record.storeTimestamp,
  };
}

function bodyOf({ body, sysFlag, topic, queueId, queueOffset }: StoredMessage): Buffer {
  if ((sysFlag & SysFlag.COMPRESSED) === 0) return Buffer.from(body.buffer, body.byteOffset, body.byteLength);
  const decompress = decompressors[sysFlag & compressionBits];
  if (decompress !== undefined) return decompress(body);
  const place = `Message ${queueOffset} in queue ${queueId} of ${topic}`;
  throw new Error(`${place} uses a compression type that this client cannot read. Configure the producer to use ZLIB.`);
}
