import type { VisitedBroker } from './broker-visits.ts';
import { type Probe, probeOf } from '../judge/probes.ts';

/** A queue whose lock was granted to a second consumer while the first still held it. */
export interface StolenQueue {
  readonly address: string;
  readonly queueId: number;
  /** The time since the holder last locked the queue, in ms. */
  readonly heldMs: number;
}

/** The interval at which clients renew their locks: `rocketmq.client.rebalance.lockInterval`. */
const renewalMs = 20_000;
/** A lock is certain to last this long, because brokers expire it after a minute. */
const surelyHeldMs = 50_000;
const consumerGroup = 'CG_in_order';
const members = ['first', 'second'].map((name) => `127.0.0.1@${process.pid}#${name}`) as [string, string];

interface Held {
  /** One of `members`. */
  readonly holder: string;
  readonly queueIds: ReadonlySet<number>;
  readonly askedMs: number;
}

/**
 * Checks queue locks. One member of a consumer group holds the locks on a topic's queues, and the other tries to take
 * them on each visit.
 */
export class ConsumerQueueLocks {
  readonly #topic: string;
  readonly #stolen: StolenQueue[] = [];
  /** The locks by master address. */
  readonly #held = new Map<string, Held>();

  #wasContested = false;

  constructor(topic: string) {
    this.#topic = topic;
  }

  get stolen(): readonly StolenQueue[] {
    return this.#stolen;
  }

  get probe(): Probe {
    return probeOf('queue-locks', this.#wasContested, this.stolen);
  }

  /** Renews or contests the locks on this master, and returns the ids of the locked queues. */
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
    if ((await startOf(master)) > known.askedMs) return got;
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
async function startOf({ operator, address }: VisitedBroker): Promise<number> {
  return Number((await operator.brokerRuntimeInfo(address)).bootTimestamp);
}
