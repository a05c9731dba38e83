import type { VisitedBroker } from './broker-visits.ts';
import { type SafetyProbeResult, createProbeResult } from '../judge/probes.ts';

/** A queue whose lock was granted to a second consumer while the first still held it. */
export interface DoublyLockedQueue {
  readonly address: string;
  readonly queueId: number;
  /** The time since the holder last locked the queue, in ms. */
  readonly heldMs: number;
}

/** The interval at which clients renew their locks: `rocketmq.client.rebalance.lockInterval`. */
const renewalMs = 20_000;
/** The time for which a lock is certain to last. Brokers expire a lock after a minute. */
const surelyHeldMs = 50_000;
const consumerGroup = 'CG_in_order';
const members = ['first', 'second'].map((name) => `127.0.0.1@${process.pid}#${name}`) as [string, string];

interface HeldQueueLocks {
  /** The client id of the lock holder, which is one of `members`. */
  readonly holder: string;
  readonly queueIds: ReadonlySet<number>;
  readonly askedMs: number;
}

/**
 * Checks that a broker never grants the lock on a queue to two consumers. One member of a consumer group holds the
 * locks on a topic's queues, and the other member tries to acquire them on each call of `lockOn`.
 */
export class ConsumerQueueLocks {
  readonly #topic: string;
  readonly #stolen: DoublyLockedQueue[] = [];
  /** The locks by master address. */
  readonly #held = new Map<string, HeldQueueLocks>();

  #wasContested = false;

  constructor(topic: string) {
    this.#topic = topic;
  }

  get stolen(): readonly DoublyLockedQueue[] {
    return this.#stolen;
  }

  get probe(): SafetyProbeResult {
    return createProbeResult('queue-locks', this.#wasContested, this.stolen);
  }

  /**
   * Renews the locks on this master if a renewal is due, and otherwise tries to acquire them as the other consumer.
   * Returns the ids of the locked queues.
   */
  async lockOn(master: VisitedBroker, queueIds: readonly number[]): Promise<ReadonlySet<number>> {
    const { address } = master;
    const known = this.#held.get(address);
    const askedMs = Date.now();
    if (known === undefined || askedMs - known.askedMs >= renewalMs)
      return await this.#ask(master, known?.holder ?? members[0], queueIds, askedMs);
    const rival = members.find((member) => member !== known.holder)!;
    const got = await this.#ask(master, rival, [...known.queueIds], askedMs);
    this.#wasContested = true;
    if (got.size === 0) return known.queueIds;
    // A restarted master has lost its locks, so the first consumer to ask becomes the holder.
    if ((await brokerStartTimeMs(master)) > known.askedMs) return got;
    this.#held.set(address, known);
    const heldMs = Date.now() - known.askedMs;
    if (heldMs < surelyHeldMs) this.#stolen.push(...Array.from(got, (queueId) => ({ address, queueId, heldMs })));
    return known.queueIds;
  }

  async #ask(master: VisitedBroker, holder: string, queueIds: readonly number[], askedMs: number) {
    const { operator, address, brokerName } = master;
    const queues = queueIds.map((queueId) => ({ topic: this.#topic, brokerName, queueId }));
    const got = new Set(await operator.lockQueues(address, { consumerGroup, clientId: holder, queues }));
    if (got.size > 0) this.#held.set(address, { holder, queueIds: got, askedMs });
    return got;
  }
}

/** The broker's start time. Apache RocketMQ takes up to a second to respond to this request. */
async function brokerStartTimeMs({ operator, address }: VisitedBroker): Promise<number> {
  return Number((await operator.brokerRuntimeInfo(address)).bootTimestamp);
}
