import { decodeProperties, PropertyName } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { TRANS_CHECK_MAX_TIME_TOPIC } from '../../message/transaction-topics.ts';
import { type StoredMessage, SysFlag } from '../../message/types.ts';
import type { MessageStore } from '../../store/types.ts';
import { halfKey } from './half-message.ts';

// Looks up a half message's outcome by its UNIQ_KEY in the key index. This finds nothing if the producer sent no key,
// or with `messageIndexEnable=false`.

/** The most records examined per key. Apache RocketMQ can store several, one for each commit. */
const recordsMax = 32;
/** How far back to search, since checks copy a half record and the first one can be much older. */
const earlierMs = 3_600_000;

type KeyIndex = Pick<MessageStore, 'queryByKey'>;

export function isCommitted(store: KeyIndex, half: StoredMessage): boolean {
  const topic = decodeProperties(half.properties).get(PropertyName.REAL_TOPIC);
  if (topic === undefined) return false;
  const records = recordsOf(store, half, topic);
  return records.some(({ sysFlag }) => (sysFlag & SysFlag.TRANSACTION_ROLLBACK) === SysFlag.TRANSACTION_COMMIT);
}

/** Whether the message was given up after this half record was written. An operator may have resumed it since. */
export function isGivenUp(store: KeyIndex, half: StoredMessage): boolean {
  return recordsOf(store, half, TRANS_CHECK_MAX_TIME_TOPIC).some(
    ({ physicalOffset }) => physicalOffset > half.physicalOffset,
  );
}

/** Finds the records of the same transaction in another topic. */
function recordsOf(store: KeyIndex, half: StoredMessage, topic: string): StoredMessage[] {
  const properties = decodeProperties(half.properties);
  const uniqKey = properties.get(PropertyName.UNIQ_KEY);
  if (uniqKey === undefined) return [];
  const key = halfKey(half, properties);
  const beginMs = Math.min(half.storeTimestamp, half.bornTimestamp) - earlierMs;
  const found = store.queryByKey(topic, uniqKey, recordsMax, beginMs, Number.MAX_SAFE_INTEGER);
  return found
    .map((record) => decodeRecord(record))
    .filter((record) => record.topic === topic && halfKey(record, decodeProperties(record.properties)) === key);
}
