import { openCheckPoints } from '../../../../reference-impl/message/pending/check-points.ts';
import { openHalfMessages } from '../../../../reference-impl/message/pending/half-messages.ts';
import type { PendingSource } from '../../../../reference-impl/message/pending/source.ts';
import { pendingTimerMessages } from '../../../../reference-impl/message/pending/timer-messages.ts';
import { decodeProperties, PropertyName } from '../../../../reference-impl/message/properties.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { readPendingSource } from './closed-store.ts';

export type WaitingKind = 'transaction' | 'timer' | 'pop';

/** A message that is not yet visible to consumers, or that was popped and is not yet acknowledged. */
export interface WaitingMessage {
  readonly kind: WaitingKind;
  /** UNIQ_KEY. */
  readonly key: string;
  /** The message will arrive in one of these topics. */
  readonly topics: readonly string[];
  /** When the message is due, in ms since the epoch. Infinity if its producer decides. */
  readonly dueMs: number;
}

export interface WaitingInStore {
  readonly messages: readonly WaitingMessage[];
  /** False if the store has more records than were read. */
  readonly isAll: boolean;
}

/** The limit of records to read per queue, which keeps the scan to a few seconds. */
const recordsMax = 20_000;

/** The files are only read, so a broker may have the store open. */
export function waitingMessagesIn(root: string): WaitingInStore {
  using source = readPendingSource(root);
  const halves = openHalfMessages(source, recordsMax);
  const inTimer = pendingTimerMessages(source, recordsMax);
  const checkPoints = openCheckPoints(source, inTimer, recordsMax);
  const messages = [
    ...halves.messages.map((message) => waiting('transaction', message, Number.POSITIVE_INFINITY)),
    ...inTimer.messages.map((message) => waiting('timer', message, dueMsOf(message))),
    ...checkPoints.open.flatMap((checkPoint) => takenByPop(source, checkPoint)),
  ];
  return { messages, isAll: halves.isAll && inTimer.isAll && checkPoints.isAll };
}

function waiting(kind: WaitingKind, message: StoredMessage, dueMs: number): WaitingMessage {
  const properties = decodeProperties(message.properties);
  const key = properties.get(PropertyName.UNIQ_KEY) ?? '';
  return { kind, key, dueMs, topics: [properties.get(PropertyName.REAL_TOPIC) ?? message.topic] };
}

function dueMsOf({ properties }: StoredMessage): number {
  return Number(decodeProperties(properties).get('TIMER_OUT_MS') ?? 0);
}

type CheckPoint = ReturnType<typeof openCheckPoints>['open'][number];

/** Unacknowledged POP messages are redelivered in their group's retry topic, whose name has two possible forms. */
function takenByPop({ store }: PendingSource, { topic, consumerGroup, queueId, queueOffsets, untilMs }: CheckPoint) {
  const retry = `%RETRY%${consumerGroup}`;
  const topics = topic.startsWith(retry) ? [topic] : [`${retry}_${topic}`, `${retry}+${topic}`];
  return queueOffsets.flatMap((queueOffset) => {
    const message = store.messageAt(topic, queueId, queueOffset);
    return message === null ? [] : [{ ...waiting('pop', message, untilMs), topics }];
  });
}
