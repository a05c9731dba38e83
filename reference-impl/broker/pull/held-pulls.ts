import type { Connection, RemotingCommand } from '../../remoting/types.ts';
import type { DispatchEvent, MessageFilter, MessageStore } from '../../store/types.ts';
import type { PullRequest } from './pull-request.ts';

type HeldPullStore = Pick<MessageStore, 'maxOffsetInQueue' | 'recordAt'>;

/** A long-polling pull that is suspended until a message arrives. */
export interface HeldPull {
  readonly request: RemotingCommand;
  readonly connection: Connection;
  readonly pull: PullRequest;
  readonly filter: MessageFilter | null;
  readonly deadlineMs: number;
}

/**
 * Suspended pulls (long polling), by topic and queue. A new message wakes the matching pulls, and a periodic scan wakes
 * those that timed out or missed a message. A woken pull is retried once, in a microtask.
 */
export class HeldPulls {
  readonly #capacity: number;
  readonly #store: HeldPullStore;
  readonly #wake: (held: HeldPull) => void;
  readonly #topics = new Map<string, Map<number, HeldPull[]>>();
  #size = 0;
  #woken: HeldPull[] = [];
  #running = false;

  /**
   * @param capacity the maximum number of suspended pulls
   * @param wake retries a pull and sends its response
   */
  constructor(capacity: number, store: HeldPullStore, wake: (held: HeldPull) => void) {
    this.#capacity = capacity;
    this.#store = store;
    this.#wake = wake;
  }

  get size(): number {
    return this.#size;
  }

  /** Suspends a pull. Returns false at capacity, in which case the caller responds immediately. */
  hold(held: HeldPull): boolean {
    if (this.#size >= this.#capacity) return false;
    const { topic, queueId } = held.pull;
    let queues = this.#topics.get(topic);
    if (queues === undefined) {
      queues = new Map();
      this.#topics.set(topic, queues);
    }
    const waiting = queues.get(queueId);
    if (waiting === undefined) queues.set(queueId, [held]);
    else waiting.push(held);
    this.#size++;
    return true;
  }

  arrived(event: DispatchEvent): void {
    if (this.#size === 0) return;
    const waiting = this.#topics.get(event.topic)?.get(event.queueId);
    if (waiting === undefined || waiting.length === 0) return;
    let record: Buffer | null | undefined;
    this.#take(event.topic, event.queueId, ({ pull, filter }) => {
      if (event.nextQueueOffset <= pull.queueOffset) return false;
      if (filter === null) return true;
      if (!filter.matchesTagsCode(event.tagsCode)) return false;
      if (filter.matchesRecord === null) return true;
      record ??= this.#store.recordAt(event.topic, event.queueId, event.nextQueueOffset - 1);
      return record === null || filter.matchesRecord(record);
    });
  }

  /** Wakes pulls that timed out or have unread messages, and drops those of closed connections. */
  scan(nowMs: number): void {
    for (const [topic, queues] of this.#topics) {
      for (const queueId of queues.keys()) {
        const maxOffset = this.#store.maxOffsetInQueue(topic, queueId);
        this.#take(topic, queueId, (held) => {
          return held.connection.closed || held.deadlineMs <= nowMs || maxOffset > held.pull.queueOffset;
        });
        if (queues.get(queueId)!.length === 0) queues.delete(queueId);
      }
      if (queues.size === 0) this.#topics.delete(topic);
    }
  }

  wakeAll(): void {
    for (const [topic, queues] of this.#topics) {
      for (const queueId of queues.keys()) this.#take(topic, queueId, () => true);
    }
    this.#topics.clear();
  }

  #take(topic: string, queueId: number, ready: (held: HeldPull) => boolean): void {
    const queues = this.#topics.get(topic)!;
    const kept: HeldPull[] = [];
    for (const held of queues.get(queueId)!) {
      if (ready(held)) this.#woken.push(held);
      else kept.push(held);
    }
    this.#size -= queues.get(queueId)!.length - kept.length;
    queues.set(queueId, kept);
    if (this.#woken.length === 0 || this.#running) return;
    this.#running = true;
    queueMicrotask(() => this.#runWoken());
  }

  #runWoken(): void {
    const woken = this.#woken;
    this.#woken = [];
    this.#running = false;
    for (const held of woken) if (!held.connection.closed) this.#wake(held);
  }
}
