// What the rows of sends and deliveries tell about their messages.
import type { DeliveryKind } from '../message-status.ts';
import type { Delivery, Send, SendAttempt, SendKind, SendReceipt, Served } from './ledger.ts';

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

export function deliveryKindOf({ kind = 'ordinary' }: Send): DeliveryKind {
  return deliveryKinds[kind];
}

/**
 * Whether a broker holds the message back, and stores it in its topic later. Its acknowledgement names no place in that
 * topic.
 */
export function isHeld(send: Send): boolean {
  const kind = deliveryKindOf(send);
  return kind === 'timer' || kind === 'scheduled' || kind === 'transaction';
}

export function isAcknowledged({ outcome = 'SEND_OK' }: Send): boolean {
  return outcome === 'SEND_OK';
}

export function isRolledBack({ decision }: Send): boolean {
  return decision === 'ROLLBACK_MESSAGE';
}

export function isReceipt(send: Send): send is SendReceipt {
  return send.answeredMs !== undefined;
}

/** Whether the acknowledgement named the place at which the message must stay. */
export function isAcknowledgedAtPlace(send: Send): send is SendAttempt {
  return send.outcome === 'SEND_OK' && typeof send.queueOffset === 'number' && !isHeld(send);
}

export function hasPlace(row: Served): row is Delivery {
  return row.queueOffset !== undefined;
}

/**
 * Whether the row tells which record of the log it was read from, so that two copies of a message can be told apart.
 */
export function isRecord({ queueOffset, physicalOffset }: Served): boolean {
  return queueOffset !== undefined || physicalOffset !== undefined;
}

/** Keeps only the key of a row, and how its contents differ. */
export function withoutPlace({ key, altered, lacksKeys }: Served): Served {
  return { key, altered, lacksKeys };
}
