// Decides what the master has done with each message that a program sent.
import { WHEEL_TOPIC } from '../../../../reference-impl/message/pending/timer-messages.ts';
import { HALF_TOPIC } from '../../../../reference-impl/message/transaction-topics.ts';
import { scheduleTopic } from '../../../../reference-impl/store/queues/delay-levels.ts';
import { type StoredCopy, isSendComplete, type TappedSend } from './traffic.ts';
import { clientRecoveryMs, isOverdue } from '../deadlines.ts';
import type { ProgramObservations } from './evidence.ts';

/**
 * Where a message is on the master.
 *
 * - `stored`: in its topic.
 * - `scheduled`, `undecided`: held back, because it is not due, or because the producer has not ended its transaction.
 * - `overdue`: held back, although it is due or committed. The lab keeps reading until the deadline of such a message.
 * - `withdrawn`: rolled back or recalled.
 * - `unread`: not found, but possibly in a topic that could not be read.
 */
export type MessageStorageState = 'stored' | 'scheduled' | 'undecided' | 'overdue' | 'withdrawn' | 'missing' | 'unread';

/** A message that a program sent. The inherited fields are those of its last send attempt. */
export interface ProgramMessage extends TappedSend {
  readonly sends: readonly TappedSend[];
  /** A broker answered SEND_OK within the period. */
  readonly isAcknowledged: boolean;
  /** True if the message was acknowledged, or sent one-way, within the observed period. */
  readonly isExpected: boolean;
  readonly storage: MessageStorageState;
  /** The master's copies, in any topic. */
  readonly copies: readonly StoredCopy[];
}

export function collectProgramMessages({ traffic, log, unread, period }: ProgramObservations): ProgramMessage[] {
  const copiesOf = Map.groupBy(log, ({ key }) => key);
  return Array.from(
    Map.groupBy(traffic.sends, ({ key }) => key),
    ([key, sends]) => {
      const last = sends.at(-1)!;
      const copies = copiesOf.get(key) ?? [];
      const inPeriod = sends.filter(({ answeredMs }) => answeredMs <= period.endMs);
      return {
        ...last,
        sends,
        copies,
        isAcknowledged: inPeriod.some(({ outcome }) => outcome === 'SEND_OK'),
        isExpected: inPeriod.some(isSendComplete),
        storage: storageOf(last, copies, unread, period),
      };
    },
  );
}

/** Whether no broker has acknowledged the message, and the master lacks it. */
export function hasFailed({ storage, sends }: ProgramMessage): boolean {
  return storage === 'missing' && sends.every(({ outcome }) => outcome !== 'SEND_OK');
}

/** The topics in which a broker may hold this message back. */
export function holdingTopicsOf({ decisions, dueMs, hasDelayLevel }: TappedSend): string[] {
  if (decisions !== undefined) return [HALF_TOPIC];
  return dueMs === undefined ? [] : [hasDelayLevel ? scheduleTopic : WHEEL_TOPIC];
}

function storageOf(
  send: TappedSend,
  copies: readonly StoredCopy[],
  unread: readonly string[],
  period: ProgramObservations['period'],
): MessageStorageState {
  const { topic, decisions, dueMs = 0, isRecalled } = send;
  if (copies.some((copy) => copy.topic === topic)) return 'stored';
  if (unread.includes(topic)) return 'unread';
  if (isRecalled || decisions?.includes('rollback')) return 'withdrawn';
  if (!copies.some(({ heldFor }) => heldFor === topic))
    return holdingTopicsOf(send).some((topic) => unread.includes(topic)) ? 'unread' : 'missing';
  if (decisions !== undefined) return decisions.at(-1) === 'commit' ? 'overdue' : 'undecided';
  return dueMs > period.endMs && !isOverdue(dueMs, period, clientRecoveryMs) ? 'scheduled' : 'overdue';
}
