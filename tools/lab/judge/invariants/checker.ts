import { contentsKept } from '../history/contents.ts';
import { type FilteredDeliveries, checkFilter } from './filtered.ts';
import { deliveredMessagesKept } from './delivered.ts';
import {
  type SendAttempt,
  type Delivery,
  type ConsumerProgress,
  type ReplicaLog,
  type Violation,
  keysOf,
} from '../history/ledger.ts';
import {
  exactlyOnce,
  nothingInvented,
  oneMessagePerOffset,
  orderWithinQueue,
  storedWithoutResponse,
} from './messages.ts';
import { type FaultFreePeriod, checkConsumerOffsets, hasRequiredOffsets } from './consumer-offsets.ts';
import { acknowledgedInEverySyncReplica } from './replicas.ts';
import type { Tally } from './tally.ts';
import { type Check, checksIf } from '../checks.ts';

export interface MessageEvidence {
  readonly attempts: readonly SendAttempt[];
  /** The messages that consumers received during the run. */
  readonly deliveries: readonly Delivery[];
  /**
   * Whether brokers deliver only messages that no failover can truncate: controller mode with `allAckInSyncStateSet`.
   */
  readonly givesOutSafely: boolean;
  /** Every message that the masters serve at the time of the check. */
  readonly readable: readonly Delivery[];
  /** What consumers with a filter received during the run. */
  readonly filtered: readonly FilteredDeliveries[];
  /** What consumers with a filter receive if they start at the time of the check. */
  readonly filteredNow?: readonly FilteredDeliveries[];
  /** The logs of the in-sync replicas, read after they have had time to catch up. */
  readonly replicas: readonly ReplicaLog[];
  /** The periods in which a consumer may have got messages that were lost later. */
  readonly mayLose: readonly LossWindow[];
  /** The offsets that consumer groups committed and found. */
  readonly progress: readonly ConsumerProgress[];
  /** The fault-free periods, in which slaves could copy consumer offsets from their master. */
  readonly calm: readonly FaultFreePeriod[];
}

/** A period whose acknowledged messages the group's settings allow to be lost. */
export interface LossWindow {
  /** Limits the window to messages stored by this broker. If absent, it covers all brokers. */
  readonly broker?: string;
  readonly afterMs: number;
  readonly untilMs: number;
}

export interface CheckResult {
  /** Acknowledged messages that are not readable, including those whose loss is allowed. */
  readonly lost: readonly SendAttempt[];
  /** Those of the messages that are there. `classify` judges the missing ones. */
  readonly violations: readonly Violation[];
}

/** The longest time that a response sent just before a broker failed can take to reach the client. */
export const arrivalMs = 1_000;

/** Allows any loss, for runs that demonstrate and count data loss. */
export const unboundedLossWindow: LossWindow = { afterMs: -Infinity, untilMs: Infinity };

export function checkHistory(evidence: MessageEvidence): CheckResult {
  const { attempts, deliveries, readable, replicas, mayLose, progress, calm, givesOutSafely, filtered } = evidence;
  const { filteredNow = [] } = evidence;
  const lost = unreadable(attempts, readable);
  const lostKeys = new Set(lost.map(({ key }) => key));
  const kept = attempts.filter(({ key }) => !lostKeys.has(key));
  const read = [...deliveries, ...readable, ...replicas.flatMap(({ given = [] }) => given)];
  const mayGo = ({ key, readMs }: Delivery) => lostKeys.has(key) || wasReadUnprotected(readMs, mayLose);
  const early = givesOutSafely ? deliveredMessagesKept(deliveries, readable, mayGo) : [];
  // A truncated message's offset is reused, and a consumer that had passed it misses the new message.
  const staysInPlace = givesOutSafely && mayLose.length === 0 && early.length === 0 && lost.length === 0;
  const violations = [
    ...early,
    ...exactlyOnce(kept, readable),
    ...nothingInvented(attempts, readable),
    // The offset of a lost message is reused, and consumers may have received both messages.
    ...oneMessagePerOffset(
      kept,
      lost.length === 0 ? [...deliveries.filter((one) => !mayGo(one)), ...readable] : readable,
    ),
    ...orderWithinQueue(kept),
    ...contentsKept(attempts, read),
    ...filtered.flatMap((one) => checkFilter(one, staysInPlace ? readable : null)),
    ...filteredNow.flatMap((one) => checkFilter(one, readable)),
    ...acknowledgedInEverySyncReplica(acknowledgedOf(attempts, readable), replicas),
    ...checkConsumerOffsets(progress, calm),
  ];
  return { lost, violations };
}

/** Messages without an acknowledgement that a consumer got under settings that protect them, and that are not readable. */
export function missingDeliveries({
  attempts,
  deliveries,
  readable,
  mayLose,
  givesOutSafely,
}: MessageEvidence): Delivery[] {
  if (!givesOutSafely) return [];
  const known = keysOf([...readable, ...unreadable(attempts, readable)]);
  return deliveries.filter(({ key, readMs }) => !known.has(key) && !wasReadUnprotected(readMs, mayLose));
}

function wasReadUnprotected(readMs: number, mayLose: readonly LossWindow[]): boolean {
  return mayLose.some(({ afterMs, untilMs }) => readMs > afterMs && readMs <= untilMs + arrivalMs);
}

export function unreadable(attempts: readonly SendAttempt[], readable: readonly Delivery[]): SendAttempt[] {
  const keys = new Set(readable.map(({ key }) => key));
  return attempts.filter(({ outcome, key }) => outcome === 'SEND_OK' && !keys.has(key));
}

export function acknowledgedOf(attempts: readonly SendAttempt[], readable: readonly Delivery[]): Delivery[] {
  const keys = new Set(attempts.filter(({ outcome }) => outcome === 'SEND_OK').map(({ key }) => key));
  return readable.filter(({ key }) => keys.has(key));
}

export function sendsText(attempts: readonly SendAttempt[], tally: Tally, readable: readonly Delivery[]): string {
  const [acknowledged, refused, unknown] = (['SEND_OK', 'refused', 'unknown'] as const).map((end) => tally.count(end));
  const half = attempts.length - acknowledged! - refused! - unknown!;
  const stored = half === 0 ? '' : ` ${half} stored but not flushed or replicated in time,`;
  const late = storedWithoutResponse(attempts, readable).length;
  return `${attempts.length} sends: ${acknowledged} acknowledged,${stored} ${refused} refused, ${unknown} without a response (${late} of them stored)`;
}

/** The checks of `checkHistory` that have something to examine. */
export function checksWithEvidence(evidence: MessageEvidence): Check[] {
  const { readable, deliveries, replicas, givesOutSafely, filtered, progress, calm } = evidence;
  if (readable.length === 0) return [];
  return [
    'exactly-once',
    'nothing-invented',
    'one-value-per-place',
    'order-within-queue',
    'contents',
    ...checksIf(givesOutSafely && deliveries.length > 0, 'given-out-stays'),
    ...checksIf(
      filtered.some(({ rows }) => rows.length > 0),
      'filter',
      'filter-position',
    ),
    ...checksIf(replicas.length > 0, 'acknowledged-in-sync-replicas'),
    ...checksIf(hasRequiredOffsets(progress, calm), 'group-progress'),
  ];
}
