// Applies every message invariant. An invariant finds no violation if the data that it needs is absent.
import { checkContentsKept } from '../history/contents.ts';
import { checkFilter } from './filtered.ts';
import { checkDeliveredMessagesKept } from './delivered.ts';
import {
  type SendAttempt,
  type Delivery,
  type SendRow,
  type ServedMessage,
  type Violation,
  keysOf,
} from '../history/ledger.ts';
import { masterTerms } from '../history/master-terms.ts';
import { type MessageRows, isAnomalyTolerated } from '../history/messages-reading.ts';
import {
  deliveryKindOf,
  hasQueueOffset,
  isAcknowledged,
  isAcknowledgedWithOffset,
  identifiesLogRecord,
  isRolledBack,
} from '../history/rows.ts';
import {
  checkAtAcknowledgedOffset,
  checkNoUnsentMessages,
  checkOffsetsAscend,
  checkOneMessagePerOffset,
  checkOrderWithinQueue,
  storedWithoutResponse,
} from './messages.ts';
import { checkChosenQueue } from './chosen-queue.ts';
import { checkConsumerOffsets, hasRequiredOffsets } from './consumer-offsets.ts';
import { checkStoredOnce } from './duplicates.ts';
import { checkPopRedeliveries } from './pop.ts';
import { checkAcknowledgedInSyncReplicas } from './replicas.ts';
import { checkRetryDelay, checkRetryTopic } from './retries.ts';
import type { LedgerTally } from './tally.ts';
import { checkRecalledNotDelivered, checkTimersNotEarly } from './timers.ts';
import { checkTransactionChecksNotEarly, checkRolledBackNotReadable } from './transactions.ts';
import { type CheckName, checksIfEvidence } from '../checks.ts';
import type { LossWindow } from '../history/reading.ts';

export interface MessageCheckResult {
  /** Acknowledged messages that are not readable, including those whose loss is allowed. */
  readonly lost: readonly SendAttempt[];
  /** The violations among the messages that were found. `classifyMessages` judges the missing messages. */
  readonly violations: readonly Violation[];
}

/** The longest time that a response sent just before a broker failed can take to reach the client. */
export const maxResponseArrivalMs = 1_000;

/** An upper bound on how long any sender of continuing traffic waits for a response. */
const inFlightMs = 35_000;

/**
 * Returns the violations among the messages that were found. `classifyMessages` judges the missing messages.
 * @param mayLose the periods in which a consumer may have received messages that were lost later
 */
export function checkMessages(messages: MessageRows, mayLose: readonly LossWindow[] = []): Violation[] {
  const { sends, stored, deliveries = [], replicas = [], progress = [], calm = [] } = messages;
  const { givesOutSafely = false, filtered = [], filteredNow = [] } = messages;
  const readable = stored.filter(hasQueueOffset);
  const given = isAnomalyTolerated(messages, 'revoked-deliveries') ? [] : deliveries.filter(hasQueueOffset);
  const lost = keysOf(unreadableAcknowledgedSends(sends, stored));
  const readableKeys = keysOf(readable);
  const kept = sends.filter(isAcknowledgedWithOffset).filter(({ key }) => readableKeys.has(key));
  const mayGo = ({ key, readMs }: Delivery) => lost.has(key) || wasReadUnprotected(readMs, mayLose);
  const early = givesOutSafely ? checkDeliveredMessagesKept(given, readable, mayGo) : [];
  // A truncated message's offset is reused, and a consumer that had passed it misses the new message.
  const staysInPlace = givesOutSafely && mayLose.length === 0 && early.length === 0 && lost.size === 0;
  // The offset of a lost message is reused, and consumers may have received both messages.
  const revoked = revokedByFailover(messages);
  const lasting = lost.size === 0 ? given.filter((row) => !mayGo(row) && !revoked.has(row.key)) : [];
  return [
    ...early,
    ...checkStoredOnce(messages),
    ...checkNoUnsentMessages(sends, rowsWithListedSends(messages)),
    ...checkOneMessagePerOffset(kept, [...lasting, ...readable]),
    ...checkAtAcknowledgedOffset(kept, readable),
    ...checkOrderWithinQueue(kept),
    ...checkOffsetsAscend(readable),
    ...checkTimersNotEarly(messages),
    ...checkRecalledNotDelivered(messages),
    ...checkRolledBackNotReadable(messages),
    ...checkChosenQueue(messages),
    ...checkPopRedeliveries(messages),
    ...checkRetryDelay(messages),
    ...checkRetryTopic(messages),
    ...checkContentsKept(sends, [...deliveries, ...stored, ...replicas.flatMap((replica) => replica.given ?? [])]),
    ...checkTransactionChecksNotEarly(messages),
    ...filtered.flatMap((consumer) => checkFilter(consumer, staysInPlace ? readable : null)),
    ...filteredNow.flatMap((consumer) => checkFilter(consumer, readable)),
    ...(replicas.length === 0
      ? []
      : checkAcknowledgedInSyncReplicas(acknowledgedAmongReadable(sends, readable), replicas)),
    ...checkConsumerOffsets(progress, calm),
  ];
}

/**
 * Returns the keys of the unacknowledged messages that a failover has truncated, if consumers were allowed to get them
 * first. Without `allAckInSyncStateSet`, the confirm offset is the end of the master's log
 * (`CommitLog#getConfirmOffset`), so the master and its slaves serve messages that the successor may lack.
 */
function revokedByFailover({ sends, stored, group, givesOutSafely }: MessageRows): Set<string> {
  if (givesOutSafely || group === undefined) return new Set();
  const replacedMs = masterTerms(group.history, group.name).slice(1).at(-1)?.seenMs ?? -Infinity;
  const earlier = keysOf(sends.filter(({ sentMs = Infinity }) => sentMs < replacedMs));
  return earlier.difference(keysOf([...sends.filter(isAcknowledged), ...stored]));
}

/**
 * Returns the stored or delivered rows whose send must be listed in `sends`. A send that may still be in flight need
 * not be listed.
 */
function rowsWithListedSends(messages: MessageRows): readonly ServedMessage[] {
  const { stored, deliveries = [], untilMs = Infinity, readMs = 0, group } = messages;
  if (isAnomalyTolerated(messages, 'unlisted-sends')) return [];
  if (untilMs === Infinity) return [...stored, ...deliveries];
  return stored.filter(({ storedMs = 0 }) => storedMs + inFlightMs * (group?.stretch ?? 1) < readMs);
}

/**
 * Returns the deliveries of unacknowledged messages that are no longer readable, although the settings guarantee that a
 * delivered message is kept.
 */
export function missingDeliveries(messages: MessageRows, mayLose: readonly LossWindow[]): Delivery[] {
  const { sends, deliveries = [], stored, givesOutSafely } = messages;
  if (!givesOutSafely) return [];
  const known = keysOf([...stored, ...unreadableAcknowledgedSends(sends, stored)]);
  return deliveries
    .filter(hasQueueOffset)
    .filter(({ key, readMs }) => !known.has(key) && !wasReadUnprotected(readMs, mayLose));
}

function wasReadUnprotected(readMs: number, mayLose: readonly LossWindow[]): boolean {
  return mayLose.some(({ afterMs, untilMs }) => readMs > afterMs && readMs <= untilMs + maxResponseArrivalMs);
}

export function unreadableAcknowledgedSends<Row extends SendRow>(
  sends: readonly Row[],
  stored: readonly ServedMessage[],
): Row[] {
  const keys = keysOf(stored);
  return sends.filter((send) => isAcknowledged(send) && !keys.has(send.key));
}

export function acknowledgedAmongReadable(sends: readonly SendRow[], readable: readonly Delivery[]): Delivery[] {
  const keys = keysOf(sends.filter(isAcknowledged));
  return readable.filter(({ key }) => keys.has(key));
}

export function summarizeSends(
  attempts: readonly SendAttempt[],
  tally: LedgerTally,
  readable: readonly Delivery[],
): string {
  const [acknowledged, refused, unknown] = (['SEND_OK', 'refused', 'unknown'] as const).map((end) => tally.count(end));
  const half = attempts.length - acknowledged! - refused! - unknown!;
  const stored = half === 0 ? '' : ` ${half} stored but not flushed or replicated in time,`;
  const late = storedWithoutResponse(attempts, readable).length;
  return `${attempts.length} sends: ${acknowledged} acknowledged,${stored} ${refused} refused, ${unknown} without a response (${late} of them stored)`;
}

/** The checks of `checkMessages` that have something to examine. */
export function checksWithEvidence(messages: MessageRows): CheckName[] {
  const {
    sends,
    stored,
    deliveries = [],
    followUps = [],
    replicas = [],
    filtered = [],
    progress = [],
    calm = [],
  } = messages;
  const storedKeys = keysOf(stored);
  const located = keysOf(stored.filter(identifiesLogRecord));
  const timed = keysOf(stored.filter(({ storedMs }) => storedMs !== undefined));
  const kinds = new Set(sends.filter(({ key }) => located.has(key)).map(deliveryKindOf));
  const done = new Set(followUps.map(({ what }) => what));
  const mayRepeat = isAnomalyTolerated(messages, 'repeats');
  const isPlaced = stored.some(hasQueueOffset);
  const isAskedAbout = followUps.some(({ what, key }) => what === 'asked' && storedKeys.has(key));
  const isTimed = sends.some(({ key, dueMs }) => dueMs !== undefined && timed.has(key));
  const hasRollback = sends.some((send) => isAcknowledged(send) && isRolledBack(send));
  const isFiltered = filtered.some(({ rows }) => rows.length > 0);
  return [
    ...checksIfEvidence(isPlaced, 'one-value-per-place', 'order-within-queue', 'contents'),
    ...checksIfEvidence(isPlaced && !isAnomalyTolerated(messages, 'unlisted-sends'), 'nothing-invented'),
    ...checksIfEvidence(kinds.has('message'), 'exactly-once'),
    ...checksIfEvidence(kinds.has('timer') && !mayRepeat, 'timer-once'),
    ...checksIfEvidence(kinds.has('transaction') && !mayRepeat, 'committed-once'),
    ...checksIfEvidence(isTimed, 'timer-not-early'),
    ...checksIfEvidence(hasRollback, 'rolled-back-never'),
    ...checksIfEvidence(done.has('recalled'), 'recalled-never'),
    ...checksIfEvidence(isAskedAbout, 'asked-in-time'),
    ...checksIfEvidence(done.has('given'), 'pop-acknowledged', 'pop-invisible'),
    ...checksIfEvidence(done.has('failed'), 'retry-topic', 'retry-pause'),
    ...checksIfEvidence(isPlaced && messages.givesOutSafely === true && deliveries.length > 0, 'given-out-stays'),
    ...checksIfEvidence(isPlaced && isFiltered, 'filter', 'filter-position'),
    ...checksIfEvidence(isPlaced && replicas.length > 0, 'acknowledged-in-sync-replicas'),
    ...checksIfEvidence(isPlaced && hasRequiredOffsets(progress, calm), 'group-progress'),
  ];
}
