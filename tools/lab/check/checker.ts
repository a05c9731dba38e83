import { hostText } from '../../../reference-impl/message/host.ts';
import { parseOffsetMsgId } from '../../../reference-impl/message/ids.ts';
import { contentsKept } from './contents.ts';
import { type Filtered, filteredRight } from './filtered.ts';
import { givenOutStays } from './given-out.ts';
import type { Attempt, Delivery, Progress, ReplicaLog, Violation } from './ledger.ts';
import {
  exactlyOnce,
  noAcknowledgedLoss,
  nothingInvented,
  oneValuePerPlace,
  orderWithinQueue,
  recovered,
} from './messages.ts';
import { type CalmTime, progressKept } from './progress.ts';
import { acknowledgedInEverySyncReplica } from './replicas.ts';
import type { Tally } from './tally.ts';

/** Everything that is known of the messages of a run. */
export interface Evidence {
  readonly attempts: readonly Attempt[];
  /** What consumers got while it ran. */
  readonly deliveries: readonly Delivery[];
  /** Whether brokers give out only what no failover can cut: controllers elect, and allAckInSyncStateSet is on. */
  readonly givesOutSafely: boolean;
  /** Every message that the masters give out now. */
  readonly readable: readonly Delivery[];
  /** What consumers got of them that ask for some messages only. */
  readonly filtered: readonly Filtered[];
  /** The same of consumers that begin now. */
  readonly filteredNow?: readonly Filtered[];
  /** Logs of the replicas that count as in sync, once they had their chance to catch up. */
  readonly replicas: readonly ReplicaLog[];
  /** When something acknowledged may be lost; empty: never. */
  readonly mayLose: readonly LossWindow[];
  /** Names the broker at an address. Needed for windows that cover only one broker. */
  readonly brokerAt?: (address: string) => string | undefined;
  /** Where consumer groups were. */
  readonly progress: readonly Progress[];
  /** When slaves could copy that from their master. */
  readonly calm: readonly CalmTime[];
}

/** What was acknowledged in it may be lost, as the settings of the group allow. */
export interface LossWindow {
  /** Only the messages of this broker. Absent: those of any. */
  readonly broker?: string;
  readonly afterMs: number;
  readonly untilMs: number;
}

export interface CheckResult {
  /** Acknowledged messages that are not readable, allowed or not. */
  readonly lost: readonly Attempt[];
  /** Broken promises; none of them is a loss that is allowed. */
  readonly violations: readonly Violation[];
}

/** Under the default settings, what was acknowledged so long before a fault must have been replicated. */
export const replicationLagMs = 2_000;
/** A master may notice the loss of its slave, and continue without it, so much earlier than the lab. */
const noticeMs = 500;
/** What a broker answered just before it was lost comes to the client so much later, at most. */
const arrivalMs = 1_000;

/** The default settings acknowledge what the master alone has: the last of it may go with a master lost at that time. */
export function tailBefore(masterLostMs: number): LossWindow {
  return { afterMs: masterLostMs - replicationLagMs, untilMs: masterLostMs };
}

/** An unclean election makes a replica master that was away: what the old master took meanwhile may be lost. */
export function whileAway(awayMs: number, masterLostMs: number): LossWindow {
  return { afterMs: awayMs - noticeMs, untilMs: masterLostMs };
}

/** For runs that show a loss, and count it. */
export const atAnyTime: LossWindow = { afterMs: -Infinity, untilMs: Infinity };

/** Compares what was acknowledged with what masters, consumers and replicas have: the one verdict on the messages of a run. */
export function checkHistory(evidence: Evidence): CheckResult {
  const { attempts, deliveries, readable, replicas, mayLose, progress, calm, givesOutSafely, filtered } = evidence;
  const { filteredNow = [] } = evidence;
  const lost = unreadable(attempts, readable);
  const lostKeys = new Set(lost.map(({ key }) => key));
  const kept = attempts.filter(({ key }) => !lostKeys.has(key));
  const read = [...deliveries, ...readable, ...replicas.flatMap(({ given = [] }) => given)];
  const forbidden = lost.filter((attempt) => !mayBeLost(attempt, evidence));
  const mayGo = ({ key, readMs }: Delivery) => lostKeys.has(key) || wasReadUnprotected(readMs, mayLose);
  const early = givesOutSafely ? givenOutStays(deliveries, readable, mayGo) : [];
  // A truncated message's offset is reused, and a consumer that had passed it misses the new message.
  const staysInPlace = givesOutSafely && mayLose.length === 0 && early.length === 0 && lost.length === 0;
  const violations = [
    ...noAcknowledgedLoss(forbidden, readable),
    ...early,
    ...exactlyOnce(kept, readable),
    ...nothingInvented(attempts, readable),
    // The place of a message that went away goes to another one, and consumers may have got both.
    ...oneValuePerPlace(kept, lost.length === 0 ? [...deliveries.filter((one) => !mayGo(one)), ...readable] : readable),
    ...orderWithinQueue(kept),
    ...contentsKept(attempts, read),
    ...filtered.flatMap((one) => filteredRight(one, staysInPlace ? readable : null)),
    ...filteredNow.flatMap((one) => filteredRight(one, readable)),
    ...acknowledgedInEverySyncReplica(confirmed(attempts, readable), replicas),
    ...progressKept(progress, calm),
  ];
  return { lost, violations };
}

/** The acknowledged and the delivered messages that must be readable, and are not. */
export function missingMessages(evidence: Evidence): (Attempt | Delivery)[] {
  const { attempts, deliveries, readable, mayLose, givesOutSafely } = evidence;
  const lost = unreadable(attempts, readable);
  const known = new Set([...readable, ...lost].map(({ key }) => key));
  const delivered = givesOutSafely
    ? deliveries.filter(({ key, readMs }) => !known.has(key) && !wasReadUnprotected(readMs, mayLose))
    : [];
  return [...lost.filter((attempt) => !mayBeLost(attempt, evidence)), ...delivered];
}

/** Whether a loss window covers an acknowledged message. */
export function mayBeLost(attempt: Attempt, evidence: Pick<Evidence, 'mayLose' | 'brokerAt'>): boolean {
  const { sentMs, answeredMs } = attempt;
  // A lost master answers nothing that was sent to it later.
  return evidence.mayLose.some(
    (window) =>
      isIn(window, answeredMs, sentMs <= window.untilMs ? arrivalMs : 0) &&
      (window.broker === undefined || window.broker === storedBy(attempt, evidence)),
  );
}

/** The broker that named itself in its response to a send. */
export function storedBy({ offsetMsgId }: Attempt, { brokerAt }: Pick<Evidence, 'brokerAt'>): string | undefined {
  const id = parseOffsetMsgId(offsetMsgId ?? '');
  return id === null ? undefined : brokerAt?.(hostText(id.storeHost));
}

function wasReadUnprotected(readMs: number, mayLose: readonly LossWindow[]): boolean {
  return mayLose.some((window) => isIn(window, readMs, arrivalMs));
}

/** Acknowledged, and not among these messages. */
function unreadable(attempts: readonly Attempt[], readable: readonly Delivery[]): Attempt[] {
  const keys = new Set(readable.map(({ key }) => key));
  return attempts.filter(({ outcome, key }) => outcome === 'SEND_OK' && !keys.has(key));
}

/** Of these messages, those that were acknowledged. */
export function confirmed(attempts: readonly Attempt[], readable: readonly Delivery[]): Delivery[] {
  const keys = new Set(attempts.filter(({ outcome }) => outcome === 'SEND_OK').map(({ key }) => key));
  return readable.filter(({ key }) => keys.has(key));
}

/** How sends ended, in words. */
export function sendsText(attempts: readonly Attempt[], tally: Tally, readable: readonly Delivery[]): string {
  const [acknowledged, refused, unknown] = (['SEND_OK', 'refused', 'unknown'] as const).map((end) => tally.count(end));
  const half = attempts.length - acknowledged! - refused! - unknown!;
  const stored = half === 0 ? '' : ` ${half} stored but not flushed or replicated in time,`;
  const late = recovered(attempts, readable).length;
  return `${attempts.length} sends: ${acknowledged} acknowledged,${stored} ${refused} refused, ${unknown} without a response (${late} of them stored)`;
}

function isIn({ afterMs, untilMs }: LossWindow, ms: number, lateMs = 0): boolean {
  return ms > afterMs && ms <= untilMs + lateMs;
}
