// Judges whether brokers keep the topics, consumer groups and offsets that an operator changed.
import type { BaseReading } from './history/reading.ts';
import type { Judgement } from './account.ts';
import type { TimedEvent } from './history/events.ts';
import type { Violation } from './history/ledger.ts';
import { checksIfEvidence } from './checks.ts';
import { faultFreePeriods } from './history/fault-free-periods.ts';
import { offsetFlushDeadlineMs } from './invariants/offset-flush.ts';

/**
 * How long a slave may take to copy a metadata change. `SlaveSynchronize` runs every few seconds, and copies the
 * metadata tables when its last copy is a minute old.
 */
export const metadataCopyDeadlineMs = 75_000;

/** A metadata change that an operator asked a master for. */
export interface MetadataChange<Entry extends string = string> {
  readonly entry: Entry;
  /** The entry's value after the change. */
  readonly value: string;
  readonly master: string;
  readonly answeredMs: number;
  /** The brokers that had the change when it was acknowledged. */
  readonly knownTo: readonly string[];
  /** True if the request got no response, so that a broker may have the change, but need not. */
  readonly isUnanswered?: true;
}

/** The value that one broker has for an entry of its metadata tables. */
export interface TableValue {
  readonly broker: string;
  readonly entry: string;
  /** The entry in words, such as `the topic Orders`. */
  readonly what: string;
  readonly value: string;
}

export interface TablesReading extends BaseReading {
  readonly type: 'tables';
  readonly group: string;
  readonly events: readonly TimedEvent[];
  readonly changes: readonly MetadataChange[];
  readonly master: string | null;
  /** The values that the brokers have. Reading them began at `readMs`. */
  readonly values: readonly TableValue[];
  readonly readMs: number;
  readonly offsetFlushMs: number;
}

export function judgeMetadataTables(reading: Omit<TablesReading, 'atMs'>): Judgement {
  const { group, events, changes, master, values, readMs, offsetFlushMs } = reading;
  const required = values.flatMap((seen) => {
    const made = changes.filter(({ entry }) => entry === seen.entry);
    const allowed = allowedMetadataValues(made, seen.broker, events, group, readMs, offsetFlushMs);
    return allowed === null ? [] : { seen, made: made.filter(({ isUnanswered }) => !isUnanswered), allowed };
  });
  const violations = required
    .filter(({ seen, allowed }) => !allowed.includes(seen.value))
    .map(({ seen, made }) =>
      lostChangeViolation(
        seen,
        seen.broker !== master ? 'slave' : master === made.at(-1)!.master ? 'master' : 'new master',
        made,
      ),
    );
  return { fates: new Map(), violations, checked: checksIfEvidence(required.length > 0, 'operator-changes') };
}

export function lostChangeViolation(
  { broker, entry, what, value }: TableValue,
  role: 'master' | 'new master' | 'slave',
  made: readonly MetadataChange[],
): Violation {
  const text = `${broker}, the ${role}, has ${value} for ${what}, but an operator had set it to ${made.at(-1)!.value}`;
  return { check: 'operator-changes', fields: { role, entry, seen: value }, text, rows: made };
}

/**
 * Returns the values that a broker may have for an entry: that of the last change it must have, and those of later
 * changes. Returns null if no change is required, for example because an intervening master may have lacked it.
 */
export function allowedMetadataValues(
  changes: readonly MetadataChange[],
  broker: string,
  history: readonly TimedEvent[],
  group: string,
  nowMs: number,
  offsetFlushMs = Infinity,
): readonly string[] | null {
  const calm = faultFreePeriods(history, brokersIn(history, group));
  const last = changes.findLastIndex(({ entry, master, knownTo, answeredMs, isUnanswered }) => {
    if (isUnanswered) return false;
    const since = history.filter(({ atMs }) => atMs >= answeredMs);
    const flushedMs = offsetFlushDeadlineMs(calm, answeredMs, offsetFlushMs);
    const forget =
      entry === 'offset' || entry === 'deleted' ? killedIn(since.filter(({ atMs }) => atMs < flushedMs)) : [];
    const isKnownTo = (name: string) => knownTo.includes(name) && !forget.includes(name);
    // Returns the later masters that succeeded the master that acknowledged the change. They keep the change even if
    // the original master loses it.
    const followersUntil = (untilMs: number) => {
      const masters = since.flatMap((event) => (event.atMs > untilMs ? [] : (masterIn(event, group) ?? [])));
      const first = masters.findIndex((name) => name !== master);
      return masters.slice(first === -1 ? masters.length : first);
    };
    // Decide whether all slaves have had time to copy the change. Slaves copy from the current master, and drop entries
    // that it lacks.
    const isCopied = calm.some(({ fromMs, untilMs }) => {
      const doneMs = Math.max(fromMs, answeredMs) + metadataCopyDeadlineMs;
      return doneMs <= Math.min(untilMs, nowMs) && followersUntil(doneMs).every(isKnownTo);
    });
    return isCopied || [broker, ...followersUntil(Infinity)].every(isKnownTo);
  });
  return last === -1 ? null : changes.slice(last).map(({ value }) => value);
}

/**
 * Returns the processes that were killed in these events. Brokers write consumer offsets periodically and at a clean
 * shutdown, so a killed broker loses the changes since its last flush.
 */
function killedIn(history: readonly TimedEvent[]): string[] {
  return history.flatMap((event) => (event.kind === 'process' && event.what === 'SIGKILL' ? [event.process] : []));
}

/** The group's master according to a controller's record or, with fixed roles, a NameServer's route. */
function masterIn(event: TimedEvent, group: string): string | null {
  return (event.kind === 'record' || event.kind === 'route') && event.group === group ? event.master : null;
}

function brokersIn(history: readonly TimedEvent[], group: string): ReadonlySet<string> {
  const listed = history.flatMap((event) =>
    event.kind === 'route' && event.group === group ? [event.master, ...event.slaves] : [],
  );
  return new Set(listed.filter((name) => name !== null));
}
