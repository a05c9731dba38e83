import { HALF_TOPIC } from '../../message/transaction-topics.ts';
import { findProperty, propertyPattern } from '../../message/properties.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { RemotingCommand } from '../../remoting/types.ts';

export const messageTypes = ['normal', 'fifo', 'delay', 'transaction'] as const;
/** An index into `messageTypes`. */
export type MessageType = 0 | 1 | 2 | 3;
export const DELAY_MESSAGE_TYPE: MessageType = 2;

const shardingKey = propertyPattern('__SHARDINGKEY');
const delays = ['DELAY', 'TIMER_DELIVER_MS', 'TIMER_DELAY_SEC', 'TIMER_DELAY_MS', '__STARTDELIVERTIME'].map((name) =>
  propertyPattern(name),
);

/**
 * Classifies a sent message as normal, FIFO, delayed or transactional.
 * @param topic the topic in which the message was stored
 */
export function messageTypeOf(topic: string, request: RemotingCommand | null): MessageType {
  if (topic === HALF_TOPIC) return 3;
  const fields = request?.extFields;
  const text = (request?.code === RequestCode.SEND_MESSAGE ? fields?.properties : fields?.i) ?? '';
  if (findProperty(text, shardingKey) !== undefined) return 1;
  // Cheap pre-check: all delay properties contain "DEL", and most messages have none.
  if (text.includes('DEL') && delays.some((name) => findProperty(text, name) !== undefined)) return DELAY_MESSAGE_TYPE;
  return 0;
}
