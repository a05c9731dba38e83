import { countPendingMessages, type PendingMessageCounts, formatPendingCounts } from '../message/pending/pending.ts';
import type { PendingMessageSource } from '../message/pending/source.ts';
import { readTimerCheckpoint } from '../message/pending/timer-marks.ts';
import { decodeRecord } from '../message/record.ts';
import type { MessageStore } from '../store/types.ts';
import type { Broker } from './broker.ts';
import type { OffsetTable } from './offsets/offset-table.ts';

export function countPendingInStore(
  store: MessageStore,
  offsets: OffsetTable,
  root: string,
  recordsMax?: number,
): PendingMessageCounts {
  const source: PendingMessageSource = {
    store: {
      queues: () => store.queues(),
      minOffsetInQueue: (topic, queueId) => store.minOffsetInQueue(topic, queueId),
      maxOffsetInQueue: (topic, queueId) => store.maxOffsetInQueue(topic, queueId),
      messageAt(topic, queueId, queueOffset) {
        const record = store.recordAt(topic, queueId, queueOffset);
        return record === null ? null : decodeRecord(record);
      },
    },
    committed: (group, topic, queueId) => offsets.query(group, topic, queueId),
    timer: readTimerCheckpoint(root),
  };
  return countPendingMessages(source, recordsMax);
}

/** Logs a warning if the store has pending messages that this broker cannot deliver because it has no timer. */
export function warnOfUndeliverable({ timer, store, offsets, config, log }: Broker): void {
  if (timer.isOn) return;
  const pending = countPendingInStore(store, offsets, config.storePathRootDir);
  const text = formatPendingCounts(pending);
  if (text === null) return;
  const remedy = 'They stay in the store until a broker of release 5 opens it with timerWheelEnable = true.';
  log.warn({ ...pending }, `The store has ${text}, which this broker does not deliver. ${remedy}`);
}
