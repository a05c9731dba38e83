import { PropertyName, findProperty, propertyPattern } from '../../message/properties.ts';
import { type MessageToStore, type StoredMessage, toMessageToStore } from '../../message/types.ts';

const realTopic = propertyPattern(PropertyName.REAL_TOPIC);
const realQueueId = propertyPattern(PropertyName.REAL_QID);
const uniqKey = propertyPattern(PropertyName.UNIQ_KEY);

/**
 * Returns an id that a delayed message and its delivered copy share. UNIQ_KEY alone is not enough, because release 4
 * may omit it.
 */
export function deliveryId({ bornTimestamp, reconsumeTimes, bodyCrc, properties }: StoredMessage): string {
  return [findProperty(properties, uniqKey), bornTimestamp, reconsumeTimes, bodyCrc].join(' ');
}

/** Restores a delayed message's real topic and queue. The DELAY, REAL_TOPIC and REAL_QID properties are kept. */
export function restoreRealDestination(message: StoredMessage): MessageToStore {
  const { preparedTransactionOffset, properties } = message;
  return {
    ...toMessageToStore(message),
    topic: findProperty(properties, realTopic) ?? message.topic,
    queueId: Number(findProperty(properties, realQueueId) ?? 0),
    preparedTransactionOffset,
  };
}
