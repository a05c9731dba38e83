// Which replicas had a lost message, and when each lost it. A replica's log is taken to have the message if it reaches
// past the message's offset, and assigns that offset to the message's epoch.
import type { Timed } from '../../../lab/judge/history/events.ts';
import { masterObservations, recordsOf } from '../../../lab/judge/history/master-terms.ts';
import { processEvents, recordAt } from './happenings.ts';
import { epochAt, type LogState, type ReplicaHistory } from './replica-logs.ts';
import type { StorySources } from './story.ts';

/** Where and when a message was stored. */
export interface Place {
  readonly group: string;
  readonly broker: string;
  readonly offset: number;
  /** Null if the broker's epochs are unknown. */
  readonly epoch: number | null;
  readonly sentMs: number;
  readonly acknowledgedMs: number;
}

/**
 * Why a replica could not confirm a message. `down`: its process had ended before the send. `stopped`: it ended between
 * the send and the acknowledgement. `leading`: it had been elected before the send.
 */
export interface Absence {
  readonly is: 'down' | 'stopped' | 'leading';
  readonly event: Timed;
}

export interface Copy {
  readonly broker: string;
  /** The first state with the message. */
  readonly held: LogState | undefined;
  /** The last state without it from before this replica led, if it was never seen with the message. */
  readonly lacked: LogState | undefined;
  /** Only if it was never seen with the message. */
  readonly absence: Absence | undefined;
  /** The first state without the message after the replica had it. */
  readonly gone: LogState | undefined;
  /** The first state in which the replica was the controllers' master, and did not have the message. */
  readonly ledWithout: LogState | undefined;
  /** The last state before the failed check, if the replica had the message and was not seen to lose it. */
  readonly kept: LogState | undefined;
}

/** The lab sees a new master up to a poll after its first acknowledgement, and later on a busy machine. */
const noticeMs = 1000;

/** The last epoch that the broker had begun, as master, at or below the offset. */
export function epochOfMessage(
  { group, broker, offset, acknowledgedMs }: Omit<Place, 'epoch'>,
  replicas: readonly ReplicaHistory[],
  timeline: readonly Timed[],
): number | null {
  const led = masterObservations(timeline, group)
    .filter(({ masterAddress, seenMs }) => masterAddress === broker && seenMs <= acknowledgedMs + noticeMs)
    .map(({ masterEpoch }) => masterEpoch);
  const states = replicas.find((replica) => replica.broker === broker)?.states ?? [];
  // No controller records the terms of a DLedger group, so the term is the one that the leader's log had then.
  if (recordsOf(timeline, group).length === 0) {
    const soonAfter = states.findLast(({ atMs }) => atMs <= acknowledgedMs + noticeMs);
    return soonAfter === undefined ? null : epochAt(soonAfter, offset);
  }
  const begun = states.flatMap(({ epochs }) => epochs.at(-1) ?? []).filter(({ startOffset }) => startOffset <= offset);
  return begun.findLast(({ epoch }) => led.includes(epoch))?.epoch ?? null;
}

export function holds(state: Pick<LogState, 'endOffset' | 'epochs'>, { offset, epoch }: Place): boolean {
  return state.endOffset > offset && (epoch === null || epochAt(state, offset) === epoch);
}

/** @param foundIn the replicas that are known to have had the message, besides the one that acknowledged it */
export function copyOf(
  { broker, states }: ReplicaHistory,
  place: Place,
  foundIn: readonly string[],
  { timeline, failure }: StorySources,
): Copy {
  const isOrigin = broker === place.broker;
  const isLeading = (state: LogState) => recordAt(timeline, place.group, state.atMs)?.master === broker;
  // A new master whose list lacks its own epoch assigns its own messages to the former master's.
  const isOwnData = (state: LogState) =>
    !isOrigin && isLeading(state) && state.epochs.at(-1)?.epoch === place.epoch && state.endOffset > place.offset;
  const since = states.filter(({ atMs }) => atMs >= place.sentMs);
  const held = since.find((state) => holds(state, place) && !isOwnData(state));
  const isWithout = (state: LogState) => state.fromMs > place.acknowledgedMs && !holds(state, place);
  const without = since.filter(isWithout);
  const ledWithout = without.find(isLeading);
  const asSlave = without.filter((state) => !isLeading(state) && state.atMs < (ledWithout?.atMs ?? Infinity));
  // Once a slave follows a later epoch, it may have removed the message unseen.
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
    // Without epochs, a log that has grown again cannot be told from one that has kept the message.
    kept:
      hadIt && gone === undefined && place.epoch !== null && last !== undefined && holds(last, place)
        ? last
        : undefined,
  };
}

function absenceOf(broker: string, place: Place, timeline: readonly Timed[]): Absence | undefined {
  const last = processEvents(timeline, broker).findLast(({ atMs }) => atMs <= place.acknowledgedMs);
  if (last?.isExit || last?.what === 'SIGKILL')
    return { is: last.atMs <= place.sentMs ? 'down' : 'stopped', event: last };
  const record = recordAt(timeline, place.group, place.sentMs);
  const isLeading = record?.master === broker && record.masterEpoch > (place.epoch ?? Infinity);
  return isLeading ? { is: 'leading', event: record } : undefined;
}
