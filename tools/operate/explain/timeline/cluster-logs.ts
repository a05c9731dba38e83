import type { ClockSkew } from './clocks.ts';
import type { LogEvent, LogEvidence } from '../input/evidence.ts';
import type { QuotedLine } from '../input/quote.ts';
import type { LoggedBroker } from './servers.ts';
import type { TimelineEventName } from './event-lines.ts';
import { lastAtOrBefore } from './time-search.ts';

export interface LoggedEvent {
  readonly atMs: number;
  readonly text: string;
  readonly places: readonly QuotedLine[];
}

/** Holds the events of all logs, corrected for clock skew, and provides the queries that the timeline modules share. */
export class ClusterLogs {
  readonly #facts: Map<TimelineEventName, LogEvent[]>;
  /** Indexes of events, keyed by the shape of the query and then by the queried values. Each is built on first use. */
  readonly #indexes = new Map<string, Map<string, LogEvent[]>>();
  readonly #bySource = new WeakMap<readonly LogEvent[], readonly (readonly LogEvent[])[]>();
  readonly #activity: LogEvidence['activity'];
  /** The position of each source when sources are ordered by their first event. */
  readonly #rank: ReadonlyMap<string, number>;
  readonly #aheadMs: ReadonlyMap<string, number>;
  readonly #brokersByGroup: ReadonlyMap<string, readonly LoggedBroker[]>;
  readonly #brokersBySource: ReadonlyMap<string | null, readonly LoggedBroker[]>;
  readonly #brokerByAddress: ReadonlyMap<string, LoggedBroker>;

  /** @param facts sorted by time */
  constructor(
    evidence: LogEvidence,
    facts: readonly LogEvent[],
    brokers: readonly LoggedBroker[],
    errors: readonly ClockSkew[],
  ) {
    this.#activity = evidence.activity;
    this.#rank = new Map([...new Set(facts.map(({ source }) => source))].map((source, i) => [source, i]));
    this.#facts = Map.groupBy(facts, ({ what }) => what);
    this.#aheadMs = new Map(errors.map(({ source, aheadMs }) => [source, aheadMs]));
    this.#brokersByGroup = Map.groupBy(brokers, ({ group }) => group);
    this.#brokersBySource = Map.groupBy(brokers, ({ source }) => source);
    this.#brokerByAddress = new Map(brokers.map((broker) => [broker.address, broker]));
  }

  /** Returns the events of one kind that match `words` and `source`, sorted by time. */
  of(
    what: TimelineEventName,
    words: Readonly<Record<string, string>> = {},
    source: string | null = null,
  ): readonly LogEvent[] {
    const names = Object.keys(words);
    const keyOf = (fact: Pick<LogEvent, 'words'>, its: string | null) =>
      [source === null ? '' : its, ...names.map((name) => fact.words[name])].join('\n');
    const question = [what, source === null, ...names].join();
    let index = this.#indexes.get(question);
    if (index === undefined) {
      index = Map.groupBy(this.#facts.get(what) ?? [], (fact) => keyOf(fact, fact.source));
      this.#indexes.set(question, index);
    }
    return index.get(keyOf({ words }, source)) ?? [];
  }

  /** Returns each server's last matching event up to `toMs`. */
  lastOfEach(what: TimelineEventName, words: Readonly<Record<string, string>>, toMs: number): LogEvent[] {
    const facts = this.of(what, words);
    let ofEach = this.#bySource.get(facts);
    if (ofEach === undefined) {
      const rankOf = ([fact]: readonly LogEvent[]) => this.#rank.get(fact!.source)!;
      ofEach = [...Map.groupBy(facts, ({ source }) => source).values()].sort((a, b) => rankOf(a) - rankOf(b));
      this.#bySource.set(facts, ofEach);
    }
    return ofEach.flatMap((processEntries) => lastAtOrBefore(processEntries, toMs) ?? []);
  }

  /**
   * Returns the events of one kind that a broker logged itself. This is for log lines that do not name the broker, so
   * the result is empty if several brokers share the same logs.
   */
  ownOf(what: TimelineEventName, { source, address, group, id }: LoggedBroker): readonly LogEvent[] {
    // An entry with another address but the same group and id is the same broker: a broker may restart with a new
    // address, but keeps its id.
    const isOther = (broker: LoggedBroker) =>
      broker.address !== address && (id === null || broker.id !== id || broker.group !== group);
    return source === null || this.#brokersBySource.get(source)?.some(isOther) ? [] : this.of(what, {}, source);
  }

  membersOf(group: string): readonly LoggedBroker[] {
    return this.#brokersByGroup.get(group) ?? [];
  }

  /** Finds a broker by id. If it had several addresses, returns the entry for the last one. */
  byId(group: string, id: string): LoggedBroker | undefined {
    return this.membersOf(group).findLast((broker) => broker.id === id);
  }

  /**
   * Finds a broker by id, like `byId`. If no log line has the broker's address, returns a placeholder that describes
   * the broker by its id.
   */
  withId(group: string, id: string): LoggedBroker {
    return this.byId(group, id) ?? { address: `the broker with id ${id}`, group, id, source: null };
  }

  byAddress(address: string): LoggedBroker | undefined {
    return this.#brokerByAddress.get(address);
  }

  /** Returns the time of the first log line of the process that logged the event. */
  beginOf({ source, process }: LogEvent): number {
    return (this.#activity.get(process)?.firstMs ?? 0) - (this.#aheadMs.get(source) ?? 0);
  }

  wrote({ source }: LoggedBroker, fromMs: number, toMs: number): boolean {
    if (source === null) return false;
    const aheadMs = this.#aheadMs.get(source) ?? 0;
    return this.#activity.get(source)?.isIn(fromMs + aheadMs, toMs + aheadMs) ?? false;
  }

  /**
   * Returns the longest gap of at least `leastMs` in a broker's logs that overlaps the interval. Null if there is none
   * or the logs are missing.
   */
  silence(
    { source }: LoggedBroker,
    fromMs: number,
    toMs: number,
    leastMs: number,
  ): { fromMs: number; toMs: number } | null {
    if (source === null) return null;
    const aheadMs = this.#aheadMs.get(source) ?? 0;
    const found = this.#activity.get(source)?.silence(fromMs + aheadMs, toMs + aheadMs, leastMs) ?? null;
    return found && { fromMs: found.fromMs - aheadMs, toMs: found.toMs - aheadMs };
  }
}

/** Formats the time of day as in the logs: `16:35:43`. */
export function clockTimeText(atMs: number): string {
  return new Date(atMs).toISOString().slice(11, 19);
}

export function dateText(atMs: number): string {
  return new Date(atMs).toISOString().slice(0, 10);
}
