// Applies every invariant of messages. One that lacks its evidence finds nothing.
import { contentsKept } from '../history/contents.ts';
import { checkFilter } from './filtered.ts';
import { deliveredMessagesKept } from './delivered.ts';
import { type SendAttempt, type Delivery, type Send, type Served, type Violation, keysOf } from '../history/ledger.ts';
import { type Messages, tolerates } from '../history/messages-reading.ts';
import {
  deliveryKindOf,
  hasPlace,
  isAcknowledged,
  isAcknowledgedAtPlace,
  isRecord,
  isRolledBack,
} from '../history/rows.ts';
import {
  atAcknowledgedOffset,
  nothingInvented,
  offsetsAscend,
  oneMessagePerOffset,
  orderWithinQueue,
  storedWithoutResponse,
} from './messages.ts';
import { inChosenQueue } from './chosen-queue.ts';
import { checkConsumerOffsets, hasRequiredOffsets } from './consumer-offsets.ts';
import { storedOnce } from './duplicates.ts';
import { popLeasesKept } from './pop.ts';
import { acknowledgedInEverySyncReplica } from './replicas.ts';
import { retryPause, retryTopic } from './retries.ts';
import type { Tally } from './tally.ts';
import { recalledNever, timerNotEarly } from './timers.ts';
import { askedInTime, rolledBackNever } from './transactions.ts';
import { type Check, checksIf } from '../checks.ts';
import type { LossWindow } from '../history/reading.ts';

export interface CheckResult {
  /** Acknowledged messages that are not readable, including those whose loss is allowed. */
  readonly lost: readonly SendAttempt[];
  /** Those of the messages that are there. `classify` judges the missing ones. */
  readonly violations: readonly Violation[];
}

/** The longest time that a response sent just before a broker failed can take to reach the client. */
export const arrivalMs = 1_000;

/** Longer than any sender of continuing traffic waits for a response. */
const inFlightMs = 35_000;

/**
 * The violations among the messages that are there. `classify` judges the missing ones.
 * @param mayLose the periods in which a consumer may have got messages that were lost later
 */
export function checkMessages(messages: Messages, mayLose: readonly LossWindow[] = []): Violation[] {
  const { sends, stored, deliveries = [], replicas = [], progress = [], calm = [] } = messages;
  const { givesOutSafely = false, filtered = [], filteredNow = [] } = messages;
  const readable = stored.filter(hasPlace);
  const given = tolerates(messages, 'revoked-deliveries') ? [] : deliveries.filter(hasPlace);
  const lost = keysOf(unreadable(sends, stored));
  const readableKeys = keysOf(readable);
  const kept = sends.filter(isAcknowledgedAtPlace).filter(({ key }) => readableKeys.has(key));
  const mayGo = ({ key, readMs }: Delivery) => lost.has(key) || wasReadUnprotected(readMs, mayLose);
  const early = givesOutSafely ? deliveredMessagesKept(given, readable, mayGo) : [];
  // A truncated message's offset is reused, and a consumer that had passed it misses the new message.
  const staysInPlace = givesOutSafely && mayLose.length === 0 && early.length === 0 && lost.size === 0;
  // The offset of a lost message is reused, and consumers may have received both messages.
  const lasting = lost.size === 0 ? given.filter((row) => !mayGo(row)) : [];
  return [
    ...early,
    ...storedOnce(messages),
    ...nothingInvented(sends, rowsWithListedSends(messages)),
    ...oneMessagePerOffset(kept, [...lasting, ...readable]),
    ...atAcknowledgedOffset(kept, readable),
    ...orderWithinQueue(kept),
    ...offsetsAscend(readable),
    ...timerNotEarly(messages),
    ...recalledNever(messages),
    ...rolledBackNever(messages),
    ...inChosenQueue(messages),
    ...popLeasesKept(messages),
    ...retryPause(messages),
    ...retryTopic(messages),
    ...contentsKept(sends, [...deliveries, ...stored, ...replicas.flatMap((replica) => replica.given ?? [])]),
    ...askedInTime(messages),
    ...filtered.flatMap((consumer) => checkFilter(consumer, staysInPlace ? readable : null)),
    ...filteredNow.flatMap((consumer) => checkFilter(consumer, readable)),
    ...(replicas.length === 0 ? [] : acknowledgedInEverySyncReplica(acknowledgedOf(sends, readable), replicas)),
    ...checkConsumerOffsets(progress, calm),
  ];
}

/** The rows whose send must be among `sends`. One that is still in flight is not. */
function rowsWithListedSends(messages: Messages): readonly Served[] {
  const { stored, deliveries = [], untilMs = Infinity, readMs = 0, group } = messages;
  if (tolerates(messages, 'unlisted-sends')) return [];
  if (untilMs === Infinity) return [...stored, ...deliveries];
  return stored.filter(({ storedMs = 0 }) => storedMs + inFlightMs * (group?.stretch ?? 1) < readMs);
}

/**
 * Messages without an acknowledgement that a consumer got under settings that protect them, and that are not readable.
 */
export function missingDeliveries(messages: Messages, mayLose: readonly LossWindow[]): Delivery[] {
  const { sends, deliveries = [], stored, givesOutSafely } = messages;
  if (!givesOutSafely) return [];
  const known = keysOf([...stored, ...unreadable(sends, stored)]);
  return deliveries
    .filter(hasPlace)
    .filter(({ key, readMs }) => !known.has(key) && !wasReadUnprotected(readMs, mayLose));
}

function wasReadUnprotected(readMs: number, mayLose: readonly LossWindow[]): boolean {
  return mayLose.some(({ afterMs, untilMs }) => readMs > afterMs && readMs <= untilMs + arrivalMs);
}

export function unreadable<Row extends Send>(sends: readonly Row[], stored: readonly Served[]): Row[] {
  const keys = keysOf(stored);
  return sends.filter((send) => isAcknowledged(send) && !keys.has(send.key));
}

export function acknowledgedOf(sends: readonly Send[], readable: readonly Delivery[]): Delivery[] {
  const keys = keysOf(sends.filter(isAcknowledged));
  return readable.filter(({ key }) => keys.has(key));
}

export function sendsText(attempts: readonly SendAttempt[], tally: Tally, readable: readonly Delivery[]): string {
  const [acknowledged, refused, unknown] = (['SEND_OK', 'refused', 'unknown'] as const).map((end) => tally.count(end));
  const half = attempts.length - acknowledged! - refused! - unknown!;
  const stored = half === 0 ? '' : ` ${half} stored but not flushed or replicated in time,`;
  const late = storedWithoutResponse(attempts, readable).length;
  return `${attempts.length} sends: ${acknowledged} acknowledged,${stored} ${refused} refused, ${unknown} without a response (${late} of them stored)`;
}

/** The checks of `checkMessages` that have something to examine. */
export function checksWithEvidence(messages: Messages): Check[] {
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
  const located = keysOf(stored.filter(isRecord));
  const timed = keysOf(stored.filter(({ storedMs }) => storedMs !== undefined));
  const kinds = new Set(sends.filter(({ key }) => located.has(key)).map(deliveryKindOf));
  const done = new Set(followUps.map(({ what }) => what));
  const mayRepeat = tolerates(messages, 'repeats');
  const isPlaced = stored.some(hasPlace);
  const isAskedAbout = followUps.some(({ what, key }) => what === 'asked' && storedKeys.has(key));
  const isTimed = sends.some(({ key, dueMs }) => dueMs !== undefined && timed.has(key));
  const hasRollback = sends.some((send) => isAcknowledged(send) && isRolledBack(send));
  const isFiltered = filtered.some(({ rows }) => rows.length > 0);
  return [
    ...checksIf(isPlaced, 'one-value-per-place', 'order-within-queue', 'contents'),
    ...checksIf(isPlaced && !tolerates(messages, 'unlisted-sends'), 'nothing-invented'),
    ...checksIf(kinds.has('message'), 'exactly-once'),
    ...checksIf(kinds.has('timer') && !mayRepeat, 'timer-once'),
    ...checksIf(kinds.has('transaction') && !mayRepeat, 'committed-once'),
    ...checksIf(isTimed, 'timer-not-early'),
    ...checksIf(hasRollback, 'rolled-back-never'),
    ...checksIf(done.has('recalled'), 'recalled-never'),
    ...checksIf(isAskedAbout, 'asked-in-time'),
    ...checksIf(done.has('given'), 'pop-acknowledged', 'pop-invisible'),
    ...checksIf(done.has('failed'), 'retry-topic', 'retry-pause'),
    ...checksIf(isPlaced && messages.givesOutSafely === true && deliveries.length > 0, 'given-out-stays'),
    ...checksIf(isPlaced && isFiltered, 'filter', 'filter-position'),
    ...checksIf(isPlaced && replicas.length > 0, 'acknowledged-in-sync-replicas'),
    ...checksIf(isPlaced && hasRequiredOffsets(progress, calm), 'group-progress'),
  ];
}
