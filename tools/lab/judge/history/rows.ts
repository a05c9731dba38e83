// Predicates and accessors for the ledger's rows of sends and deliveries.
import type { DeliveryKind } from '../message-status.ts';
import type { Delivery, SendRow, SendAttempt, SendKind, SendReceipt, ServedMessage } from './ledger.ts';

const deliveryKinds: Readonly<Record<SendKind, DeliveryKind>> = {
  ordinary: 'message',
  batch: 'message',
  large: 'message',
  ordered: 'message',
  quiet: 'message',
  delayed: 'timer',
  timer: 'timer',
  scheduled: 'scheduled',
  transactional: 'transaction',
  pop: 'pop',
  retry: 'retry',
};

export function deliveryKindOf({ kind = 'ordinary' }: SendRow): DeliveryKind {
  return deliveryKinds[kind];
}

/**
 * Whether this is a timer, delayed or transactional message, which a broker holds back and stores in its topic later.
 * The acknowledgement of such a message gives no offset in that topic.
 */
export function isHeldBackMessage(send: SendRow): boolean {
  const kind = deliveryKindOf(send);
  return kind === 'timer' || kind === 'scheduled' || kind === 'transaction';
}

export function isAcknowledged({ outcome = 'SEND_OK' }: SendRow): boolean {
  return outcome === 'SEND_OK';
}

export function isRolledBack({ decision }: SendRow): boolean {
  return decision === 'ROLLBACK_MESSAGE';
}

export function isReceipt(send: SendRow): send is SendReceipt {
  return send.answeredMs !== undefined;
}

/** Whether the send was acknowledged with a queue offset, at which the message must then stay. */
export function isAcknowledgedWithOffset(send: SendRow): send is SendAttempt {
  return send.outcome === 'SEND_OK' && typeof send.queueOffset === 'number' && !isHeldBackMessage(send);
}

export function hasQueueOffset(row: ServedMessage): row is Delivery {
  return row.queueOffset !== undefined;
}

/**
 * Whether the row identifies the log record from which it was read, so that two copies of a message can be
 * distinguished.
 */
export function identifiesLogRecord({ queueOffset, physicalOffset }: ServedMessage): boolean {
  return queueOffset !== undefined || physicalOffset !== undefined;
}

/** Keeps only the key of a row, and how its contents differ. */
export function withoutOffsets({ key, altered, lacksKeys }: ServedMessage): ServedMessage {
  return { key, altered, lacksKeys };
}
