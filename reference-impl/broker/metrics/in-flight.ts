import { type PopAcknowledgement, batchId, type CheckPoint } from '../pop/check-point.ts';

interface Queue {
  /** Unacknowledged offsets, by batch. */
  readonly batches: Map<string, Set<number>>;
  count: number;
}

/** Counts in-flight POP messages, from the checkpoints and acknowledgements logged since this broker started. */
export class InFlightPopMessages {
  readonly #queues = new Map<string, Queue>();

  handedOut(checkPoint: CheckPoint): void {
    const { offsets, acknowledged } = checkPoint;
    const id = idOf(checkPoint);
    const queue = this.#queues.get(id) ?? { batches: new Map<string, Set<number>>(), count: 0 };
    const missing = new Set(offsets.filter((offset) => !acknowledged.includes(offset)));
    queue.batches.set(batchId(checkPoint), missing);
    queue.count += missing.size;
    this.#queues.set(id, queue);
  }

  acknowledged(acknowledgement: PopAcknowledgement): void {
    const queue = this.#queues.get(idOf(acknowledgement));
    const missing = queue?.batches.get(batchId(acknowledgement));
    if (queue === undefined || missing === undefined) return;
    for (const offset of acknowledgement.offsets) if (missing.delete(offset)) queue.count--;
    if (missing.size === 0) this.#forget(queue, acknowledgement);
  }

  /** Drops a batch whose invisible time has expired, since its remaining messages are redelivered. */
  returned(checkPoint: CheckPoint): void {
    const queue = this.#queues.get(idOf(checkPoint));
    if (queue !== undefined) this.#forget(queue, checkPoint);
  }

  /** Forgets all batches. Called when this broker is not the master. */
  clear(): void {
    this.#queues.clear();
  }

  count(group: string, topic: string, queueId: number): number {
    return this.#queues.get(idOf({ group, topic, queueId }))?.count ?? 0;
  }

  #forget(queue: Queue, batch: CheckPoint | PopAcknowledgement): void {
    const id = batchId(batch);
    queue.count -= queue.batches.get(id)?.size ?? 0;
    queue.batches.delete(id);
    if (queue.batches.size === 0) this.#queues.delete(idOf(batch));
  }
}

function idOf({ group, topic, queueId }: Pick<CheckPoint, 'group' | 'topic' | 'queueId'>): string {
  return `${topic}@${group}@${queueId}`;
}
