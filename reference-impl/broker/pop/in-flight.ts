import type { Clock } from '../../base/clock.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { type PopAcknowledgement, batchId, type CheckPoint } from './check-point.ts';

type InFlightConfig = Pick<BrokerConfig, 'enablePopMessageThreshold' | 'popInflightMessageThreshold'>;

interface Batch {
  /** The unacknowledged offsets. */
  readonly missing: Set<number>;
  /** When the batch becomes visible again, in ms since the epoch. */
  readonly untilMs: number;
}

interface Queue {
  readonly batches: Map<string, Batch>;
  count: number;
}

/**
 * Enforces `enablePopMessageThreshold`: a queue delivers nothing to a group while more than
 * `popInflightMessageThreshold` of its messages are unacknowledged. Tracks nothing if the setting is off.
 */
export class InFlightLimiter {
  readonly #clock: Clock;
  readonly #config: () => InFlightConfig;
  readonly #queues = new Map<string, Queue>();

  constructor(clock: Clock, config: () => InFlightConfig) {
    this.#clock = clock;
    this.#config = config;
  }

  handedOut(checkPoint: CheckPoint): void {
    if (!this.#config().enablePopMessageThreshold) return;
    const { group, topic, queueId, offsets, popTime, invisibleTime } = checkPoint;
    const id = idOf(group, topic, queueId);
    const queue = this.#queues.get(id) ?? { batches: new Map<string, Batch>(), count: 0 };
    queue.batches.set(batchId(checkPoint), { missing: new Set(offsets), untilMs: popTime + invisibleTime });
    queue.count += offsets.length;
    this.#queues.set(id, queue);
  }

  /** Records an acknowledgement. Returns true if it brings the queue back under the threshold. */
  acknowledged(acknowledgement: PopAcknowledgement): boolean {
    const { group, topic, queueId, offsets } = acknowledgement;
    const queue = this.#queues.get(idOf(group, topic, queueId));
    const batch = queue?.batches.get(batchId(acknowledgement));
    if (queue === undefined || batch === undefined) return false;
    const wasFull = this.#isFull(queue);
    for (const offset of offsets) if (batch.missing.delete(offset)) queue.count--;
    if (batch.missing.size === 0) queue.batches.delete(batchId(acknowledgement));
    if (queue.batches.size === 0) this.clear(group, topic, queueId);
    return wasFull && !this.#isFull(queue);
  }

  /**
   * Returns the time at which a queue that is over the threshold can deliver again, which is when its next batch
   * expires. Returns 0 if the queue is under the threshold.
   */
  freeAt(group: string, topic: string, queueId: number): number {
    const queue = this.#queues.get(idOf(group, topic, queueId));
    if (queue === undefined) return 0;
    const nowMs = this.#clock.nowMs();
    let nextMs = Infinity;
    for (const [id, { missing, untilMs }] of queue.batches) {
      if (untilMs > nowMs) {
        nextMs = Math.min(nextMs, untilMs);
        continue;
      }
      queue.batches.delete(id);
      queue.count -= missing.size;
    }
    return this.#isFull(queue) ? nextMs : 0;
  }

  clear(group: string, topic: string, queueId: number): void {
    this.#queues.delete(idOf(group, topic, queueId));
  }

  #isFull({ count }: Queue): boolean {
    const { enablePopMessageThreshold, popInflightMessageThreshold } = this.#config();
    return enablePopMessageThreshold && count > popInflightMessageThreshold;
  }
}

function idOf(group: string, topic: string, queueId: number): string {
  return `${topic}@${group}@${queueId}`;
}
