import type { Release } from '../../base/release.ts';
import { decodeProperties, encodeProperties } from '../../message/properties.ts';
import { type IpEndpoint, type MessageToStore, type StoredMessage, toMessageToStore } from '../../message/types.ts';
import type { CheckPoint } from './check-point.ts';
import { retryKindOf } from './retry-topic.ts';

/**
 * The name of an internal property of a retry message, which identifies the POP that originally delivered it. The
 * property is hidden from clients.
 */
export const REVIVED_FROM = 'POP_REVIVED_FROM';

/**
 * Returns the value of the `REVIVED_FROM` property, which identifies one message of one popped batch:
 * `<retry> <queueId> <offset> <popTime>`.
 */
export function revivedFromValue({ topic, queueId, popTime }: CheckPoint, offset: number): string {
  return `${retryKindOf(topic)} ${queueId} ${offset} ${popTime}`;
}

export function popRetryMessage(
  message: StoredMessage,
  checkPoint: CheckPoint,
  retryTopic: string,
  storeHost: IpEndpoint,
  release: Release,
): MessageToStore {
  const properties = decodeProperties(message.properties);
  if (message.reconsumeTimes === 0 || !properties.has('1ST_POP_TIME')) {
    properties.set('1ST_POP_TIME', String(checkPoint.popTime));
  }
  properties.set(REVIVED_FROM, revivedFromValue(checkPoint, message.queueOffset));
  return {
    ...toMessageToStore(message),
    topic: retryTopic,
    queueId: 0,
    bornHost: storeHost,
    storeHost,
    reconsumeTimes: message.reconsumeTimes + 1,
    properties: encodeProperties(properties, release),
  };
}
