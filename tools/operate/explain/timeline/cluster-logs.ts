import type { ClockError } from './clocks.ts';
import type { Fact, Evidence, Place } from '../input/evidence.ts';
import type { Broker } from './servers.ts';
import type { EventName } from './event-lines.ts';
import { lastUpTo } from './timed.ts';

/** An event of the timeline, with the log lines that are evidence for it. */
export interface TimelineEvent {
  readonly atMs: number;
  readonly text: string;
  readonly places: readonly Place[];
}

/** The events of all logs, corrected for clock skew, with the queries that the timeline modules share. */
export class ClusterLogs {
  readonly #facts: Map<EventName, Fact[]>;
  /** Indexes of events, keyed by the shape of the query and then by the queried values. Each is built on first use. */
  readonly #indexes = new Map<string, Map<string, Fact[]>>();
  readonly #bySource = new WeakMap<readonly Fact[], readonly (readonly Fact[])[]>();
  readonly #activity: Evidence['activity'];
  /** The position of each source when sources are ordered by their first event. */
  readonly #rank: ReadonlyMap<string, number>;
  readonly #aheadMs: ReadonlyMap<string, number>;
  readonly #brokersByGroup: ReadonlyMap<string, readonly Broker[]>;
  readonly #brokersBySource: ReadonlyMap<string | null, readonly Broker[]>;
  readonly #brokerByAddress: ReadonlyMap<string, Broker>;

  /** @param facts sorted by time */
  constructor(evidence: Evidence, facts: readonly Fact[], brokers: readonly Broker[], errors: readonly ClockError[]) {
    this.#activity = evidence.activity;
    this.#rank = new Map([...new Set(facts.map(({ source }) => source))].map((source, i) => [source, i]));
    this.#facts = Map.groupBy(facts, ({ what }) => what);
    this.#aheadMs = new Map(errors.map(({ source, aheadMs }) => [source, aheadMs]));
    this.#brokersByGroup = Map.groupBy(brokers, ({ group }) => group);
    this.#brokersBySource = Map.groupBy(brokers, ({ source }) => source);
    this.#brokerByAddress = new Map(brokers.map((broker) => [broker.address, broker]));
  }

  /** Returns the events of one kind that match `words` and `source`, sorted by time. */
  of(what: EventName, words: Readonly<Record<string, string>> = {}, source: string | null = null): readonly Fact[] {
    const names = Object.keys(words);
    const keyOf = (fact: Pick<Fact, 'words'>, its: string | null) =>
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
  lastOfEach(what: EventName, words: Readonly<Record<string, string>>, toMs: number): Fact[] {
    const facts = this.of(what, words);
    let ofEach = this.#bySource.get(facts);
    if (ofEach === undefined) {
      const rankOf = ([fact]: readonly Fact[]) => this.#rank.get(fact!.source)!;
      ofEach = [...Map.groupBy(facts, ({ source }) => source).values()].sort((a, b) => rankOf(a) - rankOf(b));
      this.#bySource.set(facts, ofEach);
    }
    return ofEach.flatMap((own) => lastUpTo(own, toMs) ?? []);
  }

  /**
   * Returns a broker's events of a kind whose log line does not name the broker. Empty if several brokers share its
   * logs.
   */
  ownOf(what: EventName, { source, address, group, id }: Broker): readonly Fact[] {
    // A broker may restart with a new address, but keeps its id.
    const isOther = (broker: Broker) =>
      broker.address !== address && (id === null || broker.id !== id || broker.group !== group);
    return source === null || this.#brokersBySource.get(source)?.some(isOther) ? [] : this.of(what, {}, source);
  }

  membersOf(group: string): readonly Broker[] {
    return this.#brokersByGroup.get(group) ?? [];
  }

  /** Finds a broker by id. If it had several addresses, returns the entry for the last one. */
  byId(group: string, id: string): Broker | undefined {
    return this.membersOf(group).findLast((broker) => broker.id === id);
  }

  byAddress(address: string): Broker | undefined {
    return this.#brokerByAddress.get(address);
  }

  /** Returns the time of the first log line of the process that logged the event. */
  beginOf({ source, process }: Fact): number {
    return (this.#activity.get(process)?.firstMs ?? 0) - (this.#aheadMs.get(source) ?? 0);
  }

  /** Whether a broker wrote a line between two times. */
  wrote({ source }: Broker, fromMs: number, toMs: number): boolean {
    if (source === null) return false;
    const aheadMs = this.#aheadMs.get(source) ?? 0;
    return this.#activity.get(source)?.isIn(fromMs + aheadMs, toMs + aheadMs) ?? false;
  }

  /**
   * Returns the longest gap of at least `leastMs` in a broker's logs that overlaps the interval. Null if there is none
   * or the logs are missing.
   */
  silence({ source }: Broker, fromMs: number, toMs: number, leastMs: number): { fromMs: number; toMs: number } | null {
    if (source === null) return null;
    const aheadMs = this.#aheadMs.get(source) ?? 0;
    const found = this.#activity.get(source)?.silence(fromMs + aheadMs, toMs + aheadMs, leastMs) ?? null;
    return found && { fromMs: found.fromMs - aheadMs, toMs: found.toMs - aheadMs };
  }
}

/** Formats the time of day as in the logs: `16:35:43`. */
export function clock(atMs: number): string {
  return new Date(atMs).toISOString().slice(11, 19);
}

export function day(atMs: number): string {
  return new Date(atMs).toISOString().slice(0, 10);
}
