import { hostText } from '../../../../reference-impl/message/host.ts';
import { parseOffsetMsgId } from '../../../../reference-impl/message/ids.ts';
import { contentsKept } from '../history/contents.ts';
import { type FilteredDeliveries, checkFilter } from './filtered.ts';
import { deliveredMessagesKept } from './delivered.ts';
import type { SendAttempt, Delivery, ConsumerProgress, ReplicaLog, Violation } from '../history/ledger.ts';
import {
  exactlyOnce,
  noAcknowledgedLoss,
  nothingInvented,
  oneMessagePerOffset,
  orderWithinQueue,
  storedWithoutResponse,
} from './messages.ts';
import { type FaultFreePeriod, checkConsumerOffsets } from './consumer-offsets.ts';
import { acknowledgedInEverySyncReplica } from './replicas.ts';
import type { Tally } from './tally.ts';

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
  /** The periods in which acknowledged messages may be lost. Empty if none may be. */
  readonly mayLose: readonly LossWindow[];
  /** Keys in the master's commit log. No truncation or power loss took these messages, so no window covers them. */
  readonly intact?: ReadonlySet<string>;
  /** Names the broker at an address. Needed for windows that cover only one broker. */
  readonly brokerAt?: (address: string) => string | undefined;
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
  /** Excludes losses that a loss window allows. */
  readonly violations: readonly Violation[];
}

/** With the default settings, a message acknowledged at least this long before a fault must have been replicated. */
export const replicationLagMs = 2_000;
/** A master may notice that its slave is gone, and continue alone, up to this long before the lab does. */
const noticeMs = 500;
/** The longest time that a response sent just before a broker failed can take to reach the client. */
export const arrivalMs = 1_000;

/**
 * The loss window for the default settings: the master acknowledges before replicating, so the tail of its log may be
 * lost with it.
 */
export function tailLossWindow(masterLostMs: number): LossWindow {
  return { afterMs: masterLostMs - replicationLagMs, untilMs: masterLostMs };
}

/**
 * The loss window for an unclean election: everything that the old master accepted while the new one was out of sync.
 */
export function uncleanElectionWindow(awayMs: number, masterLostMs: number): LossWindow {
  return { afterMs: awayMs - noticeMs, untilMs: masterLostMs };
}

/** Allows any loss, for runs that demonstrate and count data loss. */
export const unboundedLossWindow: LossWindow = { afterMs: -Infinity, untilMs: Infinity };

export function checkHistory(evidence: MessageEvidence): CheckResult {
  const { attempts, deliveries, readable, replicas, mayLose, progress, calm, givesOutSafely, filtered } = evidence;
  const { filteredNow = [] } = evidence;
  const lost = unreadable(attempts, readable);
  const lostKeys = new Set(lost.map(({ key }) => key));
  const kept = attempts.filter(({ key }) => !lostKeys.has(key));
  const read = [...deliveries, ...readable, ...replicas.flatMap(({ given = [] }) => given)];
  const forbidden = lost.filter((attempt) => !mayBeLost(attempt, evidence));
  const mayGo = ({ key, readMs }: Delivery) => lostKeys.has(key) || wasReadUnprotected(readMs, mayLose);
  const early = givesOutSafely ? deliveredMessagesKept(deliveries, readable, mayGo) : [];
  // A truncated message's offset is reused, and a consumer that had passed it misses the new message.
  const staysInPlace = givesOutSafely && mayLose.length === 0 && early.length === 0 && lost.length === 0;
  const violations = [
    ...noAcknowledgedLoss(forbidden, readable),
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

export function missingMessages(evidence: MessageEvidence): (SendAttempt | Delivery)[] {
  const { attempts, deliveries, readable, mayLose, givesOutSafely } = evidence;
  const lost = unreadable(attempts, readable);
  const known = new Set([...readable, ...lost].map(({ key }) => key));
  const delivered = givesOutSafely
    ? deliveries.filter(({ key, readMs }) => !known.has(key) && !wasReadUnprotected(readMs, mayLose))
    : [];
  return [...lost.filter((attempt) => !mayBeLost(attempt, evidence)), ...delivered];
}

export function mayBeLost(
  attempt: SendAttempt,
  evidence: Pick<MessageEvidence, 'mayLose' | 'brokerAt' | 'intact'>,
): boolean {
  if (evidence.intact?.has(attempt.key)) return false;
  const { sentMs, answeredMs } = attempt;
  // A failed master cannot have acknowledged a message that was sent after the failure.
  return evidence.mayLose.some(
    (window) =>
      isIn(window, answeredMs, sentMs <= window.untilMs ? arrivalMs : 0) &&
      (window.broker === undefined || attempt.isProxied === true || window.broker === storedBy(attempt, evidence)),
  );
}

/** The broker that stored a message, according to the offset message id in its response. */
export function storedBy(
  { offsetMsgId }: Pick<SendAttempt, 'offsetMsgId'>,
  { brokerAt }: Pick<MessageEvidence, 'brokerAt'>,
): string | undefined {
  const id = parseOffsetMsgId(offsetMsgId ?? '');
  return id === null ? undefined : brokerAt?.(hostText(id.storeHost));
}

function wasReadUnprotected(readMs: number, mayLose: readonly LossWindow[]): boolean {
  return mayLose.some((window) => isIn(window, readMs, arrivalMs));
}

function unreadable(attempts: readonly SendAttempt[], readable: readonly Delivery[]): SendAttempt[] {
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

function isIn({ afterMs, untilMs }: LossWindow, ms: number, lateMs = 0): boolean {
  return ms > afterMs && ms <= untilMs + lateMs;
}
