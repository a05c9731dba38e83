import type { Clock, Timer } from '../../base/clock.ts';
import type { DispatchEvent, MessageFilter, MessageStore } from '../../store/types.ts';
import { retryTopic } from './retry-topic.ts';

export const anyQueueId = -1;

/** A long-polling request that is suspended until a message arrives. */
export interface HeldPopRequest {
  readonly group: string;
  readonly topic: string;
  /** The queue that the request waits for, or -1 for any queue. */
  readonly queueId: number;
  readonly filter: MessageFilter | null;
  /** The deadline, in ms since the epoch. */
  readonly untilMs: number;
  readonly isClosed: () => boolean;
  /** Retries the request, which may be suspended again. */
  readonly run: () => void;
}

/** Limits on suspended requests: per queue and group, and in total. */
export interface HeldRequestLimits {
  readonly popPollingSize: number;
  readonly maxPopPollingSize: number;
}

interface Entry {
  readonly held: HeldPopRequest;
  readonly timer: Timer;
}

/** Requests of one group for one topic, by queue. */
type GroupRequests = Map<number, Set<Entry>>;

/**
 * The suspended POP requests (long polling). In each group, a new message wakes at most one request that waits for its
 * queue and one that waits for any queue, because further requests would find nothing. A request is also retried at its
 * deadline.
 */
export class HeldPopRequests {
  readonly #clock: Clock;
  readonly #store: Pick<MessageStore, 'recordAt'>;
  readonly #limits: () => HeldRequestLimits;
  readonly #topics = new Map<string, Map<string, GroupRequests>>();
  /** A second index of the requests in `#topics`. Its key is the name of a retry topic, in either naming version. */
  readonly #retryTopics = new Map<string, GroupRequests>();
  isClosed = false;
  readonly #entries = new Set<Entry>();
  #woken: HeldPopRequest[] = [];

  constructor(clock: Clock, store: Pick<MessageStore, 'recordAt'>, limits: () => HeldRequestLimits) {
    this.#clock = clock;
    this.#store = store;
    this.#limits = limits;
  }

  /** The number of requests suspended with exactly this queue id, which may be -1. */
  count(group: string, topic: string, queueId: number): number {
    return this.#topics.get(topic)?.get(group)?.get(queueId)?.size ?? 0;
  }

  /** Suspends a request. Returns false if a limit is reached, or after `close`. */
  hold(held: HeldPopRequest): boolean {
    const { popPollingSize, maxPopPollingSize } = this.#limits();
    const { group, topic, queueId, untilMs } = held;
    if (this.isClosed || this.#entries.size >= maxPopPollingSize || this.count(group, topic, queueId) >= popPollingSize)
      return false;
    const requests = this.#open(group, topic);
    const entries = requests.get(queueId) ?? new Set();
    requests.set(queueId, entries);
    const entry: Entry = {
      held,
      timer: this.#clock.after(Math.max(0, untilMs - this.#clock.nowMs()), () => {
        this.#drop(entry);
        if (!held.isClosed()) held.run();
      }),
    };
    entries.add(entry);
    this.#entries.add(entry);
    return true;
  }

  /** Wakes requests for a newly dispatched message. */
  arrived({ topic, queueId, tagsCode, nextQueueOffset }: DispatchEvent): void {
    if (this.#entries.size === 0) return;
    const isWanted = (filter: MessageFilter): boolean => {
      if (!filter.matchesTagsCode(tagsCode)) return false;
      if (filter.matchesRecord === null) return true;
      const record = this.#store.recordAt(topic, queueId, nextQueueOffset - 1);
      return record === null || filter.matchesRecord(record);
    };
    const returned = this.#retryTopics.get(topic);
    if (returned !== undefined) this.#wakeAny(returned);
    for (const requests of this.#topics.get(topic)?.values() ?? []) {
      this.#wakeFirst(requests.get(anyQueueId), isWanted);
      this.#wakeFirst(requests.get(queueId), isWanted);
    }
  }

  /** Wakes one of a group's requests per queue, because more messages are available. */
  wake(group: string, topic: string): void {
    const requests = this.#topics.get(topic)?.get(group);
    if (requests !== undefined) this.#wakeAny(requests);
  }

  /** Completes all suspended requests at shutdown. After this, no request is suspended. */
  close(): void {
    this.isClosed = true;
    this.wakeAll();
    this.#runWoken();
  }

  /** Retries all requests, after a role change or when queues have become readable. */
  wakeAll(): void {
    for (const entry of this.#entries) this.#wake(entry);
  }

  #wakeAny(requests: GroupRequests): void {
    for (const entries of requests.values()) this.#wakeFirst(entries);
  }

  #wakeFirst(entries: Set<Entry> | undefined, isWanted: (filter: MessageFilter) => boolean = () => true): void {
    for (const entry of entries ?? []) {
      const { filter, isClosed } = entry.held;
      if (isClosed()) this.#drop(entry);
      else {
        if (filter === null || isWanted(filter)) this.#wake(entry);
        return;
      }
    }
  }

  /**
   * Removes a request from the suspended set and retries it in a microtask, so that it sees all messages dispatched in
   * this turn of the event loop.
   */
  #wake(entry: Entry): void {
    this.#drop(entry);
    this.#woken.push(entry.held);
    if (this.#woken.length === 1) queueMicrotask(() => this.#runWoken());
  }

  #runWoken(): void {
    const woken = this.#woken;
    this.#woken = [];
    for (const { isClosed, run } of woken) if (!isClosed()) run();
  }

  #open(group: string, topic: string): GroupRequests {
    const groups = this.#topics.get(topic) ?? new Map<string, GroupRequests>();
    this.#topics.set(topic, groups);
    let requests = groups.get(group);
    if (requests === undefined) {
      requests = new Map();
      groups.set(group, requests);
      this.#retryTopics.set(retryTopic(topic, group, '1'), requests);
      this.#retryTopics.set(retryTopic(topic, group, '2'), requests);
    }
    return requests;
  }

  #drop(entry: Entry): void {
    const { group, topic, queueId } = entry.held;
    entry.timer.cancel();
    const groups = this.#topics.get(topic);
    const requests = groups?.get(group);
    const entries = requests?.get(queueId);
    if (groups === undefined || requests === undefined || entries?.delete(entry) !== true) return;
    this.#entries.delete(entry);
    if (entries.size === 0) requests.delete(queueId);
    if (requests.size > 0) return;
    groups.delete(group);
    this.#retryTopics.delete(retryTopic(topic, group, '1'));
    this.#retryTopics.delete(retryTopic(topic, group, '2'));
    if (groups.size === 0) this.#topics.delete(topic);
  }
}
