// LOCK_BATCH_MQ (41), UNLOCK_BATCH_MQ (42), JSON bodies:
//   request   {"clientId","consumerGroup","mqSet":[{"brokerName","queueId","topic"}]}, new adds "onlyThisBroker"
//   answer 41 {"lockOKMQSet":[…]}: the queues this client now holds
import type { Clock } from '../../base/clock.ts';
import { SwitchlabError } from '../../base/errors.ts';
import { RequestCode } from '../../remoting/codes.ts';
import {
  booleanField,
  fieldsOf,
  numberField,
  parseFields,
  parseRequiredBody,
  textField,
} from '../../remoting/bodies/fields.ts';

export interface MessageQueue {
  readonly brokerName: string;
  readonly queueId: number;
  readonly topic: string;
}

export interface LockRequest {
  readonly clientId: string;
  readonly consumerGroup: string;
  readonly mqSet: readonly MessageQueue[];
  /**
   * True if the queues are to be locked only on this broker, without a quorum. It is set when another replica forwards
   * the request.
   */
  readonly onlyThisBroker: boolean;
}

/** A lock expires this long after its last renewal. */
const lockMaxLiveMs = 60_000;

/** The queue locks of orderly consumers, by group. Not persisted. */
export class QueueLocks {
  readonly #groups = new Map<string, Map<string, { clientId: string; renewedMs: number }>>();
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Locks or renews; returns the queues that `clientId` now holds. */
  lock({ consumerGroup, clientId, mqSet }: LockRequest): MessageQueue[] {
    const nowMs = this.#clock.nowMs();
    let locks = this.#groups.get(consumerGroup);
    if (locks === undefined) {
      locks = new Map();
      this.#groups.set(consumerGroup, locks);
    }
    const held = locks;
    return mqSet.filter((queue) => {
      const key = queueLockKey(queue);
      const owner = held.get(key);
      const free = owner === undefined || owner.clientId === clientId || nowMs - owner.renewedMs > lockMaxLiveMs;
      if (free) held.set(key, { clientId, renewedMs: nowMs });
      return free;
    });
  }

  unlock({ consumerGroup, clientId, mqSet }: LockRequest): void {
    const locks = this.#groups.get(consumerGroup);
    for (const queue of mqSet) {
      const key = queueLockKey(queue);
      if (locks?.get(key)?.clientId === clientId) locks.delete(key);
    }
    if (locks?.size === 0) this.#groups.delete(consumerGroup);
  }

  /**
   * Whether the consumer group holds any unexpired lock. If it does, release 5 sends the messages that the group fails
   * to consume straight to the DLQ.
   */
  anyHeld(group: string): boolean {
    const nowMs = this.#clock.nowMs();
    const locks = this.#groups.get(group);
    return locks !== undefined && [...locks.values()].some((owner) => nowMs - owner.renewedMs <= lockMaxLiveMs);
  }
}

/** Decodes a lock or unlock request. A lock request without queues may omit the group. Throws BODY_MALFORMED. */
export function readLockRequest(body: Buffer | null, code: 41 | 42): LockRequest {
  const fields = parseRequiredBody(body, 'LockBatchRequestBody');
  const consumerGroup = textField(fields, 'consumerGroup');
  const queues = fields.mqSet ?? (fields.mqSet === undefined ? [] : null);
  if (!Array.isArray(queues)) throw new SwitchlabError('BODY_MALFORMED', '"mqSet" is not a list.');
  if (consumerGroup === null && (queues.length > 0 || code === RequestCode.UNLOCK_BATCH_MQ)) {
    throw new SwitchlabError('BODY_MALFORMED', '"consumerGroup" is missing.');
  }
  return {
    clientId: textField(fields, 'clientId') ?? '',
    consumerGroup: consumerGroup ?? '',
    mqSet: queues.map(readQueue),
    onlyThisBroker: booleanField(fields, 'onlyThisBroker'),
  };
}

export function readLockedQueues(body: Buffer | null): MessageQueue[] {
  return readQueues(parseFields(body, 'LockBatchResponseBody').lockOKMQSet);
}

function readQueues(value: unknown): MessageQueue[] {
  return (Array.isArray(value) ? value : []).map(readQueue);
}

function readQueue(value: unknown): MessageQueue {
  const fields = fieldsOf(value, 'MessageQueue');
  return {
    brokerName: textField(fields, 'brokerName') ?? '',
    queueId: numberField(fields, 'queueId', 0),
    topic: textField(fields, 'topic') ?? '',
  };
}

export function queueLockKey({ brokerName, queueId, topic }: MessageQueue): string {
  return `${topic}@${queueId}@${brokerName}`;
}
