import { readPendingSource } from '../../../lab/upgrade/stores/closed-store.ts';
import {
  waitingMessagesIn,
  type WaitingMessageScan,
  type WaitingMessageKind,
} from '../../../lab/upgrade/stores/waiting-messages.ts';

/** A store folder that the user gave for a broker. `of` is the broker's configuration file. */
export interface BrokerStoreFolder {
  readonly of: string;
  readonly group: string;
  readonly folder: string;
}

/** The messages that were pending in a group's store before the rehearsal. */
export interface GroupPendingMessages extends WaitingMessageScan {
  readonly group: string;
  readonly of: string;
  /** The next offset of each queue before the rehearsal, keyed by `topic/queueId`. */
  readonly queueEnds: ReadonlyMap<string, number>;
}

const names: Readonly<Record<WaitingMessageKind, readonly [one: string, several: string]>> = {
  transaction: ['half message of a transaction', 'half messages of transactions'],
  timer: ['timer message', 'timer messages'],
  pop: ['message that a POP consumer has not acknowledged', 'messages that POP consumers have not acknowledged'],
};

export function readPendingMessages({ of, group, folder }: BrokerStoreFolder): GroupPendingMessages {
  using source = readPendingSource(folder);
  const { store } = source;
  const ends = [...store.queues()].map(
    ({ topic, queueId }) => [`${topic}/${queueId}`, store.maxOffsetInQueue(topic, queueId)] as const,
  );
  return { group, of, queueEnds: new Map(ends), ...waitingMessagesIn(folder) };
}

/** Formats counts such as `5 half messages of transactions and 6 timer messages`; null if nothing is pending. */
export function pendingCountsText({ messages, isAll }: WaitingMessageScan): string | null {
  const parts = (Object.keys(names) as WaitingMessageKind[]).flatMap((kind) => {
    const count = messages.filter((message) => message.kind === kind).length;
    return count === 0 ? [] : [`${isAll ? '' : 'at least '}${count} ${names[kind][count === 1 ? 0 : 1]}`];
  });
  return parts.length === 0 ? null : parts.join(', ').replace(/, (?!.*, )/, ' and ');
}
