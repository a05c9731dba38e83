import { errorText } from '../../base/errors.ts';
import type { Log } from '../../base/log.ts';
import { physicalOffsetOf, propertiesLengthPosition } from '../../message/record.ts';
import { type RecordVisitor, scanRecords } from '../commit-log/scan.ts';
import type { StoreParts } from '../recovery/recovery.ts';
import { changeAt, isChangeRecord, type LoggedChange } from './change-records.ts';

/** See `MessageStore.readChanges`. */
export function readChanges(
  { log, dispatcher }: StoreParts,
  logger: Log,
  from: number,
  visit: (change: LoggedChange, offset: number) => void,
): number {
  const found: { readonly change: LoggedChange; readonly offset: number }[] = [];
  const collect: RecordVisitor = (bytes, view, at, size, offset) => {
    if (physicalOffsetOf(view, at) !== offset || propertiesLengthPosition(view, at, size) === -1) return false;
    if (!isChangeRecord(view, at)) return true;
    try {
      const change = changeAt(bytes, view, at);
      if (change !== null) found.push({ change, offset });
    } catch (thrown) {
      logger.error({ offset, reason: errorText(thrown) }, 'a change in the log is damaged');
    }
    return true;
  };
  const scanFrom = (start: number) => scanRecords(log, Math.max(start, log.minOffset), log.writtenOffset, collect);
  const first = scanFrom(Math.min(from, log.writtenOffset));
  // An offset that came from another log can lie inside a record. The dispatcher's never does.
  const isLost = first.end !== 'limit' && first.offset < dispatcher.offset;
  const { offset: end } = isLost ? scanFrom(dispatcher.offset) : first;
  // The visitor may read the log, which would overwrite the bytes of a scan in progress.
  for (const { change, offset } of found) visit(change, offset);
  return end;
}
