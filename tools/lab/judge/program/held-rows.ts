import type { FollowUp, Send, Served } from '../history/ledger.ts';
import type { Messages } from '../history/messages-reading.ts';
import type { Receipt } from './receipts.ts';
import type { Message } from './storage.ts';

/** A broker rounds a timer down to its precision, which is at most a second, and then fires one step early. */
const earlyMs = 2_000;

/** Describes a program's timers, recalls and rollbacks in the rows that all other traffic records. */
export function heldRowsOf(messages: readonly Message[], receipts: readonly Receipt[]): Messages {
  const inTopic = messages.filter(({ isAcknowledged, storage }) => isAcknowledged && storage === 'stored');
  const inTopicKeys = new Set(inTopic.map(({ key }) => key));
  // A message was in its topic by the time that a consumer received it.
  const received = receipts.flatMap(({ message: { key }, deliveries }) =>
    deliveries.map(({ atMs }): Served => ({ key, storedMs: atMs })),
  );
  return {
    sends: messages.map((message) => sendOf(message, inTopicKeys.has(message.key))),
    stored: [...inTopic.map(({ key }) => ({ key })), ...received],
    followUps: inTopic.flatMap(recallOf),
  };
}

function sendOf({ key, sends: [first] }: Message, isInTopic: boolean): Send {
  const { dueMs, decisions = [] } = first!;
  const isRolledBack = isInTopic && decisions.includes('rollback') && !decisions.includes('commit');
  return { key, dueMs: dueMs && dueMs - earlyMs, decision: isRolledBack ? 'ROLLBACK_MESSAGE' : undefined };
}

/** A recall removes one copy, and a retried send can have stored two. */
function recallOf({ key, sends, recalledMs = Infinity, dueMs = 0 }: Message): FollowUp[] {
  const isBinding = sends.length === 1 && recalledMs < dueMs - earlyMs;
  return isBinding ? [{ what: 'recalled', key, atMs: recalledMs, outcome: 'SEND_OK' }] : [];
}
