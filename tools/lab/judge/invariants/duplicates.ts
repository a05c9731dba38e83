import { keysOf, type ServedMessage, type Violation, violationsFromRows } from '../history/ledger.ts';
import { masterTerms } from '../history/master-terms.ts';
import { type MessageRows, isAnomalyTolerated } from '../history/messages-reading.ts';
import type { GroupEvidence } from '../history/reading.ts';
import { deliveryKindOf, isHeldBackMessage, identifiesLogRecord } from '../history/rows.ts';

/**
 * Checks that a message is stored at most once per attempt that was not refused. An attempt without a response allows
 * one more copy but requires none. The check has one name for each kind of message, by which known issues match it.
 */
export function checkStoredOnce(messages: MessageRows): Violation[] {
  const { sends, stored, followUps } = messages;
  const copiesByKey = copiesIn(stored);
  const repeatsFromMs = repeatsToleratedFrom(messages);
  const excess = [...Map.groupBy(sends, ({ key }) => key)].flatMap(([key, attempts]) => {
    const send = attempts[0]!;
    const copies = copiesByKey.get(key) ?? [];
    const accepted = attempts.filter(({ outcome }) => outcome !== 'refused').length;
    // Allow one copy of a timer, delayed or transactional message even if it was refused. A broker can refuse such a
    // message after storing it in its system topic.
    const allowed = isHeldBackMessage(send) ? Math.max(1, accepted) : accepted;
    const mayRepeat = isHeldBackMessage(send) && repeatsFromMs !== Infinity;
    const counted = mayRepeat ? copies.filter(({ storedMs = Infinity }) => storedMs < repeatsFromMs) : copies;
    return counted.length > allowed ? [{ key, kind: deliveryKindOf(send), allowed, copies: copies.map(copyName) }] : [];
  });
  const timers = excess.filter(({ kind }) => kind === 'timer' || kind === 'scheduled');
  const commits = excess.filter(({ kind }) => kind === 'transaction');
  const others = excess.filter(({ kind }) => kind === 'message' || kind === 'pop' || kind === 'retry');
  const ended = keysOf((followUps ?? []).filter(({ what, outcome }) => what === 'ended' && outcome === 'SEND_OK'));
  const acknowledgedCommits = String(commits.filter(({ key }) => ended.has(key)).length);
  const commitMarks = followUps && { fields: { acknowledgedCommits } };
  return [
    ...violationsFromRows('exactly-once', others, 'messages are stored more often than they were sent'),
    ...violationsFromRows('timer-once', timers, 'timer messages were delivered more than once'),
    ...violationsFromRows('committed-once', commits, 'committed messages are stored more than once', commitMarks),
  ];
}

/** The keys of the messages that are stored more than once, whether or not that is a violation. */
export function duplicatedKeys(stored: readonly ServedMessage[]): Set<string> {
  return new Set([...copiesIn(stored)].filter(([, copies]) => copies.length > 1).map(([key]) => key));
}

/**
 * The records of each message in the logs. A record counts once, however often and from whichever replica it was read.
 */
function copiesIn(stored: readonly ServedMessage[]): Map<string, ServedMessage[]> {
  const copies = Map.groupBy(stored.filter(identifiesLogRecord), ({ key }) => key);
  for (const [key, rows] of copies)
    if (rows.length > 1) copies.set(key, [...new Map(rows.map((row) => [copyName(row), row])).values()]);
  return copies;
}

function copyName({ brokerName, queueId, queueOffset, physicalOffset }: ServedMessage): string {
  const inQueue = queueOffset === undefined ? '' : `/${queueId}@${queueOffset}`;
  const inLog = physicalOffset === undefined ? '' : ` at ${physicalOffset}`;
  return `${brokerName}${inQueue}${inLog}`;
}

/** Returns the time from which a broker is allowed to store a timer, delayed or committed message a second time. */
function repeatsToleratedFrom(messages: MessageRows): number {
  if (isAnomalyTolerated(messages, 'repeats')) return -Infinity;
  const { group } = messages;
  return group !== undefined && isAnomalyTolerated(messages, 'repeats-after-faults')
    ? firstDisturbanceMs(group)
    : Infinity;
}

function firstDisturbanceMs({ history, name }: GroupEvidence): number {
  const first = history.find((event) =>
    event.kind === 'process' ? event.isExit === true || event.what.startsWith('SIG') : disturbances.has(event.kind),
  );
  return Math.min(first?.atMs ?? Infinity, masterTerms(history, name)[1]?.seenMs ?? Infinity);
}

const disturbances: ReadonlySet<string> = new Set(['fault', 'link', 'request']);
