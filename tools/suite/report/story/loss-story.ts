// The story of one lost message: who acknowledged it, which replicas had it, who was elected, and who removed it.
import { countWithNoun, secondsText } from '../../../base/text/units.ts';
import { faultPeriods } from '../../../lab/judge/history/fault-periods.ts';
import { historyFileName } from '../../../lab/run/history-file.ts';
import { eventEntry, labEntry } from '../logs/lab-entries.ts';
import { offsetText, syncStateSetText } from '../text/replica-words.ts';
import {
  type ReplicaAbsence,
  type MessageCopyHistory,
  traceMessageCopy,
  epochOfMessage,
  type StoredMessageLocation,
} from './copies.ts';
import {
  hasRestarted,
  labActionSentences,
  controllerRecordAt,
  roleChangeSentences,
  omitMiddleSentences,
  truncationSentences,
} from './happenings.ts';
import { lossSummary, unacceptedSyncStateSetRequest } from './loss-summary.ts';
import type { LostMessage } from './lost-messages.ts';
import { epochAt, type LogState } from './replica-logs.ts';
import {
  inTimeOrder,
  groupSentencesByMoment,
  type StorySentence,
  sentenceFromEvidence,
  type FailureStory,
  type StorySources,
} from './story.ts';

/**
 * How many events the story includes from before the acknowledgement, and from the beginning and the end of the period
 * after it.
 */
const storyLimits = { before: 3, first: 6, last: 4 };

const absenceWords: Readonly<Record<ReplicaAbsence['is'], string>> = {
  down: 'has not copied it: it was down before the message was sent',
  stopped: 'went down between the send and the acknowledgement. Whether it had copied the message by then is unknown',
  leading: 'has not copied it: it was master of a later epoch before the message was sent',
};

/** Returns where and when a lost message was stored. Returns null if the broker's response does not say where. */
export function lostMessageLocation(
  { send, broker, offset }: LostMessage,
  { replicas, timeline }: StorySources,
): StoredMessageLocation | null {
  if (broker === undefined || offset === null) return null;
  const place = { group: send.brokerName, broker, offset, sentMs: send.sentMs, acknowledgedMs: send.answeredMs };
  return { ...place, epoch: epochOfMessage(place, replicas, timeline) };
}

export function lossStory(
  message: LostMessage,
  place: StoredMessageLocation | null,
  sources: StorySources,
): FailureStory {
  const { timeline, replicas, failure } = sources;
  const { sentMs, answeredMs } = message.send;
  // Compare with other replicas only if the epoch is known. Otherwise the same offset on another replica may hold a
  // different message.
  const comparable = replicas.filter(
    ({ broker, group }) => broker === place?.broker || (group === place?.group && place.epoch !== null),
  );
  const copies =
    place === null ? [] : comparable.map((replica) => traceMessageCopy(replica, place, message.foundIn, sources));
  const facts = [
    ...setRequest(message, sources),
    ...demotion(message, sources),
    acknowledgement(message, place, sources),
    ...(place === null ? [] : copies.flatMap((copy) => copySentences(copy, place, message, sources))),
    ...(copies.some(({ broker }) => broker !== place?.broker) ? [] : [unknownCopies(message, place)]),
    sentenceFromEvidence(failure, 'fact'),
  ];
  const endMs = Math.max(...facts.map(({ atMs }) => atMs));
  const otherCuts = truncationSentences(sources).filter((cut) =>
    facts.every(({ evidence }) => evidence !== cut.evidence),
  );
  const events = inTimeOrder([...labActionSentences(sources), ...roleChangeSentences(sources), ...otherCuts]);
  const before = groupSentencesByMoment(events.filter(({ atMs }) => atMs <= answeredMs))
    .slice(-storyLimits.before)
    .flat();
  const after = events.filter(({ atMs }) => atMs > answeredMs && atMs <= endMs);
  const openFaults = faultPeriods(timeline).filter(({ fromMs, untilMs }) => fromMs <= answeredMs && sentMs < untilMs);
  return {
    title:
      message.total === 1
        ? 'How the message was lost'
        : `How the first of ${countWithNoun(message.total, 'message')} was lost`,
    summary: lossSummary(message, place, copies, sources),
    sentences: inTimeOrder([...before, ...omitMiddleSentences(after, storyLimits.first, storyLimits.last), ...facts]),
    troubleMs: openFaults.at(-1)?.fromMs ?? answeredMs,
  };
}

function acknowledgement(
  { send, file, broker, offset }: LostMessage,
  place: StoredMessageLocation | null,
  { timeline }: StorySources,
): StorySentence {
  const { key, kind = 'ordinary', topic, queueId, queueOffset, brokerName, answeredMs, sentMs } = send;
  const record = controllerRecordAt(timeline, brokerName, answeredMs);
  const what = `the ${kind === 'ordinary' ? '' : `${kind} `}message ${key}`;
  const where = offset === null ? '' : `, stored at offset ${offsetText(offset)}`;
  const epoch = place === null || place.epoch === null ? '' : `, in epoch ${place.epoch} of its log`;
  const roles =
    record === undefined
      ? ''
      : ` The controllers’ record has ${record.master === null ? 'no master' : `the master ${record.master}`} in epoch ${record.masterEpoch}, and the SyncStateSet ${syncStateSetText(record.inSync)}.`;
  const response = `SEND_OK from ${broker ?? brokerName} for ${key}, after ${answeredMs - sentMs} ms`;
  const queue = `topic ${topic ?? 'unknown'}, queue ${queueId ?? 'unknown'}, queue offset ${queueOffset ?? 'unknown'}`;
  const evidence = labEntry(file, 0, answeredMs, `${response}: ${queue}${where}.`);
  return sentenceFromEvidence(
    evidence,
    'fact',
    `${broker ?? `A broker of ${brokerName}`} acknowledges ${what}${where}${epoch}.${roles}`,
  );
}

function setRequest(message: LostMessage, sources: StorySources): StorySentence[] {
  const request = unacceptedSyncStateSetRequest(message, sources);
  if (request === undefined) return [];
  const text = `${message.broker} asks for the SyncStateSet ${syncStateSetText(request.meaning!.askedSet!)}. The controllers are never seen to accept that.`;
  return [sentenceFromEvidence(request, 'fact', text)];
}

/** Returns a sentence if the broker's last change of role before it acknowledged the message made it a slave. */
function demotion({ send, broker }: LostMessage, { entries }: StorySources): StorySentence[] {
  const role = entries.findLast(
    ({ source, atMs, meaning }) =>
      source === broker && atMs <= send.answeredMs && (meaning?.isDemotion ?? meaning?.election) !== undefined,
  );
  return role?.meaning?.isDemotion ? [sentenceFromEvidence(role, 'fact', `${broker} begins to become a slave.`)] : [];
}

function unknownCopies({ send }: LostMessage, place: StoredMessageLocation | null): StorySentence {
  const reason =
    place === null
      ? 'the response does not say where it was stored'
      : 'this run recorded no other replica’s log end and epochs';
  return {
    atMs: send.answeredMs,
    role: 'unknown',
    text: `Which replicas had it is unknown: ${reason}.`,
    evidence: null,
  };
}

function copySentences(
  copy: MessageCopyHistory,
  place: StoredMessageLocation,
  { foundIn }: LostMessage,
  sources: StorySources,
): StorySentence[] {
  const { broker, gone, ledWithout, kept } = copy;
  const sentences = broker === place.broker ? [] : [replication(copy, place, foundIn, sources)];
  if (gone !== undefined) sentences.push(removal(broker, gone, place, sources));
  if (ledWithout !== undefined && ledWithout !== gone)
    sentences.push(
      sentenceFromEvidence(
        ledWithout.evidence,
        'fact',
        `${broker} is master without it: ${gapText(ledWithout, place)}.`,
      ),
    );
  if (kept !== undefined) {
    const text = `The log of ${broker} still reaches past its offset, in the same epoch. No later poll shows otherwise.`;
    sentences.push(sentenceFromEvidence(kept.evidence, 'fact', text));
  }
  return sentences;
}

function replication(
  { broker, held, lacked, absence }: MessageCopyHistory,
  place: StoredMessageLocation,
  foundIn: readonly string[],
  { timeline }: StorySources,
): StorySentence {
  const atMs = place.acknowledgedMs;
  if (held !== undefined) {
    const text = `${broker} has copied it: its log ends at ${offsetText(held.endOffset)}, in the same epoch.`;
    return { ...sentenceFromEvidence(held.evidence, 'fact', text), atMs: Math.max(atMs, held.atMs) };
  }
  if (foundIn.includes(broker)) {
    const text = `${broker} has copied it: when the master failed, the lab found it in the log files of ${broker}.`;
    return sentenceFromEvidence(labEntry(historyFileName, 1 + foundIn.indexOf(broker), atMs, text), 'fact');
  }
  if (absence !== undefined) {
    const text = `${broker} ${absenceWords[absence.is]}.`;
    return { ...sentenceFromEvidence(eventEntry(absence.event, timeline), 'fact', text), atMs };
  }
  if (lacked !== undefined) {
    const text = `${broker} has not copied it, ${secondsText(lacked.fromMs - atMs)} after the acknowledgement: ${gapText(lacked, place)}.`;
    return sentenceFromEvidence(lacked.evidence, 'fact', text);
  }
  const text = `Whether ${broker} copied it is unknown: no poll after the acknowledgement saw ${broker} as a slave in that epoch.`;
  return { atMs, role: 'unknown', text, evidence: null };
}

function removal(
  broker: string,
  gone: LogState,
  place: StoredMessageLocation,
  { timeline }: StorySources,
): StorySentence {
  const cut = gone.evidence.meaning?.cut;
  if (cut !== undefined) {
    const text = `${broker} removes it: it truncates its log from ${offsetText(cut.fromOffset)} to ${offsetText(cut.toOffset)}.`;
    return sentenceFromEvidence(gone.evidence, 'fact', text);
  }
  const subject =
    controllerRecordAt(timeline, place.group, gone.atMs)?.master === broker ? `${broker}, the master,` : broker;
  const text = hasRestarted(timeline, broker, place.acknowledgedMs, gone.atMs)
    ? `${subject} no longer has it after its restart: ${gapText(gone, place)}.`
    : `${subject} no longer has it: ${gapText(gone, place)}. No known line of its log reports a truncation.`;
  return sentenceFromEvidence(gone.evidence, 'fact', text);
}

/** Explains why a log in this state cannot contain the message. */
function gapText(state: LogState, place: StoredMessageLocation): string {
  const covering = state.epochs.find(({ epoch }) => epoch === epochAt(state, place.offset));
  if (covering !== undefined && place.epoch !== null && covering.epoch > place.epoch)
    return `in its log, epoch ${covering.epoch} begins at ${offsetText(covering.startOffset)}`;
  if (state.endOffset <= place.offset) return `its log ends at ${offsetText(state.endOffset)}`;
  return `in its log, that offset is not in epoch ${place.epoch}`;
}
