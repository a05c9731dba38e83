// Explains log lines about roles, SyncStateSets and truncations, in the same words for Apache's servers and Switchlab's
// own.
import type { LogEvent } from '../../../operate/explain/input/evidence.ts';
import type { TimelineEventName } from '../../../operate/explain/timeline/event-lines.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { offsetText, syncStateSetText } from '../text/replica-words.ts';
import type { MergedLogEntry, LogLineMeaning } from './entry.ts';

/** Returns the name of the replica with an id that the controllers assigned. */
export type ReplicaNameLookup = (id: unknown) => string;

const decision = (note: string): LogLineMeaning => ({ kind: 'decision', note });
const routine = (note: string): LogLineMeaning => ({ kind: 'routine', note });

const namesIn = (ids: string, nameOf: ReplicaNameLookup) => (ids.match(/\d+/g) ?? []).map(nameOf);

function becomesMaster(epoch: unknown): LogLineMeaning {
  return { ...decision(`Becomes master, in epoch ${String(epoch)}.`), election: { epoch: Number(epoch) } };
}

function becomesSlave(epoch: unknown): LogLineMeaning {
  return { ...decision(`Becomes a slave, in epoch ${String(epoch)}.`), isDemotion: true };
}

function elects(master: string, epoch: number): LogLineMeaning {
  return { ...decision(`Elects ${master}, for epoch ${epoch}.`), election: { master, epoch } };
}

function loses(lostBroker: string, how: string): LogLineMeaning {
  return { ...decision(`${how} ${lostBroker}.`), lostBroker };
}

function asksForSet(askedSet: readonly string[]): LogLineMeaning {
  return { ...decision(`Asks for the SyncStateSet ${syncStateSetText(askedSet)}.`), askedSet };
}

function truncation(fromOffset: number, toOffset: number): LogLineMeaning {
  const note = `Removes ${countWithNoun(fromOffset - toOffset, 'byte')}: its log ended at ${offsetText(fromOffset)}, and now ends at ${offsetText(toOffset)}.`;
  return { kind: 'truncation', note, cut: { fromOffset, toOffset } };
}

type Words = LogEvent['words'];

const eventMeanings: Partial<Record<TimelineEventName, (words: Words, nameOf: ReplicaNameLookup) => LogLineMeaning>> = {
  elected: ({ id, epoch }, nameOf) => elects(nameOf(id), Number(epoch)),
  unelected: () => decision('Finds no replica to elect.'),
  setStored: ({ members }, nameOf) =>
    decision(`Stores the SyncStateSet ${syncStateSetText(namesIn(members!, nameOf))}.`),
  silent: ({ id }, nameOf) => loses(nameOf(id), 'Misses the heartbeats of'),
  closed: ({ id }, nameOf) => loses(nameOf(id), 'Has lost its connection to'),
  leads: () => decision('Becomes the leading controller.'),
  becomesMaster: ({ epoch }) => becomesMaster(epoch),
  becomesSlave: ({ epoch }) => becomesSlave(epoch),
  becomesDledgerMaster: () => decision('Becomes master.'),
  leaderSilent: () => decision('Has had no heartbeat from its leader in time.'),
  killed: () => decision('Starts after an unclean stop.'),
};

/**
 * Returns the meaning of a log event that `explain` has recognized.
 * @param logEnd the latest `logEnds` event before this event in the same file
 */
export function eventMeaning(
  { what, words }: LogEvent,
  logEnd: LogEvent | undefined,
  nameOf: ReplicaNameLookup,
): LogLineMeaning {
  if (what !== 'cutAt') return eventMeanings[what]?.(words, nameOf) ?? routine('');
  const fromOffset = Number(logEnd?.words.end);
  const toOffset = Number(words.offset);
  // A slave logs the largest long if its last epoch has no end.
  if (!Number.isSafeInteger(fromOffset)) return decision(`Keeps its log up to ${offsetText(toOffset)}.`);
  return fromOffset > toOffset ? truncation(fromOffset, toOffset) : routine('Has nothing to remove.');
}

type Fields = NonNullable<MergedLogEntry['fields']>;

/** The meanings of log lines from the reference server, by their `msg` field. `explain` does not read these lines. */
const ownServerMeanings = new Map<unknown, (fields: Fields, nameOf: ReplicaNameLookup) => LogLineMeaning>([
  // `from` and `to` are the start and end of the removed range.
  ['The log is cut to what the master has', ({ from, to }) => truncation(Number(to), Number(from))],
  ['This broker is master', ({ masterEpoch }) => becomesMaster(masterEpoch)],
  ['This broker is slave', ({ masterEpoch }) => becomesSlave(masterEpoch)],
  ['SyncStateSet proposed', ({ members }, nameOf) => asksForSet(namesIn(String(members), nameOf))],
  ['broker is gone', ({ brokerId }, nameOf) => loses(nameOf(brokerId), 'Has lost')],
  ['HA connection closed', () => ({ kind: 'symptom', note: 'A replication connection closes.', topic: 'closed' })],
  ['HA connection failed', () => ({ kind: 'symptom', note: 'A replication connection fails.', topic: 'failed' })],
  ['election by the controller', () => decision('Holds an election.')],
]);

const setRequestLine = /^Notify the syncStateSet has been changed into \[([\d, ]*)\]/;

/** Returns the meaning of a line that `explain` does not recognize as an event, if it has one. */
export function lineMeaning({ text, fields }: MergedLogEntry, nameOf: ReplicaNameLookup): LogLineMeaning | undefined {
  if (fields !== undefined) return ownServerMeanings.get(fields.msg)?.(fields, nameOf);
  const ids = setRequestLine.exec(text)?.[1];
  return ids === undefined ? undefined : asksForSet(namesIn(ids, nameOf));
}
