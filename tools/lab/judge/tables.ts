// Decides which of an operator's changes of topics, consumer groups and offsets a broker must have.
import type { Comparison } from './answers.ts';
import type { TimedEvent } from './history/events.ts';
import { faultFreePeriods } from './history/fault-free-periods.ts';
import { offsetFlushDeadlineMs } from './invariants/offset-flush.ts';

/**
 * How long a slave may take to copy a metadata change. `SlaveSynchronize` runs every few seconds, and copies the
 * metadata tables when its last copy is a minute old.
 */
const metadataCopyDeadlineMs = 75_000;

/** A metadata change that an operator asked a master for. */
export interface MetadataChange<Entry extends string = string, Value = string> {
  readonly entry: Entry;
  /** The entry's value after the change. */
  readonly value: Value;
  readonly master: string;
  readonly answeredMs: number;
  /** The brokers that had the change when it was acknowledged. */
  readonly knownTo: readonly string[];
  /** True if the request got no response, so that a broker may have the change, but need not. */
  readonly isUnanswered?: true;
}

/** What one server answers about a record, and what it may answer. */
export interface RecordComparison extends Comparison {
  readonly server: string;
  readonly role?: 'master' | 'new master' | 'slave';
  readonly entry: string;
  /** The record in words, such as `the topic Orders`. */
  readonly what: string;
  /** Where the allowed answers come from. Default: the master on which an operator changed the record. */
  readonly against?: 'master' | 'restart';
}

/** A master is new if another one acknowledged the last of these changes. */
export function roleOf(
  broker: string,
  master: string | null,
  made: readonly MetadataChange<string, unknown>[],
): RecordComparison['role'] {
  if (broker !== master) return 'slave';
  return master === made.findLast(({ isUnanswered }) => !isUnanswered)?.master ? 'master' : 'new master';
}

/**
 * Returns the values that a broker may have for an entry: that of the last change it must have, and those of later
 * changes. Returns null if no change is required, for example because an intervening master may have lacked it.
 */
export function allowedMetadataValues<Value>(
  changes: readonly MetadataChange<string, Value>[],
  broker: string,
  history: readonly TimedEvent[],
  group: string,
  nowMs: number,
  offsetFlushMs = Infinity,
): readonly Value[] | null {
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
