// Determines which replicas had a lost message, and when each of them lost it. A replica's log is assumed to have the
// message if it extends past the message's offset, and assigns that offset to the message's epoch.
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import { masterObservations, controllerRecordsOfGroup } from '../../../lab/judge/history/master-terms.ts';
import { processEvents, controllerRecordAt } from './happenings.ts';
import { epochAt, type LogState, type ReplicaHistory } from './replica-logs.ts';
import type { StorySources } from './story.ts';

/** Where and when a message was stored. */
export interface StoredMessageLocation {
  readonly group: string;
  readonly broker: string;
  readonly offset: number;
  /** The epoch in which the message was stored. Null if the broker's epochs are unknown. */
  readonly epoch: number | null;
  readonly sentMs: number;
  readonly acknowledgedMs: number;
}

/**
 * Why a replica could not confirm a message. `down`: its process had ended before the send. `stopped`: it ended between
 * the send and the acknowledgement. `leading`: it had been elected before the send.
 */
export interface ReplicaAbsence {
  readonly is: 'down' | 'stopped' | 'leading';
  readonly event: TimedEvent;
}

export interface MessageCopyHistory {
  readonly broker: string;
  /** The first state of the replica's log that contains the message. */
  readonly held: LogState | undefined;
  /**
   * The last state without the message from before this replica became master. Set only if the replica was never seen
   * with the message.
   */
  readonly lacked: LogState | undefined;
  /** Why the replica could not confirm the message. Set only if it was never seen with the message. */
  readonly absence: ReplicaAbsence | undefined;
  /** The first state without the message after the replica had it. */
  readonly gone: LogState | undefined;
  /** The first state in which the replica was the controllers' master, and did not have the message. */
  readonly ledWithout: LogState | undefined;
  /** The last state before the failed check, if the replica had the message and was not seen to lose it. */
  readonly kept: LogState | undefined;
}

/**
 * How long after a new master's first acknowledgement the lab may first see that master. It normally takes up to one
 * poll, and longer on a busy machine.
 */
const noticeMs = 1000;

/**
 * Returns the epoch in which a message was stored: the last epoch that the broker had begun as master at or below the
 * message's offset.
 */
export function epochOfMessage(
  { group, broker, offset, acknowledgedMs }: Omit<StoredMessageLocation, 'epoch'>,
  replicas: readonly ReplicaHistory[],
  timeline: readonly TimedEvent[],
): number | null {
  const led = masterObservations(timeline, group)
    .filter(({ masterAddress, seenMs }) => masterAddress === broker && seenMs <= acknowledgedMs + noticeMs)
    .map(({ masterEpoch }) => masterEpoch);
  const states = replicas.find((replica) => replica.broker === broker)?.states ?? [];
  // No controller records the terms of a DLedger group, so use the term that the leader's log had at the time.
  if (controllerRecordsOfGroup(timeline, group).length === 0) {
    const soonAfter = states.findLast(({ atMs }) => atMs <= acknowledgedMs + noticeMs);
    return soonAfter === undefined ? null : epochAt(soonAfter, offset);
  }
  const begun = states.flatMap(({ epochs }) => epochs.at(-1) ?? []).filter(({ startOffset }) => startOffset <= offset);
  return begun.findLast(({ epoch }) => led.includes(epoch))?.epoch ?? null;
}

export function logContainsMessage(
  state: Pick<LogState, 'endOffset' | 'epochs'>,
  { offset, epoch }: StoredMessageLocation,
): boolean {
  return state.endOffset > offset && (epoch === null || epochAt(state, offset) === epoch);
}

/**
 * Determines whether and when one replica had a lost message.
 * @param foundIn the replicas that are known to have had the message, besides the one that acknowledged it
 */
export function traceMessageCopy(
  { broker, states }: ReplicaHistory,
  place: StoredMessageLocation,
  foundIn: readonly string[],
  { timeline, failure }: StorySources,
): MessageCopyHistory {
  const isOrigin = broker === place.broker;
  const isLeading = (state: LogState) => controllerRecordAt(timeline, place.group, state.atMs)?.master === broker;
  // If a new master's epoch list lacks its own epoch, its new messages appear to belong to the former master's epoch.
  // They must not be mistaken for the lost message.
  const isOwnData = (state: LogState) =>
    !isOrigin && isLeading(state) && state.epochs.at(-1)?.epoch === place.epoch && state.endOffset > place.offset;
  const since = states.filter(({ atMs }) => atMs >= place.sentMs);
  const held = since.find((state) => logContainsMessage(state, place) && !isOwnData(state));
  const isWithout = (state: LogState) => state.fromMs > place.acknowledgedMs && !logContainsMessage(state, place);
  const without = since.filter(isWithout);
  const ledWithout = without.find(isLeading);
  const asSlave = without.filter((state) => !isLeading(state) && state.atMs < (ledWithout?.atMs ?? Infinity));
  // Consider only states up to the message's epoch. Once a slave follows a later epoch, it may have truncated the
  // message between two polls.
  const inEpoch = asSlave.filter(({ epochs }) => (epochs.at(-1)?.epoch ?? 0) <= (place.epoch ?? 0));
  const hadIt = isOrigin || held !== undefined || foundIn.includes(broker);
  const afterHeld = since.slice(held === undefined ? 0 : since.indexOf(held)).filter(isWithout);
  const gone = isOrigin || held !== undefined ? afterHeld[0] : afterHeld.find((state) => !inEpoch.includes(state));
  const last = since.findLast(({ fromMs, atMs }) => fromMs > place.acknowledgedMs && atMs <= failure.atMs);
  return {
    broker,
    held,
    lacked: hadIt ? undefined : inEpoch.at(-1),
    absence: hadIt ? undefined : absenceOf(broker, place, timeline),
    gone: hadIt ? gone : undefined,
    ledWithout,
    // This requires epochs. Without them, a log that was truncated and has grown again cannot be distinguished from one
    // that kept the message.
    kept:
      hadIt && gone === undefined && place.epoch !== null && last !== undefined && logContainsMessage(last, place)
        ? last
        : undefined,
  };
}

function absenceOf(
  broker: string,
  place: StoredMessageLocation,
  timeline: readonly TimedEvent[],
): ReplicaAbsence | undefined {
  const last = processEvents(timeline, broker).findLast(({ atMs }) => atMs <= place.acknowledgedMs);
  if (last?.isExit || last?.what === 'SIGKILL')
    return { is: last.atMs <= place.sentMs ? 'down' : 'stopped', event: last };
  const record = controllerRecordAt(timeline, place.group, place.sentMs);
  const isLeading = record?.master === broker && record.masterEpoch > (place.epoch ?? Infinity);
  return isLeading ? { is: 'leading', event: record } : undefined;
}
