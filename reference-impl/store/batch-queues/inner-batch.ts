import { PropertyName, findProperty, propertyPattern } from '../../message/properties.ts';
import { type MessageToStore, SysFlag } from '../../message/types.ts';

// An inner batch is a single record whose body holds several messages as the producer packed them. Its properties give
// their number (INNER_NUM) and the queue offset of the first (INNER_BASE). Clients unpack it.

const innerNumProperty = propertyPattern(PropertyName.INNER_NUM);

/** The maximum number of messages in an inner batch. A batch queue unit stores the message count as an i16. */
export const maxInnerBatchMessages = 32767;

export function isInnerBatch(sysFlag: number): boolean {
  return (sysFlag & SysFlag.INNER_BATCH) !== 0;
}

/** Returns the number of queue offsets that a record occupies. */
export function innerMessageCount(sysFlag: number, properties: string): number {
  if (!isInnerBatch(sysFlag)) return 1;
  const count = Number(findProperty(properties, innerNumProperty));
  return Number.isInteger(count) && count > 0 ? count : 1;
}

/** Marks a message as an inner batch of `count` messages. The store adds INNER_BASE when it appends it. */
export function markAsInnerBatch(message: MessageToStore, count: number): MessageToStore {
  const sysFlag = message.sysFlag | SysFlag.INNER_BATCH | SysFlag.NEED_UNWRAP;
  return { ...message, sysFlag, properties: withProperty(message.properties, PropertyName.INNER_NUM, count) };
}

export function withInnerBase(message: MessageToStore, queueOffset: number): MessageToStore {
  return { ...message, properties: withProperty(message.properties, PropertyName.INNER_BASE, queueOffset) };
}

function withProperty(properties: string, name: string, value: number): string {
  const closed = properties === '' || properties.endsWith('\u0002') ? properties : `${properties}\u0002`;
  return `${closed}${name}\u0001${value}\u0002`;
}
