import { findUnackedCheckPoints } from '../../../../reference-impl/message/pending/check-points.ts';
import { findUnresolvedHalfMessages } from '../../../../reference-impl/message/pending/half-messages.ts';
import type { PendingMessageSource } from '../../../../reference-impl/message/pending/source.ts';
import { pendingTimerMessages } from '../../../../reference-impl/message/pending/timer-messages.ts';
import { decodeProperties, PropertyName } from '../../../../reference-impl/message/properties.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { readPendingSource } from './closed-store.ts';

export type WaitingMessageKind = 'transaction' | 'timer' | 'pop';

/** A message that is not yet visible to consumers, or that was popped and is not yet acknowledged. */
export interface WaitingMessage {
  readonly kind: WaitingMessageKind;
  /** The message's UNIQ_KEY property. */
  readonly key: string;
  /** The message will arrive in one of these topics. */
  readonly topics: readonly string[];
  /** When the message is due, in ms since the epoch. Infinity if its producer decides. */
  readonly dueMs: number;
}

export interface WaitingMessageScan {
  readonly messages: readonly WaitingMessage[];
  /** False if the store has more records than were read. */
  readonly isAll: boolean;
}

/** The limit of records to read per queue, which keeps the scan to a few seconds. */
const recordsMax = 20_000;

/**
 * Finds the open transactions, pending timer messages and unacknowledged POP messages in a store. The files are only
 * read, so a broker may have the store open.
 */
export function waitingMessagesIn(root: string): WaitingMessageScan {
  using source = readPendingSource(root);
  const halves = findUnresolvedHalfMessages(source, recordsMax);
  const inTimer = pendingTimerMessages(source, recordsMax);
  const checkPoints = findUnackedCheckPoints(source, inTimer, recordsMax);
  const messages = [
    ...halves.messages.map((message) => waiting('transaction', message, Number.POSITIVE_INFINITY)),
    ...inTimer.messages.map((message) => waiting('timer', message, dueMsOf(message))),
    ...checkPoints.open.flatMap((checkPoint) => takenByPop(source, checkPoint)),
  ];
  return { messages, isAll: halves.isAll && inTimer.isAll && checkPoints.isAll };
}

function waiting(kind: WaitingMessageKind, message: StoredMessage, dueMs: number): WaitingMessage {
  const properties = decodeProperties(message.properties);
  const key = properties.get(PropertyName.UNIQ_KEY) ?? '';
  return { kind, key, dueMs, topics: [properties.get(PropertyName.REAL_TOPIC) ?? message.topic] };
}

function dueMsOf({ properties }: StoredMessage): number {
  return Number(decodeProperties(properties).get('TIMER_OUT_MS') ?? 0);
}

type CheckPoint = ReturnType<typeof findUnackedCheckPoints>['open'][number];

/**
 * Returns the unacknowledged messages of a POP checkpoint. They are redelivered in their group's retry topic, whose
 * name has two possible forms.
 */
function takenByPop(
  { store }: PendingMessageSource,
  { topic, consumerGroup, queueId, queueOffsets, untilMs }: CheckPoint,
) {
  const retry = `%RETRY%${consumerGroup}`;
  const topics = topic.startsWith(retry) ? [topic] : [`${retry}_${topic}`, `${retry}+${topic}`];
  return queueOffsets.flatMap((queueOffset) => {
    const message = store.messageAt(topic, queueId, queueOffset);
    return message === null ? [] : [{ ...waiting('pop', message, untilMs), topics }];
  });
}
