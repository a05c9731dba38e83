import { dataViewOf } from '../../base/bytes.ts';
import type { Release } from '../../base/release.ts';
import { hostHex, offsetMsgId } from '../../message/ids.ts';
import { HALF_TOPIC } from '../../message/transaction-topics.ts';
import { decodeProperties, encodeProperties, PropertyName } from '../../message/properties.ts';
import { encodeRecord, recordMagic, recordSizeBound } from '../../message/record.ts';
import type { StoredMessage } from '../../message/types.ts';
import { checkTransactionState } from '../../remoting/commands/produce/check-transaction-state.ts';
import { encodeHeader } from '../../remoting/header.ts';
import type { RequestInit } from '../../remoting/types.ts';
import type { AppendResult } from '../../store/types.ts';

/** Builds the CHECK_TRANSACTION_STATE request for a half message, with the offsets of its newest copy. */
export function transactionCheckRequest(
  half: StoredMessage,
  checkTimes: number,
  copy: AppendResult,
  release: Release,
  brokerName: string,
): RequestInit {
  const properties = decodeProperties(half.properties);
  properties.set(PropertyName.TRANSACTION_CHECK_TIMES, String(checkTimes)).set(PropertyName.WAIT, 'false');
  const uniqKey = properties.get(PropertyName.UNIQ_KEY) ?? null;
  const extFields = encodeHeader(checkTransactionState.request, {
    tranStateTableOffset: copy.queueOffset,
    commitLogOffset: copy.physicalOffset,
    msgId: uniqKey,
    transactionId: uniqKey,
    offsetMsgId: offsetMsgId(hostHex(half.storeHost), copy.physicalOffset),
    ...(release === 'new' ? { topic: HALF_TOPIC, bname: brokerName } : {}),
  });
  return { code: checkTransactionState.code, extFields, body: realRecord(half, properties, copy, release) };
}

/** Encodes the half message with its real topic and queue. */
function realRecord(
  half: StoredMessage,
  properties: ReadonlyMap<string, string>,
  { queueOffset, physicalOffset }: AppendResult,
  release: Release,
): Buffer {
  const topic = properties.get(PropertyName.REAL_TOPIC) ?? half.topic;
  const queueId = Number(properties.get(PropertyName.REAL_QID) ?? half.queueId);
  const message = { ...half, topic, queueId, properties: encodeProperties(properties, release) };
  const name = Buffer.from(topic);
  const bytes = Buffer.alloc(recordSizeBound(message, name));
  const magic = recordMagic(topic, name, release) ?? half.magic;
  const place = [queueOffset, physicalOffset, half.storeTimestamp] as const;
  return bytes.subarray(0, encodeRecord(bytes, dataViewOf(bytes), 0, message, name, magic, ...place));
}
