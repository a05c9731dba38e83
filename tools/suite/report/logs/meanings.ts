// Says what the lines about roles, SyncStateSets and truncations mean, in the same words for Apache's servers and
// Switchlab's own.
import type { LogEvent } from '../../../operate/explain/input/evidence.ts';
import type { EventName } from '../../../operate/explain/timeline/event-lines.ts';
import { counted } from '../../../base/text/units.ts';
import { offsetText, setText } from '../text/replica-words.ts';
import type { Entry, Meaning } from './entry.ts';

/** Returns the name of the replica with an id that the controllers assigned. */
export type ReplicaNames = (id: unknown) => string;

const decision = (note: string): Meaning => ({ kind: 'decision', note });
const routine = (note: string): Meaning => ({ kind: 'routine', note });

const namesIn = (ids: string, nameOf: ReplicaNames) => (ids.match(/\d+/g) ?? []).map(nameOf);

function becomesMaster(epoch: unknown): Meaning {
  return { ...decision(`Becomes master, in epoch ${String(epoch)}.`), election: { epoch: Number(epoch) } };
}

function becomesSlave(epoch: unknown): Meaning {
  return { ...decision(`Becomes a slave, in epoch ${String(epoch)}.`), isDemotion: true };
}

function elects(master: string, epoch: number): Meaning {
  return { ...decision(`Elects ${master}, for epoch ${epoch}.`), election: { master, epoch } };
}

function loses(lostBroker: string, how: string): Meaning {
  return { ...decision(`${how} ${lostBroker}.`), lostBroker };
}

function asksForSet(askedSet: readonly string[]): Meaning {
  return { ...decision(`Asks for the SyncStateSet ${setText(askedSet)}.`), askedSet };
}

function truncation(fromOffset: number, toOffset: number): Meaning {
  const note = `Removes ${counted(fromOffset - toOffset, 'byte')}: its log ended at ${offsetText(fromOffset)}, and now ends at ${offsetText(toOffset)}.`;
  return { kind: 'truncation', note, cut: { fromOffset, toOffset } };
}

type Words = LogEvent['words'];

const eventMeanings: Partial<Record<EventName, (words: Words, nameOf: ReplicaNames) => Meaning>> = {
  elected: ({ id, epoch }, nameOf) => elects(nameOf(id), Number(epoch)),
  unelected: () => decision('Finds no replica to elect.'),
  setStored: ({ members }, nameOf) => decision(`Stores the SyncStateSet ${setText(namesIn(members!, nameOf))}.`),
  silent: ({ id }, nameOf) => loses(nameOf(id), 'Misses the heartbeats of'),
  closed: ({ id }, nameOf) => loses(nameOf(id), 'Has lost its connection to'),
  leads: () => decision('Becomes the leading controller.'),
  becomesMaster: ({ epoch }) => becomesMaster(epoch),
  becomesSlave: ({ epoch }) => becomesSlave(epoch),
  becomesDledgerMaster: () => decision('Becomes master.'),
  leaderSilent: () => decision('Has had no heartbeat from its leader in time.'),
  killed: () => decision('Starts after an unclean stop.'),
};

/** @param logEnd the latest `logEnds` event before it in the same file */
export function eventMeaning({ what, words }: LogEvent, logEnd: LogEvent | undefined, nameOf: ReplicaNames): Meaning {
  if (what !== 'cutAt') return eventMeanings[what]?.(words, nameOf) ?? routine('');
  const fromOffset = Number(logEnd?.words.end);
  const toOffset = Number(words.offset);
  // A slave logs the largest long if its last epoch has no end.
  if (!Number.isSafeInteger(fromOffset)) return decision(`Keeps its log up to ${offsetText(toOffset)}.`);
  return fromOffset > toOffset ? truncation(fromOffset, toOffset) : routine('Has nothing to remove.');
}

type Fields = NonNullable<Entry['fields']>;

/** The lines of Switchlab's own server, which `explain` does not read, by their `msg`. */
const ownServerMeanings = new Map<unknown, (fields: Fields, nameOf: ReplicaNames) => Meaning>([
  // The fields are the range that is removed.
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

/** The meaning of a line that is no event of `explain`. */
export function lineMeaning({ text, fields }: Entry, nameOf: ReplicaNames): Meaning | undefined {
  if (fields !== undefined) return ownServerMeanings.get(fields.msg)?.(fields, nameOf);
  const ids = setRequestLine.exec(text)?.[1];
  return ids === undefined ? undefined : asksForSet(namesIn(ids, nameOf));
}
