// Finds the acknowledged messages that were lost, and the first of them, whose story the report shows.
import { isLoss } from '../../../lab/judge/checks.ts';
import {
  physicalOffsetOf,
  type SendRow,
  type SendReceipt,
  storingBrokerName,
} from '../../../lab/judge/history/ledger.ts';
import type { GroupEvidence } from '../../../lab/judge/history/reading.ts';
import { type History, judgeHistory } from '../../../lab/judge/judge.ts';
import { historyFileName, readHistory } from '../../../lab/run/history-file.ts';
import type { ScenarioEvidence } from '../evidence.ts';
import { allowedLossId } from '../loss.ts';
import type { ScenarioResult } from '../types.ts';
import { auditChecks } from '../../../lab/assertions/checks/audit-checks.ts';

/** The keys of the lost messages. The value is `allowed` if the settings allow the loss. */
export type LostMessages = ReadonlyMap<string, 'lost' | 'allowed'>;

export interface LostSend {
  readonly send: SendReceipt;
  /** The broker that acknowledged the message, if the response identifies it. */
  readonly broker: string | undefined;
}

/** The first lost message. */
export interface LostMessage extends LostSend {
  /** The file that records the send. */
  readonly file: string;
  /** The message's offset in the commit log, if the response includes it. */
  readonly offset: number | null;
  /** The lost messages that the same broker acknowledged, including this one, in order. */
  readonly companions: readonly SendReceipt[];
  /** The lost messages of all brokers whose acknowledgement is recorded, in order. */
  readonly recorded: readonly LostSend[];
  /** The number of all lost messages. */
  readonly total: number;
  /** The replicas in whose log files the lab found the message, after their master had failed. */
  readonly foundIn: readonly string[];
}

/**
 * Caches the lost messages, because the page of a run in progress is written repeatedly, and judging a history is slow.
 */
const byAccount = new WeakMap<object, LostMessages>();

export function lostMessagesOf(result: ScenarioResult, { folder, violations }: ScenarioEvidence): LostMessages {
  const { messages, failureDetails } = result;
  // Without a history, only the rows of the violations name the messages.
  if (messages === undefined) {
    const rows = violations.filter(isLoss).flatMap((violation) => violation.rows);
    return new Map(rows.flatMap((row) => ('key' in row ? [[String(row.key), 'lost'] as const] : [])));
  }
  if (messages.lost + messages.allowed === 0) return new Map();
  if (!byAccount.has(messages)) {
    const fates = [...judgeHistory(readHistory(folder), auditChecks).fates];
    const gone = fates.flatMap(([key, fate]) =>
      fate.class === 'lost' || fate.class === 'allowed' ? [[key, fate.class] as const] : [],
    );
    byAccount.set(messages, new Map(gone));
  }
  const losses = byAccount.get(messages)!;
  const isOwnLoss = failureDetails?.violations?.some(({ id }) => id === allowedLossId);
  return isOwnLoss ? new Map(Array.from(losses.keys(), (key) => [key, 'lost'])) : losses;
}

/**
 * Returns the first protected message that was lost. Returns null if there is none, or if no sender recorded when it
 * was acknowledged.
 */
export function firstLostMessage(losses: LostMessages, { folder, attempts }: ScenarioEvidence): LostMessage | null {
  const total = [...losses.values()].filter((fate) => fate === 'lost').length;
  if (total === 0) return null;
  const { sends, groups } = sendsIn(readHistory(folder));
  const lost = [...sends, ...attempts].filter(isReceipt).filter(({ key }) => losses.get(key) === 'lost');
  const inOrder = [...new Map(lost.map((send) => [send.key, send])).values()].sort(
    (a, b) => a.answeredMs - b.answeredMs || physicalOffsetOf(a) - physicalOffsetOf(b),
  );
  const [earliest] = inOrder;
  if (earliest === undefined) return null;
  const brokers = new Map(groups.flatMap((group) => [...group.brokers]));
  const broker = storingBrokerName(earliest, brokers);
  const companions = inOrder.filter(
    (other) => other.brokerName === earliest.brokerName && storingBrokerName(other, brokers) === broker,
  );
  // Responses can overtake each other, so among concurrent sends choose the message that was stored first.
  const concurrent = companions.filter(({ sentMs }) => sentMs <= earliest.answeredMs);
  const send = concurrent.reduce((a, b) => (physicalOffsetOf(b) < physicalOffsetOf(a) ? b : a), earliest);
  const offset = physicalOffsetOf(send);
  const copies = groups.flatMap((group) => group.copies).filter(({ keys }) => keys.has(send.key));
  return {
    send,
    file: attempts.some(({ key }) => key === send.key) ? 'attempts.jsonl' : historyFileName,
    broker,
    offset: offset === Infinity ? null : offset,
    companions,
    recorded: inOrder.map((other) => ({ send: other, broker: storingBrokerName(other, brokers) })),
    total,
    foundIn: [...new Set(copies.map((copy) => copy.broker))],
  };
}

function sendsIn({ readings }: History): { sends: SendRow[]; groups: GroupEvidence[] } {
  const ofMessages = readings.filter((reading) => reading.type === 'messages');
  return { sends: ofMessages.flatMap(({ sends }) => sends), groups: ofMessages.flatMap(({ group }) => group ?? []) };
}

function isReceipt(send: SendRow): send is SendReceipt {
  return send.outcome === 'SEND_OK' && send.answeredMs !== undefined && send.brokerName !== undefined;
}
