// What the lab did to the cluster, and how the roles changed, as sentences of a story.
import {
  isProcessFault,
  type ProcessEvent,
  type ControllerRecordEvent,
  type TimedEvent,
} from '../../../lab/judge/history/events.ts';
import { memoizeByIdentity } from '../../../base/memoized.ts';
import { listText } from '../../../base/text/list.ts';
import { linkStateTexts } from '../lanes.ts';
import type { MergedLogEntry } from '../logs/entry.ts';
import { eventEntry, stepEntry } from '../logs/lab-entries.ts';
import { offsetText, syncStateSetText } from '../text/replica-words.ts';
import { truncationsOf } from './replica-logs.ts';
import {
  inTimeOrder,
  groupSentencesByMoment,
  type StorySentence,
  sentenceFromEvidence,
  type StorySources,
} from './story.ts';

/** Signals and link changes within this time of a fault's event are considered part of that fault. */
const togetherMs = 700;

/**
 * Returns sentences for the lab's faults, restarts and operator requests. Any other action is described by the text of
 * its step.
 */
export function labActionSentences({ scenario, timeline }: StorySources): StorySentence[] {
  const events = timeline.filter((event) => isIntervention(event, timeline));
  const ofEvents = events.map((event) => sentenceFromEvidence(eventEntry(event, timeline), 'context'));
  const told = [...ofEvents, ...linkChanges(timeline)];
  const actions = scenario.steps.filter(({ kind, status }) => kind === 'Action' && status !== 'SKIPPED');
  const untold = actions.filter(
    ({ endedMs, durationMs }) =>
      !timeline.some((event) => describesStep(event) && event.atMs >= endedMs - durationMs && event.atMs < endedMs),
  );
  const ofSteps = untold.map((step) =>
    sentenceFromEvidence(stepEntry(step, scenario), 'context', `In the test, ${step.text}.`),
  );
  return inTimeOrder([...ofSteps, ...told]);
}

/**
 * Whether a timeline event already describes the step during which it occurred. The end of a fault does not, because a
 * server may come back with different files or settings.
 */
function describesStep(event: TimedEvent): boolean {
  return event.kind === 'fault' ? event.what === 'begins' : event.kind === 'link' || event.kind === 'request';
}

function isIntervention(event: TimedEvent, timeline: readonly TimedEvent[]): boolean {
  if (event.kind === 'request') return true;
  // Skip the end of a process fault, because a process that starts or resumes has a separate event.
  if (event.kind === 'fault') return event.what === 'begins' || !isProcessFault(event);
  if (event.kind !== 'process' || event.what === 'serves') return false;
  const earlier = timeline.slice(0, timeline.indexOf(event));
  const previous = processEvents(earlier, event.process).at(-1);
  if (event.what === 'started') return previous !== undefined;
  if (event.what === 'SIGCONT') return true;
  if (event.isExit) return previous?.what.startsWith('SIG') !== true;
  const fault = earlier.filter((other) => other.kind === 'fault').findLast(({ server }) => server === event.process);
  return fault?.what !== 'begins' || (!isProcessFault(fault) && event.atMs - fault.atMs > togetherMs);
}

/**
 * Returns sentences for the link changes that are not part of a server's fault. Changes at the same moment share one
 * sentence.
 */
function linkChanges(timeline: readonly TimedEvent[]): StorySentence[] {
  // A power loss is the only process fault that also cuts the process's links.
  const faults = timeline
    .filter((event) => event.kind === 'fault')
    .filter((event) => !isProcessFault(event) || event.fault === 'power-loss');
  const links = timeline
    .filter((event) => event.kind === 'link')
    .filter(({ link, atMs }) =>
      faults.every((fault) => !link.includes(fault.server) || Math.abs(fault.atMs - atMs) > togetherMs),
    );
  const groups: (typeof links)[] = [];
  for (const event of links) {
    const last = groups.at(-1);
    if (last?.[0]!.what === event.what && event.atMs - last[0].atMs <= togetherMs) last.push(event);
    else groups.push([event]);
  }
  return groups.map((group) => {
    const paths = listText([...new Set(group.map(({ link }) => link.join(' to ')))]);
    const text = `${group.length === 1 ? 'The' : 'Each'} link from ${paths} ${linkStateTexts(group[0]!.what).sentence}.`;
    return sentenceFromEvidence(eventEntry(group[0]!, timeline), 'context', text);
  });
}

interface RecordChange {
  readonly record: TimedEvent<ControllerRecordEvent>;
  readonly before: TimedEvent<ControllerRecordEvent> | undefined;
}

/** The records in which the controllers changed the master or the SyncStateSet. */
export const controllerRecordChanges = memoizeByIdentity((timeline: readonly TimedEvent[]): RecordChange[] => {
  const newest = new Map<string, TimedEvent<ControllerRecordEvent>>();
  return timeline.flatMap((record) => {
    // Skip records from before the first election, whose SyncStateSet is empty.
    if (record.kind !== 'record' || record.inSync.length === 0) return [];
    const before = newest.get(record.group);
    const isNewer =
      before === undefined ||
      record.masterEpoch > before.masterEpoch ||
      (record.masterEpoch === before.masterEpoch && record.syncStateSetEpoch > before.syncStateSetEpoch);
    if (!isNewer) return [];
    newest.set(record.group, record);
    // Skip repeated records without a master, because each election that finds no candidate raises the epoch.
    return record.master === null && before?.master === null ? [] : [{ record, before }];
  });
});

/** The controllers' newest record of a group that the lab had seen at a time. */
export function controllerRecordAt(
  timeline: readonly TimedEvent[],
  group: string,
  atMs: number,
): TimedEvent<ControllerRecordEvent> | undefined {
  return controllerRecordChanges(timeline).findLast(({ record }) => record.group === group && record.atMs <= atMs)
    ?.record;
}

/**
 * Returns sentences for the changes of master and SyncStateSet. An election is dated by its first log line, and cites
 * that line, which precedes the poll that saw the election.
 */
export function roleChangeSentences({ timeline, entries }: StorySources): StorySentence[] {
  return controllerRecordChanges(timeline).map(({ record, before }) => {
    const isLogged = ({ source, meaning }: MergedLogEntry) =>
      meaning?.election?.epoch === record.masterEpoch && (meaning.election.master ?? source) === record.master;
    const isElection = record.masterEpoch !== before?.masterEpoch;
    const logged = isElection ? entries.find(isLogged) : undefined;
    const role = isElection && before !== undefined ? 'fact' : 'context';
    return sentenceFromEvidence(logged ?? eventEntry(record, timeline), role, changeText(record, before));
  });
}

function changeText(
  { group, master, masterEpoch, inSync }: ControllerRecordEvent,
  before: ControllerRecordEvent | undefined,
): string {
  if (master === null)
    return `The controllers have no master for ${group}. The SyncStateSet is ${syncStateSetText(inSync)}.`;
  if (before === undefined) return `${master} is the first master, in epoch ${masterEpoch}.`;
  if (masterEpoch === before.masterEpoch)
    return `The controllers change the SyncStateSet to ${syncStateSetText(inSync)}.`;
  const place = before.inSync.includes(master) ? 'from' : 'from outside';
  const next = inSync.length > 1 ? ` The new set is ${syncStateSetText(inSync)}.` : '';
  return `The controllers elect ${master} for epoch ${masterEpoch}, ${place} the SyncStateSet ${syncStateSetText(before.inSync)}.${next}`;
}

export function truncationSentences({ replicas }: StorySources): StorySentence[] {
  return replicas.flatMap((replica) =>
    truncationsOf(replica).map(({ after, fromOffset, toOffset }) => {
      const text = `The log of ${replica.broker} shrinks from ${offsetText(fromOffset)} to ${offsetText(toOffset)}.`;
      return sentenceFromEvidence(after.evidence, 'context', text);
    }),
  );
}

/** Keeps the first and the last moments of a long list, and says how many events are between them. */
export function omitMiddleSentences(sentences: readonly StorySentence[], first: number, last: number): StorySentence[] {
  const moments = groupSentencesByMoment(sentences);
  const left = moments.slice(first, -last).flat();
  if (left.length <= 1) return [...sentences];
  const gap = { ...left[0]!, text: `(${left.length} events are left out here. The log has them under “all lines”.)` };
  return [...moments.slice(0, first).flat(), gap, ...moments.slice(-last).flat()];
}

export function processEvents(timeline: readonly TimedEvent[], name: string): TimedEvent<ProcessEvent>[] {
  return timeline.filter((event) => event.kind === 'process').filter(({ process }) => process === name);
}

export function hasRestarted(timeline: readonly TimedEvent[], name: string, afterMs: number, untilMs: number): boolean {
  return processEvents(timeline, name).some(
    ({ what, atMs }) => what === 'started' && atMs > afterMs && atMs <= untilMs,
  );
}
