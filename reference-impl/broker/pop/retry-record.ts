import { dataViewOf } from '../../base/bytes.ts';
import { decodeProperties, encodeProperties } from '../../message/properties.ts';
import { decodeRecord, encodeRecord, magicV1, magicV2, recordSizeBound } from '../../message/record.ts';
import { type ReceiptHandle, formatReceiptHandle } from './receipt-handle.ts';
import { retryKindOf } from './retry-topic.ts';
import { REVIVED_FROM } from './retry-message.ts';

const topicSizeMaxV1 = 127;

/** Rewrites a retry record for clients, with its original topic and its receipt handle in POP_CK. */
export function retryRecordForClient(record: Buffer, topic: string, handle: ReceiptHandle): Buffer {
  const message = decodeRecord(record);
  const { queueId, queueOffset, physicalOffset, storeTimestamp } = message;
  const properties = decodeProperties(message.properties);
  properties.delete(REVIVED_FROM);
  properties.set('POP_CK', formatReceiptHandle(handle, retryKindOf(message.topic), queueId, queueOffset));
  const renamed = { ...message, topic, properties: encodeProperties(properties, 'new') };
  const name = Buffer.from(topic);
  const bytes = Buffer.alloc(recordSizeBound(renamed, name));
  const magic = name.length > topicSizeMaxV1 ? magicV2 : magicV1;
  const size = encodeRecord(
    bytes,
    dataViewOf(bytes),
    0,
    renamed,
    name,
    magic,
    queueOffset,
    physicalOffset,
    storeTimestamp,
  );
  // If the receipt handle does not fit into the properties, return the record unchanged. The client can derive the
  // handle itself.
  return size === -1 ? record : bytes.subarray(0, size);
}
