import { keysOf, type Send, type Violation, violationsOf } from '../history/ledger.ts';
import type { Messages } from '../history/messages-reading.ts';
import { isAcknowledged, isRolledBack } from '../history/rows.ts';

export function rolledBackNever(messages: Messages): Violation[] {
  const what = 'messages are readable although they were rolled back';
  return violationsOf('rolled-back-never', storedDespiteRollback(messages), what);
}

export function storedDespiteRollback({ sends, stored }: Messages): Send[] {
  const storedKeys = keysOf(stored);
  return sends.filter((send) => isRolledBack(send) && storedKeys.has(send.key));
}

/**
 * Checks that no transaction check comes before `transactionTimeOut`. The local transaction may still be running then,
 * and the producer might roll it back.
 */
export function askedInTime({ stored, followUps = [], transactionTimeOutMs = 0 }: Messages): Violation[] {
  const checks = followUps.filter(({ what }) => what === 'asked');
  if (checks.length === 0) return [];
  const bornTimes = new Map(stored.map(({ key, bornMs }) => [key, bornMs]));
  const early = checks
    .map(({ key, atMs }) => ({ key, ageMs: atMs - (bornTimes.get(key) ?? -Infinity) }))
    .filter(({ ageMs }) => ageMs < transactionTimeOutMs);
  const what = `transactions were checked before transactionTimeOut, ${transactionTimeOutMs} ms, had elapsed`;
  return violationsOf('asked-in-time', early, what);
}

/**
 * The keys of acknowledged half messages whose transaction is still open: the committed message is not stored, or no
 * broker has received the rollback. Without follow-ups, that is unknown.
 */
export function openTransactions({ sends, stored, followUps }: Messages): string[] {
  if (followUps === undefined) return [];
  const decided = keysOf(followUps);
  const storedKeys = keysOf(stored);
  return sends
    .filter((send) => send.decision !== undefined && isAcknowledged(send))
    .filter((send) => !(isRolledBack(send) ? decided : storedKeys).has(send.key))
    .map(({ key }) => key);
}
