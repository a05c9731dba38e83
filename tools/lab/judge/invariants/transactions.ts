import { keysOf, type SendRow, type Violation, violationsFromRows } from '../history/ledger.ts';
import type { MessageRows } from '../history/messages-reading.ts';
import { isAcknowledged, isRolledBack } from '../history/rows.ts';

export function checkRolledBackNotReadable(messages: MessageRows): Violation[] {
  const what = 'messages are readable although they were rolled back';
  return violationsFromRows('rolled-back-never', storedDespiteRollback(messages), what);
}

export function storedDespiteRollback({ sends, stored }: MessageRows): SendRow[] {
  const storedKeys = keysOf(stored);
  return sends.filter((send) => isRolledBack(send) && storedKeys.has(send.key));
}

/**
 * Checks that no transaction check comes before `transactionTimeOut`. The local transaction may still be running then,
 * and the producer might roll it back.
 */
export function checkTransactionChecksNotEarly({
  stored,
  followUps = [],
  transactionTimeOutMs = 0,
}: MessageRows): Violation[] {
  const checks = followUps.filter(({ what }) => what === 'asked');
  if (checks.length === 0) return [];
  const bornTimes = new Map(stored.map(({ key, bornMs }) => [key, bornMs]));
  const early = checks
    .map(({ key, atMs }) => ({ key, ageMs: atMs - (bornTimes.get(key) ?? -Infinity) }))
    .filter(({ ageMs }) => ageMs < transactionTimeOutMs);
  const what = `transactions were checked before transactionTimeOut, ${transactionTimeOutMs} ms, had elapsed`;
  return violationsFromRows('asked-in-time', early, what);
}

/**
 * Returns the keys of acknowledged half messages whose transaction is still open: the committed message is not stored,
 * or no broker has received the rollback. Returns none if `followUps` is absent, because the state of the transactions
 * is then unknown.
 */
export function openTransactions({ sends, stored, followUps }: MessageRows): string[] {
  if (followUps === undefined) return [];
  const decided = keysOf(followUps);
  const storedKeys = keysOf(stored);
  return sends
    .filter((send) => send.decision !== undefined && isAcknowledged(send))
    .filter((send) => !(isRolledBack(send) ? decided : storedKeys).has(send.key))
    .map(({ key }) => key);
}
