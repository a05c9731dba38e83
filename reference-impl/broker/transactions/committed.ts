import { decodeProperties, PropertyName } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { TRANS_CHECK_MAX_TIME_TOPIC } from '../../message/transaction-topics.ts';
import { type StoredMessage, SysFlag } from '../../message/types.ts';
import type { MessageStore } from '../../store/types.ts';
import { halfMessageKey } from './half-message.ts';

// Looks up a half message's outcome by its UNIQ_KEY in the key index. This finds nothing if the producer sent no key,
// or with `messageIndexEnable=false`.

/** The most records examined per key. Apache RocketMQ can store several, one for each commit. */
const recordsMax = 32;
/**
 * How far before a half record's time the search begins. Every check copies the half record, so the first record can be
 * much older.
 */
const searchBackMs = 3_600_000;

type KeyIndex = Pick<MessageStore, 'queryByKey'>;

export function isCommitted(store: KeyIndex, half: StoredMessage): boolean {
  const topic = decodeProperties(half.properties).get(PropertyName.REAL_TOPIC);
  if (topic === undefined) return false;
  const records = recordsOf(store, half, topic);
  return records.some(({ sysFlag }) => (sysFlag & SysFlag.TRANSACTION_ROLLBACK) === SysFlag.TRANSACTION_COMMIT);
}

/**
 * Whether the broker gave up on the message after this half record was written. A given-up record from before then does
 * not count, because an operator may have resumed the message.
 */
export function isTransactionGivenUp(store: KeyIndex, half: StoredMessage): boolean {
  return recordsOf(store, half, TRANS_CHECK_MAX_TIME_TOPIC).some(
    ({ physicalOffset }) => physicalOffset > half.physicalOffset,
  );
}

/** Finds the records of the same transaction in another topic. */
function recordsOf(store: KeyIndex, half: StoredMessage, topic: string): StoredMessage[] {
  const properties = decodeProperties(half.properties);
  const uniqKey = properties.get(PropertyName.UNIQ_KEY);
  if (uniqKey === undefined) return [];
  const key = halfMessageKey(half, properties);
  const beginMs = Math.min(half.storeTimestamp, half.bornTimestamp) - searchBackMs;
  const found = store.queryByKey(topic, uniqKey, recordsMax, beginMs, Number.MAX_SAFE_INTEGER);
  return found
    .map((record) => decodeRecord(record))
    .filter((record) => record.topic === topic && halfMessageKey(record, decodeProperties(record.properties)) === key);
}
