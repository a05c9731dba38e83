import type { Release } from '../../base/release.ts';
import { encodeProperties, PropertyName } from '../../message/properties.ts';
import { maxPropertiesBytes } from '../../message/record.ts';
import { type MessageToStore, type StoredMessage, toMessageToStore } from '../../message/types.ts';
import { WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';

/** The TIMER_ENQUEUE_MS of a message that was already due when enqueued: `Long.MAX_VALUE`. */
const neverInWheel = '9223372036854775807';

/** The bytes that delivery adds to the properties: TIMER_ROLL_TIMES, TIMER_ENQUEUE_MS and TIMER_DEQUEUE_MS. */
const addedByDelivery = 96;

/** Redirects a message to the timer topic, saving its destination in REAL_TOPIC and REAL_QID. */
export function toTimerMessage(
  message: MessageToStore,
  properties: Map<string, string>,
  outMs: number,
  release: Release,
): MessageToStore {
  properties.set('TIMER_OUT_MS', String(outMs));
  properties.set(PropertyName.REAL_TOPIC, message.topic);
  properties.set(PropertyName.REAL_QID, String(message.queueId));
  return { ...message, topic: WHEEL_TOPIC, queueId: 0, properties: encodeProperties(properties, release) };
}

/** Whether the properties have room for those added at delivery. If not, the message must be refused. */
export function hasRoomForDeliveryProperties(message: MessageToStore): boolean {
  return Buffer.byteLength(message.properties) + addedByDelivery <= maxPropertiesBytes;
}

export interface DequeueInfo {
  /** Whether the message is due beyond the wheel's window, and is therefore enqueued again. */
  readonly rolls: boolean;
  /** When the message was enqueued, in ms since the epoch. */
  readonly enqueueMs: number;
  readonly nowMs: number;
}

/** Builds the message for its real topic, or for the timer topic if it rolls. Modifies `properties`. */
export function dequeuedMessage(
  message: StoredMessage,
  properties: Map<string, string>,
  { rolls, enqueueMs, nowMs }: DequeueInfo,
  release: Release,
): MessageToStore {
  const wasDue = Number(properties.get('TIMER_OUT_MS')) < enqueueMs;
  properties.set('TIMER_ENQUEUE_MS', wasDue ? neverInWheel : String(enqueueMs));
  properties.set('TIMER_DEQUEUE_MS', String(nowMs));
  if (rolls) properties.set('TIMER_ROLL_TIMES', String(Number(properties.get('TIMER_ROLL_TIMES') ?? 0) + 1));
  return {
    ...toMessageToStore(message),
    topic: rolls ? WHEEL_TOPIC : (properties.get(PropertyName.REAL_TOPIC) ?? ''),
    queueId: rolls ? 0 : Number(properties.get(PropertyName.REAL_QID) ?? 0),
    properties: encodeProperties(properties, release),
  };
}

/**
 * Returns an id for one delivery or roll of a timer message. Returns null for a message that never passed through the
 * timer.
 */
export function deliveryId(properties: ReadonlyMap<string, string>): string | null {
  const outMs = properties.get('TIMER_OUT_MS');
  if (outMs === undefined) return null;
  const names = [PropertyName.UNIQ_KEY, 'TIMER_ROLL_TIMES', 'TIMER_DEL_UNIQKEY'];
  return [outMs, ...names.map((name) => properties.get(name))].join(' ');
}
