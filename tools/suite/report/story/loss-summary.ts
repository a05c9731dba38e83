// The story of a lost message in two or three sentences.
import type { Timed } from '../../../lab/judge/history/events.ts';
import { faultPeriods } from '../../../lab/judge/history/fault-periods.ts';
import { type FaultName, faults } from '../../../lab/faults/faults.ts';
import { recordsOf } from '../../../lab/judge/history/master-terms.ts';
import type { Entry } from '../logs/entry.ts';
import { setText } from '../text/replica-words.ts';
import type { Copy, Place } from './copies.ts';
import { hasRestarted, recordAt, recordChanges } from './happenings.ts';
import type { LostMessage } from './lost-messages.ts';
import type { StorySources } from './story.ts';

const names = (copies: readonly Copy[]) => copies.map(({ broker }) => broker).join(' and ');

export function lossSummary(
  message: LostMessage,
  place: Place | null,
  copies: readonly Copy[],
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
export function unacceptedRequest(
  { send, broker }: LostMessage,
  { entries, timeline }: StorySources,
): Entry | undefined {
  const request = entries.findLast(
    ({ source, atMs, meaning }) => source === broker && atMs <= send.answeredMs && meaning?.askedSet !== undefined,
  );
  if (request === undefined) return undefined;
  const asked = request.meaning!.askedSet!.toSorted().join();
  // Switchlab's own server logs its request after the response, which a poll can precede.
  const records = [
    recordAt(timeline, send.brokerName, request.atMs),
    ...recordsOf(timeline, send.brokerName).filter(({ atMs }) => atMs >= request.atMs),
  ];
  const isAccepted = records.some((record) => record?.master === broker && record?.inSync.join() === asked);
  return isAccepted ? undefined : request;
}

function requestText(message: LostMessage, sources: StorySources): string[] {
  const asked = unacceptedRequest(message, sources)?.meaning?.askedSet;
  return asked === undefined
    ? []
    : [
        `${message.broker} had asked for the SyncStateSet ${setText(asked)}, but the controllers were never seen to accept that.`,
      ];
}

/** No master was seen without the message. */
function withoutLeader(place: Place, copies: readonly Copy[], { timeline, failure }: StorySources): string[] {
  const master = recordAt(timeline, place.group, failure.atMs)?.master;
  const kept = copies.find(({ broker }) => broker === master)?.kept;
  if (place.epoch === null || kept === undefined)
    return [`${place.broker} acknowledged the message. The evidence does not show why the master lacks it.`];
  return [
    `The log of the master, ${master}, reaches past the message, and was not seen to be truncated below it.`,
    'The evidence does not show why consumers do not get it.',
  ];
}

/** The replica that led without the message had it before. */
function afterOwnLoss(leader: Copy, holders: readonly Copy[], place: Place, timeline: readonly Timed[]): string {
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

/** The replica that led without the message was never seen with it. */
function afterElection(leader: Copy, holders: readonly Copy[], place: Place, timeline: readonly Timed[]): string[] {
  const { broker, lacked, absence } = leader;
  const election = electionOf(leader, timeline);
  const candidates = election?.before?.inSync ?? [];
  const slaves = holders.filter((copy) => copy.broker !== place.broker);
  const record = recordAt(timeline, place.group, place.acknowledgedMs);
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

/** The election after which a replica led without the message. */
function electionOf({ broker, ledWithout }: Copy, timeline: readonly Timed[]) {
  return recordChanges(timeline).findLast(
    ({ record, before }) =>
      record.master === broker && record.masterEpoch !== before?.masterEpoch && record.atMs <= ledWithout!.atMs,
  );
}
