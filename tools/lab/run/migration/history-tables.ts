// Converts a `tables` reading, which has one text for each record, into a reading of the check `same-answers`.
import type { TimedEvent } from '../../judge/history/events.ts';
import type { BaseReading } from '../../judge/history/reading.ts';
import type { CheckReading } from '../../judge/observed-check.ts';
import { allowedMetadataValues, type MetadataChange, type RecordComparison, roleOf } from '../../judge/tables.ts';

export interface TablesReading extends BaseReading {
  readonly type: 'tables';
  readonly group: string;
  readonly events: readonly TimedEvent[];
  readonly changes: readonly MetadataChange[];
  readonly master: string | null;
  readonly values: readonly Readonly<Record<'broker' | 'entry' | 'what' | 'value', string>>[];
  readonly readMs: number;
  readonly offsetFlushMs: number;
}

/** The text has no path, because the reading does not say which request gave it. */
const asAnswers = (text: string) => ({ '': text });

export function convertTablesReading(reading: TablesReading): CheckReading {
  const { group, events, changes, master, values, readMs, offsetFlushMs, ...common } = reading;
  const observed = values.flatMap(({ broker: server, entry, what, value }): RecordComparison[] => {
    const made = changes.filter((change) => change.entry === entry);
    const allowed = allowedMetadataValues(made, server, events, group, readMs, offsetFlushMs);
    if (allowed === null) return [];
    const role = roleOf(server, master, made);
    return [{ server, role, entry, what, seen: asAnswers(value), allowed: allowed.map(asAnswers) }];
  });
  return { ...common, type: 'check', check: 'same-answers', observed };
}
