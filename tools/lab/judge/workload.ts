// Judges the messages of the production workload, which continues from one reading to the next.
import type { FailureFields } from '../../base/failure.ts';
import { isOn } from '../../base/input/settings-file.ts';
import { contentsKept } from './history/contents.ts';
import {
  type Delivery,
  queueName,
  type Violation,
  violationsOf,
  type SendAttempt,
  type SendReceipt,
  keysOf,
  repeatedRows,
} from './history/ledger.ts';
import { masterTerms } from './history/master-terms.ts';
import { redeliveryMs, overtakenMs, passedIn } from './deadlines.ts';
import type { Judgement } from './account.ts';
import { classify } from './classify.ts';
import type { Wait, GroupEvidence, BaseReading } from './history/reading.ts';
import { movedMessages, nothingInvented } from './invariants/messages.ts';
import type { QueueEntry } from './invariants/replica-differences.ts';
import type { TransactionDecision } from './invariants/transactions.ts';
import { droppedCopies } from './dropped-copies.ts';
import type { Sighting, DeliveryKind, Earlier } from './sighting.ts';
import { type Check, checksIf } from './checks.ts';
import { displacementsIn } from './displacement.ts';

export interface WorkloadSend extends SendAttempt {
  readonly kind: 'ordinary' | 'batch' | 'ordered' | 'quiet' | 'delayed' | 'timer' | 'transactional' | 'pop';
  /** For a timer or delayed message: when it should be delivered. */
  readonly dueMs?: number;
  /** For a transactional message. */
  readonly decision?: TransactionDecision;
}

export interface WorkloadReading extends BaseReading {
  readonly type: 'workload';
  readonly sends: readonly WorkloadSend[];
  /** What the consumers have processed. */
  readonly deliveries: readonly Delivery[];
  /** What the masters served, in a read that began at `readMs`. */
  readonly served: readonly QueueEntry[];
  readonly readMs: number;
  readonly wait: Wait;
  /** Messages that are acknowledged or due after this time are left to a later check. Infinity for the last one. */
  readonly untilMs: number;
  /** The commit log offset below which files have expired. */
  readonly expiredBelow?: number;
  /** Keys of the held messages that some replica was seen to write to their topic, and that the master's log lacks. */
  readonly truncated?: ReadonlySet<string>;
  /** Keys of the messages that the master's commit log has, if it was read. */
  readonly logged?: ReadonlySet<string>;
  /** Keys of the retries in the master's commit log. If the log was not read, no retry may be lost. */
  readonly retried?: ReadonlySet<string>;
  /** The `offsetMsgId` of each retry that a replica was seen to have, and that the master's log lacks, by key. */
  readonly erasedRetries?: ReadonlyMap<string, string>;
  /** The deliveries that a consumer has failed, and that its broker must therefore repeat. */
  readonly failed?: readonly Delivery[];
  /** The pull consumers must have received every served message. */
  readonly needsDelivery?: boolean;
  /** When `deliveries` begins. Earlier messages went to the consumers of a store before its upgrade. */
  readonly consumedSinceMs?: number;
  /** A plan discards the stores once they are consumed, so a message that a consumer has processed need not be served. */
  readonly isDrained?: boolean;
  /** What preceded the reading, by which known issues name their triggers. */
  readonly fields?: FailureFields;
  /** Without it, no loss is allowed. */
  readonly group?: GroupEvidence;
}

/** Longer than any sender of the workload waits for a response. */
const inFlightMs = 35_000;

const isHeld = ({ dueMs, decision }: WorkloadSend) => dueMs !== undefined || decision !== undefined;
const deliveryKindOf = (send: WorkloadSend): DeliveryKind =>
  send.kind === 'pop' ? 'pop' : send.kind === 'transactional' ? 'transaction' : isHeld(send) ? 'timer' : 'message';
const isRolledBack = ({ decision }: WorkloadSend) => decision === 'ROLLBACK_MESSAGE';

export function judgeWorkload(reading: Omit<WorkloadReading, 'atMs'>, earlier: Earlier): Judgement {
  const { sends, deliveries, served, untilMs, expiredBelow = 0, truncated, isDrained, consumedSinceMs = 0 } = reading;
  const expired = [...earlier.places.values()].filter(({ physicalOffset }) => physicalOffset < expiredBelow);
  const [stored, consumed] = [new Map([...expired, ...served].map((row) => [row.key, row])), keysOf(deliveries)];
  const sentBackMs = new Map(reading.failed?.map(({ key, readMs }) => [key, readMs]));
  const [isPassed, isOvertaken] = [passedIn(served), overtakenIn(reading)];
  // A transaction check or a POP redelivery takes longer than most faults, so a reading between faults leaves out younger ones.
  const dueMsOf = ({ kind, key, answeredMs, dueMs = 0 }: WorkloadSend) => {
    const isSlow =
      (kind === 'transactional' && !stored.has(key)) || (kind === 'pop' && stored.has(key) && !consumed.has(key));
    return Math.max(dueMs, answeredMs + (isSlow ? redeliveryMs : 0));
  };
  // A reading between faults does not wait for consumers. It requires what an earlier one has found, except retries.
  const isOwed = ({ key, sentMs }: WorkloadSend) =>
    sentMs >= consumedSinceMs &&
    (reading.needsDelivery ||
      (!sentBackMs.has(key) && (earlier.places.get(key)?.storedMs ?? Infinity) + redeliveryMs < untilMs));
  const displacementOf = displacementsIn([...deliveries, ...(reading.failed ?? [])], reading.group);
  const sightingOf = (send: WorkloadSend): Sighting => {
    const { key } = send;
    const held = (kind: DeliveryKind, isGone = false): Sighting => {
      const id = truncated?.has(key) ? 'delivery-truncated' : isGone ? 'skipped' : 'stalled';
      return { key, kind, send, id, state: isGone ? 'gone' : 'missing' };
    };
    const plain = (state: Sighting['state']): Sighting => ({ key, kind: 'message', send, state });
    if (isRolledBack(send)) return plain('deleted');
    const found: Sighting = { ...plain('found'), kind: deliveryKindOf(send) };
    if (consumed.has(key) && (isDrained || stored.has(key))) return found;
    if (stored.has(key) && send.kind === 'pop') return { ...held('pop'), isIntact: true };
    if (stored.has(key) && !isOwed(send)) return found;
    if (stored.has(key) && sentBackMs.has(key)) {
      const retry = erasedRetryOf(send, sentBackMs.get(key)!, reading);
      return retry ? { ...held('retry'), send: retry, isCopy: true } : { ...held('retry'), isIntact: true };
    }
    if (stored.has(key)) {
      const displacement = displacementOf(stored.get(key)!);
      return {
        key,
        kind: 'delivery',
        state: 'missing',
        id: displacement && 'consumer-ahead',
        skippedBy: displacement?.by,
      };
    }
    if (send.kind === 'transactional') return held('transaction');
    return isHeld(send) ? held('timer', isOvertaken(send)) : plain(isPassed(send) ? 'gone' : 'missing');
  };
  const due = sends.filter((send) => send.outcome === 'SEND_OK' && dueMsOf(send) < untilMs);
  const withLog = (send: WorkloadSend): Sighting => {
    const sighting = sightingOf(send);
    if (!reading.logged?.has(send.key)) return sighting;
    if (sighting.isCopy) return { ...sighting, traits: ['in-log'] };
    // A held message is written again when it is due, and an allowed loss can cost that record alone.
    return {
      ...sighting,
      send,
      traits: ['in-log'],
      ...((!isHeld(send) || stored.has(send.key)) && { isIntact: true }),
    };
  };
  // After a reported loss, a consumer that is ahead of its queue is a consequence.
  const sightings = due.map(withLog).filter(({ id }) => !(earlier.hasLoss && id === 'consumer-ahead'));
  const judgement = classify(sightings, reading, earlier);
  const checked: Check[] = [
    ...judgement.checked,
    ...checksIf(served.length > 0, 'nothing-invented', 'one-value-per-place', 'order-within-queue', 'contents'),
    ...checksIf(due.some(isOwed), 'no-skip'),
    ...checksIf(due.some(isRolledBack), 'rolled-back-never'),
    ...checksIf(judgement.checked.includes('timer-delivered'), 'timer-not-early'),
    ...checksIf(reading.needsDelivery === true && sentBackMs.size > 0, 'retry-delivered'),
  ];
  // A send that is still in flight is not among `sends`.
  const settled =
    untilMs === Infinity
      ? [...served, ...deliveries]
      : served.filter(({ storedMs }) => storedMs + inFlightMs * (reading.group?.stretch ?? 1) < reading.readMs);
  const violations = [...judgement.violations, ...wronglyServed(reading), ...nothingInvented(sends, settled)];
  return { ...judgement, violations, checked, duplicates: keysOf(repeatedRows(served)) };
}

/** A retry is a new message with its own place in a log. Undefined if nothing shows that it was stored and then erased. */
function erasedRetryOf(
  original: WorkloadSend,
  atMs: number,
  { retried, erasedRetries, group }: Omit<WorkloadReading, 'atMs'>,
): SendReceipt | undefined {
  if (retried?.has(original.key) !== false) return undefined;
  const offsetMsgId = erasedRetries?.get(original.key) ?? null;
  const retry = { ...original, sentMs: atMs, answeredMs: atMs, offsetMsgId };
  if (offsetMsgId !== null) return retry;
  const address = group && masterThatLostPool(group, atMs);
  return address === undefined ? undefined : { ...retry, address };
}

/** The address of the master at that time, if it then lost its transient store pool, whose messages no file shows. */
function masterThatLostPool({ history, name, brokers, durability }: GroupEvidence, atMs: number): string | undefined {
  const master = masterTerms(history, name).findLast(({ seenMs }) => seenMs <= atMs)?.broker;
  if (master === undefined || durability === undefined) return undefined;
  const isPooled = durability.brokers.get(master)?.some((settings) => isOn(settings.transientStorePoolEnable));
  const hasCrashed = droppedCopies(history, durability).some(
    ({ event, broker, afterMs, untilMs }) =>
      event !== 'failover' && broker === master && afterMs < atMs && atMs <= untilMs,
  );
  return isPooled && hasCrashed ? [...brokers].find(([, broker]) => broker === master)?.[0] : undefined;
}

/** Returns whether a message that was sent and due later arrived in the same queue long ago. */
function overtakenIn({ sends, served, readMs }: Omit<WorkloadReading, 'atMs'>): (send: WorkloadSend) => boolean {
  const old = keysOf(served.filter(({ storedMs }) => storedMs + overtakenMs < readMs));
  const queues = Map.groupBy(
    sends.filter(({ key, dueMs }) => dueMs !== undefined && old.has(key)),
    queueName,
  );
  return (send) => {
    // The sends are in the order of their responses, so the search can end at the first that is not later.
    const last = queues
      .get(queueName(send))
      ?.findLast((other) => other.answeredMs <= send.answeredMs || overtakes(other, send));
    return last !== undefined && overtakes(last, send);
  };
}

const overtakes = (other: WorkloadSend, send: WorkloadSend) =>
  other.sentMs > send.answeredMs && other.dueMs! > send.dueMs!;

/** Violations among the messages that are served, whichever are missing. */
export function wronglyServed({
  sends,
  served,
  deliveries = [],
}: Pick<WorkloadReading, 'sends' | 'served'> & Partial<WorkloadReading>): Violation[] {
  const sent = new Map(sends.map((send) => [send.key, send]));
  const where = (isWrong: (send: WorkloadSend, row: QueueEntry) => boolean) =>
    served.filter((row) => sent.has(row.key) && isWrong(sent.get(row.key)!, row));
  const disordered = served.filter((row, i) => {
    const before = served[i - 1];
    return (
      before?.address === row.address &&
      before.topic === row.topic &&
      before.queueId === row.queueId &&
      before.queueOffset >= row.queueOffset
    );
  });
  return [
    ...movedMessages(
      sends.filter((send) => !isHeld(send)),
      served,
    ),
    ...violationsOf('order-within-queue', disordered, 'messages follow one with the same or a higher queue offset'),
    ...violationsOf('rolled-back-never', where(isRolledBack), 'messages are readable although they were rolled back'),
    ...violationsOf(
      'timer-not-early',
      where(({ dueMs = 0 }, { storedMs }) => storedMs < dueMs),
      'timer messages were delivered early',
    ),
    ...contentsKept(sends, [...served, ...deliveries], 'messages'),
  ];
}
