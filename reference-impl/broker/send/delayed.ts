import type { Release } from '../../base/release.ts';
import { decodeProperties, encodeProperties } from '../../message/properties.ts';
import { recordMagic } from '../../message/record.ts';
import type { MessageToStore } from '../../message/types.ts';
import { SCHEDULE_TOPIC } from '../topics/topic-name.ts';

/**
 * Whether a message's topic name fits into a record. If it does not, the message must be refused now, so that it does
 * not fail when it is delivered.
 */
export function topicFitsInRecord({ topic }: MessageToStore, release: Release): boolean {
  return recordMagic(topic, Buffer.from(topic), release) !== null;
}

/**
 * Redirects a message to its delay level's queue, saving its destination in REAL_TOPIC and REAL_QID. A level above the
 * maximum is capped.
 */
export function toDelayedMessage(
  message: MessageToStore,
  delayLevel: number,
  levelMax: number,
  release: Release,
): MessageToStore {
  const level = Math.min(delayLevel, levelMax);
  const properties = decodeProperties(message.properties);
  properties.set('DELAY', String(level));
  properties.set('REAL_TOPIC', message.topic);
  properties.set('REAL_QID', String(message.queueId));
  for (const name of ['TIMER_DELAY_SEC', 'TIMER_DELAY_MS', 'TIMER_DELIVER_MS']) properties.delete(name);
  return {
    ...message,
    topic: SCHEDULE_TOPIC,
    queueId: level - 1,
    properties: encodeProperties(properties, release),
  };
}
