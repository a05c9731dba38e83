import type { MessageFollowUp, SendRow, ServedMessage } from '../history/ledger.ts';
import type { MessageRows } from '../history/messages-reading.ts';
import type { GroupReceipt } from './receipts.ts';
import type { ProgramMessage } from './storage.ts';

/**
 * How early a timer may legitimately fire. A broker rounds a timer down to its precision, which is at most a second,
 * and then fires it one step early.
 */
const earlyMs = 2_000;

/**
 * Converts a program's timers, recalls and rollbacks into the ledger rows that all other traffic records, so that the
 * same invariants can check them.
 */
export function heldBackMessageRows(
  messages: readonly ProgramMessage[],
  receipts: readonly GroupReceipt[],
): MessageRows {
  const inTopic = messages.filter(({ isAcknowledged, storage }) => isAcknowledged && storage === 'stored');
  const inTopicKeys = new Set(inTopic.map(({ key }) => key));
  // A message was in its topic by the time that a consumer received it.
  const received = receipts.flatMap(({ message: { key }, deliveries }) =>
    deliveries.map(({ atMs }): ServedMessage => ({ key, storedMs: atMs })),
  );
  return {
    sends: messages.map((message) => sendOf(message, inTopicKeys.has(message.key))),
    stored: [...inTopic.map(({ key }) => ({ key })), ...received],
    followUps: inTopic.flatMap(recallOf),
  };
}

function sendOf({ key, sends: [first] }: ProgramMessage, isInTopic: boolean): SendRow {
  const { dueMs, decisions = [] } = first!;
  const isRolledBack = isInTopic && decisions.includes('rollback') && !decisions.includes('commit');
  return { key, dueMs: dueMs && dueMs - earlyMs, decision: isRolledBack ? 'ROLLBACK_MESSAGE' : undefined };
}

/**
 * Returns a `recalled` follow-up if a recall must have prevented the message's delivery. That requires a timely recall
 * and a single send, because a recall removes only one copy, and a retried send can have stored two.
 */
function recallOf({ key, sends, recalledMs = Infinity, dueMs = 0 }: ProgramMessage): MessageFollowUp[] {
  const isBinding = sends.length === 1 && recalledMs < dueMs - earlyMs;
  return isBinding ? [{ what: 'recalled', key, atMs: recalledMs, outcome: 'SEND_OK' }] : [];
}
