import type { Clock } from '../../base/clock.ts';
import type { Release } from '../../base/release.ts';
import { encodeProperties, PropertyName } from '../../message/properties.ts';
import type { IpEndpoint, MessageToStore } from '../../message/types.ts';
import type { StoreOutcome } from '../send/storing.ts';
import {
  type PopAcknowledgement,
  acknowledgementBody,
  type PopBatchKey,
  type CheckPoint,
  checkPointBody,
  CheckPointTag,
} from './check-point.ts';

/** A checkpoint is due this many ms before its batch expires, so that it precedes its acknowledgements. */
const checkPointLeadMs = 1000;
/**
 * The minimum delay of a checkpoint. It makes every checkpoint pass through the timer topic, where a new master looks
 * for it.
 */
const checkPointDelayMinMs = 50;

export interface ReviveLogOptions {
  readonly release: Release;
  readonly clock: Clock;
  readonly reviveTopic: string;
  readonly storeHost: IpEndpoint;
  /** Stores a timer message. */
  readonly put: (message: MessageToStore) => StoreOutcome;
}

/** Writes POP checkpoints and acknowledgements as timer messages, due when their batch becomes visible again. */
export class ReviveLog {
  readonly #options: ReviveLogOptions;

  constructor(options: ReviveLogOptions) {
    this.#options = options;
  }

  checkPoint(checkPoint: CheckPoint, reviveQid: number): StoreOutcome {
    const { popTime, invisibleTime, startOffset } = checkPoint;
    const dueMs = Math.max(
      popTime + invisibleTime - checkPointLeadMs,
      this.#options.clock.nowMs() + checkPointDelayMinMs,
    );
    const key = keyOf(checkPoint, startOffset, 'ck');
    return this.#put(reviveQid, CheckPointTag.CHECK_POINT, key, dueMs, checkPointBody(checkPoint));
  }

  /**
   * Writes the acknowledgement of one message.
   * @param dueMs when the batch becomes visible again, according to the receipt handle
   */
  acknowledge(acknowledgement: PopAcknowledgement, reviveQid: number, dueMs: number): StoreOutcome {
    const key = keyOf(acknowledgement, acknowledgement.offsets[0]!, 'ack');
    return this.#put(reviveQid, CheckPointTag.ACK, key, dueMs, acknowledgementBody(acknowledgement, false));
  }

  acknowledgeTogether(acknowledgement: PopAcknowledgement, reviveQid: number, dueMs: number): StoreOutcome {
    const key = keyOf(acknowledgement, -1, 'ack');
    return this.#put(reviveQid, CheckPointTag.BATCH_ACK, key, dueMs, acknowledgementBody(acknowledgement, true));
  }

  #put(queueId: number, tag: string, uniqKey: string, dueMs: number, body: string): StoreOutcome {
    const { release, clock, reviveTopic, storeHost, put } = this.#options;
    const properties = new Map([
      ['TIMER_DELIVER_MS', String(dueMs)],
      [PropertyName.UNIQ_KEY, uniqKey],
      [PropertyName.TAGS, tag],
    ]);
    return put({
      topic: reviveTopic,
      queueId,
      flag: 0,
      sysFlag: 0,
      bornTimestamp: clock.nowMs(),
      bornHost: storeHost,
      storeHost,
      reconsumeTimes: 0,
      preparedTransactionOffset: 0,
      body: Buffer.from(body),
      properties: encodeProperties(properties, release),
    });
  }
}

function keyOf({ topic, queueId, group, popTime, brokerName }: PopBatchKey, offset: number, kind: string): string {
  return [topic, queueId, offset, group, popTime, brokerName, kind].join('@');
}
