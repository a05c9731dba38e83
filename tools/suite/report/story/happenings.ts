// What the lab did to the cluster, and how the roles changed, as sentences of a story.
import { isProcessFault, type ProcessEvent, type RecordEvent, type Timed } from '../../../lab/judge/history/events.ts';
import { memoized } from '../../../base/memoized.ts';
import { listText } from '../../../base/text/list.ts';
import { linkWords } from '../lanes.ts';
import type { Entry } from '../logs/entry.ts';
import { eventEntry, stepEntry } from '../logs/lab-entries.ts';
import { offsetText, setText } from '../text/replica-words.ts';
import { truncationsOf } from './replica-logs.ts';
import { inTimeOrder, momentsOf, type Sentence, sentenceOn, type StorySources } from './story.ts';

/** The signals and link changes this soon after a fault's event are part of that fault. */
const togetherMs = 700;

/** Faults, restarts and operators' requests. Any other action is told by its step. */
export function interventions({ scenario, timeline }: StorySources): Sentence[] {
  const events = timeline.filter((event) => isIntervention(event, timeline));
  const ofEvents = events.map((event) => sentenceOn(eventEntry(event, timeline), 'context'));
  const told = [...ofEvents, ...linkChanges(timeline)];
  const actions = scenario.steps.filter(({ kind, status }) => kind === 'Action' && status !== 'SKIPPED');
  const untold = actions.filter(
    ({ endedMs, durationMs }) =>
      !timeline.some((event) => tellsStep(event) && event.atMs >= endedMs - durationMs && event.atMs < endedMs),
  );
  const ofSteps = untold.map((step) => sentenceOn(stepEntry(step, scenario), 'context', `In the test, ${step.text}.`));
  return inTimeOrder([...ofSteps, ...told]);
}

/** The end of a fault does not, because a server may come back with other files or settings. */
function tellsStep(event: Timed): boolean {
  return event.kind === 'fault' ? event.what === 'begins' : event.kind === 'link' || event.kind === 'request';
}

function isIntervention(event: Timed, timeline: readonly Timed[]): boolean {
  if (event.kind === 'request') return true;
  // A process that starts or resumes has an event of its own.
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

/** The changes of links that are no part of a server's fault. Those of one moment share a sentence. */
function linkChanges(timeline: readonly Timed[]): Sentence[] {
  // Of the faults of a process, only a power loss cuts its links.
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
    const text = `${group.length === 1 ? 'The' : 'Each'} link from ${paths} ${linkWords(group[0]!.what).sentence}.`;
    return sentenceOn(eventEntry(group[0]!, timeline), 'context', text);
  });
}

interface RecordChange {
  readonly record: Timed<RecordEvent>;
  readonly before: Timed<RecordEvent> | undefined;
}

/** The records in which the controllers changed the master or the SyncStateSet. */
export const recordChanges = memoized((timeline: readonly Timed[]): RecordChange[] => {
  const newest = new Map<string, Timed<RecordEvent>>();
  return timeline.flatMap((record) => {
    // The set is empty until the first election.
    if (record.kind !== 'record' || record.inSync.length === 0) return [];
    const before = newest.get(record.group);
    const isNewer =
      before === undefined ||
      record.masterEpoch > before.masterEpoch ||
      (record.masterEpoch === before.masterEpoch && record.syncStateSetEpoch > before.syncStateSetEpoch);
    if (!isNewer) return [];
    newest.set(record.group, record);
    // Each election that finds no candidate raises the epoch.
    return record.master === null && before?.master === null ? [] : [{ record, before }];
  });
});

/** The controllers' newest record of a group that the lab had seen at a time. */
export function recordAt(timeline: readonly Timed[], group: string, atMs: number): Timed<RecordEvent> | undefined {
  return recordChanges(timeline).findLast(({ record }) => record.group === group && record.atMs <= atMs)?.record;
}

/** An election has the time and the evidence of its first log line, which precedes the poll that saw it. */
export function roleChanges({ timeline, entries }: StorySources): Sentence[] {
  return recordChanges(timeline).map(({ record, before }) => {
    const isLogged = ({ source, meaning }: Entry) =>
      meaning?.election?.epoch === record.masterEpoch && (meaning.election.master ?? source) === record.master;
    const isElection = record.masterEpoch !== before?.masterEpoch;
    const logged = isElection ? entries.find(isLogged) : undefined;
    const role = isElection && before !== undefined ? 'fact' : 'context';
    return sentenceOn(logged ?? eventEntry(record, timeline), role, changeText(record, before));
  });
}

function changeText({ group, master, masterEpoch, inSync }: RecordEvent, before: RecordEvent | undefined): string {
  if (master === null) return `The controllers have no master for ${group}. The SyncStateSet is ${setText(inSync)}.`;
  if (before === undefined) return `${master} is the first master, in epoch ${masterEpoch}.`;
  if (masterEpoch === before.masterEpoch) return `The controllers change the SyncStateSet to ${setText(inSync)}.`;
  const place = before.inSync.includes(master) ? 'from' : 'from outside';
  const next = inSync.length > 1 ? ` The new set is ${setText(inSync)}.` : '';
  return `The controllers elect ${master} for epoch ${masterEpoch}, ${place} the SyncStateSet ${setText(before.inSync)}.${next}`;
}

export function truncations({ replicas }: StorySources): Sentence[] {
  return replicas.flatMap((replica) =>
    truncationsOf(replica).map(({ after, fromOffset, toOffset }) => {
      const text = `The log of ${replica.broker} shrinks from ${offsetText(fromOffset)} to ${offsetText(toOffset)}.`;
      return sentenceOn(after.evidence, 'context', text);
    }),
  );
}

/** Keeps the first and the last moments of a long list, and says how many events are between them. */
export function shortened(sentences: readonly Sentence[], first: number, last: number): Sentence[] {
  const moments = momentsOf(sentences);
  const left = moments.slice(first, -last).flat();
  if (left.length <= 1) return [...sentences];
  const gap = { ...left[0]!, text: `(${left.length} events are left out here. The log has them under “all lines”.)` };
  return [...moments.slice(0, first).flat(), gap, ...moments.slice(-last).flat()];
}

export function processEvents(timeline: readonly Timed[], name: string): Timed<ProcessEvent>[] {
  return timeline.filter((event) => event.kind === 'process').filter(({ process }) => process === name);
}

export function hasRestarted(timeline: readonly Timed[], name: string, afterMs: number, untilMs: number): boolean {
  return processEvents(timeline, name).some(
    ({ what, atMs }) => what === 'started' && atMs > afterMs && atMs <= untilMs,
  );
}
