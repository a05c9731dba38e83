import { dataViewOf } from '../../base/bytes.ts';
import { lookMessage } from '../reads/queries.ts';
import type { StoreParts } from '../recovery/recovery.ts';

/** Rebuilds ordinary consume queues as batch queues, for topics whose configuration turns out to be BatchCQ. */
export function convertMistypedQueues({ log, queues, dispatcher }: StoreParts): void {
  for (const topic of queues.mistyped()) {
    queues.beginBatchQueues(topic, (old) => {
      for (const queue of old) {
        for (let offset = queue.minOffset; offset < queue.maxOffset; offset++) {
          const physicalOffset = queue.physicalOffsetAt(offset);
          const record = lookMessage(log, physicalOffset);
          if (record !== null) dispatcher.record(record, dataViewOf(record), 0, record.length, physicalOffset);
        }
      }
    });
  }
}
