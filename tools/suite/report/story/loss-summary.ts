// The story of a lost message in two or three sentences.
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import { faultPeriods } from '../../../lab/judge/history/fault-periods.ts';
import { type FaultName, faults } from '../../../lab/faults/faults.ts';
import { controllerRecordsOfGroup } from '../../../lab/judge/history/master-terms.ts';
import type { MergedLogEntry } from '../logs/entry.ts';
import { syncStateSetText } from '../text/replica-words.ts';
import type { MessageCopyHistory, StoredMessageLocation } from './copies.ts';
import { hasRestarted, controllerRecordAt, controllerRecordChanges } from './happenings.ts';
import type { LostMessage } from './lost-messages.ts';
import type { StorySources } from './story.ts';

const names = (copies: readonly MessageCopyHistory[]) => copies.map(({ broker }) => broker).join(' and ');

export function lossSummary(
  message: LostMessage,
  place: StoredMessageLocation | null,
  copies: readonly MessageCopyHistory[],
  sources: StorySources,
): string[] {
  if (place === null) return ['The evidence does not show where the message was stored, or what removed it.'];
  const [leader] = copies
    .filter(({ ledWithout }) => ledWithout)
    .sort((a, b) => a.ledWithout!.atMs - b.ledWithout!.atMs);
  const removers = copies.filter((copy) => copy !== leader && copy.gone?.evidence.meaning?.cut !== undefined);
  const removed = removers.length === 0 ? [] : [`${names(removers)} then truncated it.`];
  if (leader === undefined) return [...withoutLeader(place, copies, sources), ...removed];
  const holders = copies.filter(
    ({ broker, held }) => broker === place.broker || held !== undefined || message.foundIn.includes(broker),
  );
  if (holders.includes(leader)) return [afterOwnLoss(leader, holders, place, sources.timeline), ...removed];
  const [acknowledged, ...elected] = afterElection(leader, holders, place, sources.timeline);
  return [acknowledged!, ...requestText(message, sources), ...elected, ...removed];
}

/** The master's last request for a SyncStateSet before the acknowledgement, if the controllers never had that set. */
export function unacceptedSyncStateSetRequest(
  { send, broker }: LostMessage,
  { entries, timeline }: StorySources,
): MergedLogEntry | undefined {
  const request = entries.findLast(
    ({ source, atMs, meaning }) => source === broker && atMs <= send.answeredMs && meaning?.askedSet !== undefined,
  );
  if (request === undefined) return undefined;
  const asked = request.meaning!.askedSet!.toSorted().join();
  // Include the record from just before the request, because the reference server logs its request after the
  // response, and a poll can come in between.
  const records = [
    controllerRecordAt(timeline, send.brokerName, request.atMs),
    ...controllerRecordsOfGroup(timeline, send.brokerName).filter(({ atMs }) => atMs >= request.atMs),
  ];
  const isAccepted = records.some((record) => record?.master === broker && record?.inSync.join() === asked);
  return isAccepted ? undefined : request;
}

function requestText(message: LostMessage, sources: StorySources): string[] {
  const asked = unacceptedSyncStateSetRequest(message, sources)?.meaning?.askedSet;
  return asked === undefined
    ? []
    : [
        `${message.broker} had asked for the SyncStateSet ${syncStateSetText(asked)}, but the controllers were never seen to accept that.`,
      ];
}

/** Returns the summary for the case in which no master was seen without the message. */
function withoutLeader(
  place: StoredMessageLocation,
  copies: readonly MessageCopyHistory[],
  { timeline, failure }: StorySources,
): string[] {
  const master = controllerRecordAt(timeline, place.group, failure.atMs)?.master;
  const kept = copies.find(({ broker }) => broker === master)?.kept;
  if (place.epoch === null || kept === undefined)
    return [`${place.broker} acknowledged the message. The evidence does not show why the master lacks it.`];
  return [
    `The log of the master, ${master}, reaches past the message, and was not seen to be truncated below it.`,
    'The evidence does not show why consumers do not get it.',
  ];
}

/** Returns the summary for the case in which a replica had the message, lost it, and was master without it. */
function afterOwnLoss(
  leader: MessageCopyHistory,
  holders: readonly MessageCopyHistory[],
  place: StoredMessageLocation,
  timeline: readonly TimedEvent[],
): string {
  const { broker } = leader;
  const goneMs = (leader.gone ?? leader.ledWithout)!.atMs;
  const crash = faultPeriods(timeline).findLast(
    ({ servers, exitMs }) => servers[0] === broker && exitMs !== null && exitMs >= place.sentMs && exitMs <= goneMs,
  );
  const others = holders.filter((copy) => copy !== leader && (copy.gone?.atMs ?? Infinity) > goneMs);
  const although = others.length === 0 ? '' : `, although ${names(others)} had it`;
  if (!hasRestarted(timeline, broker, place.acknowledgedMs, goneMs))
    return `${broker} had the message, lost it without a restart, and was master without it.`;
  const fault =
    crash === undefined ? '' : ` after the fault “${faults[crash.fault as FaultName]?.what ?? crash.fault}”`;
  const election = electionOf(leader, timeline);
  const isElectedSince = election?.before?.inSync.includes(broker) === true && election.record.atMs > goneMs;
  const led = isElectedSince ? 'counted as in sync, and was elected' : 'and was master';
  return `${broker} had the message, came back without it${fault}, ${led} without it${although}.`;
}

/** Returns the summary for the case in which a replica that was never seen with the message became master. */
function afterElection(
  leader: MessageCopyHistory,
  holders: readonly MessageCopyHistory[],
  place: StoredMessageLocation,
  timeline: readonly TimedEvent[],
): string[] {
  const { broker, lacked, absence } = leader;
  const election = electionOf(leader, timeline);
  const candidates = election?.before?.inSync ?? [];
  const slaves = holders.filter((copy) => copy.broker !== place.broker);
  const record = controllerRecordAt(timeline, place.group, place.acknowledgedMs);
  if (record?.master === broker && record.masterEpoch > (place.epoch ?? Infinity))
    return [`${place.broker} acknowledged a message after the controllers had elected ${broker}, whose log lacks it.`];
  const wasMember = record?.inSync.includes(broker) === true;
  const member = wasMember
    ? `${broker}, a member of the SyncStateSet,`
    : `${broker}, which was not in the SyncStateSet,`;
  const lack = lacked === undefined ? 'was never seen to have' : 'did not have';
  const isDown = absence !== undefined && absence.is !== 'leading';
  const passedOver = slaves.filter((copy) => candidates.includes(copy.broker));
  const although = passedOver.length === 0 ? '' : `, although ${names(passedOver)} had it and was in the set too`;
  const outside = election?.before !== undefined && !candidates.includes(broker) ? ' from outside the set' : '';
  return [
    `${place.broker} acknowledged a message ${isDown ? `while ${member} was down` : `that ${member} ${lack}`}.`,
    `${broker} was elected${outside} without it${although}.`,
  ];
}

/** Returns the election after which a replica was master without the message. */
function electionOf({ broker, ledWithout }: MessageCopyHistory, timeline: readonly TimedEvent[]) {
  return controllerRecordChanges(timeline).findLast(
    ({ record, before }) =>
      record.master === broker && record.masterEpoch !== before?.masterEpoch && record.atMs <= ledWithout!.atMs,
  );
}
