import { decodeProperties, PropertyName } from '../../message/properties.ts';
import { halfMessageKey, type HalfRecord } from './half-message.ts';
import type { HalfMessageCheckState } from './verdict.ts';

/** An undecided half message: the location of its newest record, and the data that a check needs. */
export interface OpenHalfMessage extends HalfMessageCheckState {
  /** The key that all records of this half message share, from `halfMessageKey`. */
  readonly key: string;
  readonly queueOffset: number;
  readonly physicalOffset: number;
  readonly realTopic: string;
  readonly producerGroup: string;
}

/**
 * How many recent commits are remembered. This must exceed the number of commits that can be awaiting replication,
 * because those are not in the key index yet.
 */
const committedMax = 20_000;

/** A master's undecided half messages in queue order, and its most recent commits. */
export class OpenHalfMessages {
  readonly #open = new Map<string, OpenHalfMessage>();
  readonly #committed = new Set<string>();
  #last: OpenHalfMessage | undefined;

  get size(): number {
    return this.#open.size;
  }

  get first(): OpenHalfMessage | undefined {
    return this.#open.values().next().value;
  }

  /** The most recently added record, which may no longer be open. */
  get last(): OpenHalfMessage | undefined {
    return this.#last;
  }

  get(key: string): OpenHalfMessage | undefined {
    return this.#open.get(key);
  }

  /** Iterates in queue order, including messages added during the iteration. */
  values(): Iterable<OpenHalfMessage> {
    return this.#open.values();
  }

  /** Adds a record at the end, replacing any older record of the same message. */
  add(half: OpenHalfMessage): void {
    this.#open.delete(half.key);
    this.#open.set(half.key, half);
    this.#last = half;
  }

  end(key: string): OpenHalfMessage | undefined {
    const half = this.#open.get(key);
    this.#open.delete(key);
    return half;
  }

  committed(key: string): void {
    this.#committed.add(key);
    if (this.#committed.size > committedMax) this.#committed.delete(this.#committed.values().next().value!);
  }

  wasCommitted(key: string): boolean {
    return this.#committed.has(key);
  }

  /** Inserts a previous master's half messages before all others. */
  addFormer(former: Iterable<OpenHalfMessage>): void {
    const halves = [...this.#open.values()];
    this.#open.clear();
    for (const half of [...former, ...halves]) this.add(half);
  }
}

export function toOpenHalfMessage(record: HalfRecord): OpenHalfMessage {
  const properties = decodeProperties(record.properties);
  const immunity = properties.get(PropertyName.CHECK_IMMUNITY_TIME_IN_SECONDS);
  return {
    key: halfMessageKey(record, properties),
    queueOffset: record.queueOffset,
    physicalOffset: record.physicalOffset,
    bornTimestamp: record.bornTimestamp,
    immunityMs: immunity === undefined ? null : 1000 * integer(immunity),
    checkTimes: integer(properties.get(PropertyName.TRANSACTION_CHECK_TIMES)),
    realTopic: properties.get(PropertyName.REAL_TOPIC) ?? '',
    producerGroup: properties.get(PropertyName.PGROUP) ?? '',
  };
}

/** Parses a non-negative integer property. As in Apache RocketMQ, a non-numeric value counts as 0. */
function integer(text: string | undefined): number {
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : 0;
}
