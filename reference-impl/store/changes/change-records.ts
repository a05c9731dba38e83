// An operator's change in the commit log. It is an ordinary record of the topic rmq_sys_CHANGES, so Apache's brokers
// store and replicate it, although they do not act on it.
//   queue 0   changed entries of the broker's tables; the body is compressed with zlib
//   queue 1   the deletion of a topic; the body is its name
// Both have the preparedTransactionOffset -1. No client can set that field, not even through an Apache master.
import { deflateSync, inflateSync } from 'node:zlib';
import { readInt64 } from '../../base/bytes.ts';
import { bodyLengthPosition, decodeRecord, recordFieldPositions } from '../../message/record.ts';
import { type IpEndpoint, type MessageToStore, SysFlag } from '../../message/types.ts';

export const changesTopic = 'rmq_sys_CHANGES';
export const entriesQueueId = 0;
export const deletionsQueueId = 1;
const changeMark = -1;
/** `preparedTransactionOffset` is the field before the body's length. */
const markBytes = 8;

export type LoggedChange = { readonly entries: string } | { readonly deletedTopic: string };

export function changeMessage(change: LoggedChange, host: IpEndpoint, nowMs: number): MessageToStore {
  const content =
    'entries' in change
      ? { queueId: entriesQueueId, sysFlag: SysFlag.COMPRESSED, body: deflateSync(change.entries) }
      : { queueId: deletionsQueueId, sysFlag: 0, body: Buffer.from(change.deletedTopic) };
  return {
    ...content,
    topic: changesTopic,
    flag: 0,
    bornTimestamp: nowMs,
    bornHost: host,
    storeHost: host,
    reconsumeTimes: 0,
    preparedTransactionOffset: changeMark,
    properties: '',
  };
}

/** Whether the record at `at` is a change. This is cheap enough to ask of every record in the log. */
export function isChangeRecord(view: DataView, at: number): boolean {
  const bodyLengthAt = at + bodyLengthPosition(view.getInt32(at + recordFieldPositions.sysFlag));
  return readInt64(view, bodyLengthAt - markBytes) === changeMark;
}

/** Returns the topic that the record at `at` deletes, or null if it is no deletion. */
export function deletedTopicAt(bytes: Buffer, view: DataView, at: number): string | null {
  if (!isChangeRecord(view, at)) return null;
  const { topic, queueId, body } = decodeRecord(bytes, at, view);
  return topic === changesTopic && queueId === deletionsQueueId ? Buffer.from(body).toString() : null;
}

/** Returns the change in the record at `at`, or null if it has none. Throws if the body is damaged. */
export function changeAt(bytes: Buffer, view: DataView, at: number): LoggedChange | null {
  const { topic, queueId, body } = decodeRecord(bytes, at, view);
  if (topic !== changesTopic) return null;
  if (queueId === deletionsQueueId) return { deletedTopic: Buffer.from(body).toString() };
  return { entries: inflateSync(body).toString() };
}
