// Describes what was wrong in the cluster when a check failed, according to the lab's last observations.
import { countWithNoun, secondsText } from '../../../base/text/units.ts';
import type { ControllerRecordEvent, TimedEvent } from '../../../lab/judge/history/events.ts';
import { faultPeriods } from '../../../lab/judge/history/fault-periods.ts';
import { controllerRecordsOfGroup } from '../../../lab/judge/history/master-terms.ts';
import type { MergedLogEntry } from '../logs/entry.ts';
import { truncateWithEllipsis } from '../text/readable-json.ts';
import { eventEntry } from '../logs/lab-entries.ts';
import { offsetText, syncStateSetText } from '../text/replica-words.ts';
import { processEvents, controllerRecordAt } from './happenings.ts';
import type { LogState } from './replica-logs.ts';
import { type StorySentence, sentenceFromEvidence, type StorySources } from './story.ts';

/** An inconsistency that has lasted less than this is not reported, because it is normal while a cluster changes. */
const transientMs = 1500;
const silentMs = 10_000;

/** Returns sentences about what was wrong in the cluster. All of them are dated at the time of the failure. */
export function clusterProblemSentences(sources: StorySources): StorySentence[] {
  const { atMs } = sources.failure;
  const timeline = sources.timeline.filter((event) => event.atMs <= atMs);
  const seen = { ...sources, timeline };
  const groups = new Set(timeline.flatMap((event) => (event.kind === 'record' ? event.group : [])));
  const records = [...groups].flatMap((group) => controllerRecordAt(timeline, group, atMs) ?? []);
  const found = [missingMaster, unrecordedEpoch, staleRoutes, replicaFaults].flatMap((find) =>
    records.flatMap((record) => find(record, seen)),
  );
  return [...exits(timeline), ...found].map(({ text, role, evidence }) => ({ atMs, text, role, evidence }));
}

function isRunning(timeline: readonly TimedEvent[], name: string): boolean {
  return ['serves', 'SIGCONT'].includes(processEvents(timeline, name).at(-1)?.what ?? '');
}

function exits(timeline: readonly TimedEvent[]): StorySentence[] {
  const names = new Set(timeline.flatMap((event) => (event.kind === 'process' ? event.process : [])));
  return [...names].flatMap((name) => {
    const [last, previous] = processEvents(timeline, name).reverse();
    if (last?.isExit !== true || previous?.what.startsWith('SIG')) return [];
    return sentenceFromEvidence(
      eventEntry(last, timeline),
      'fact',
      `${name} has exited without a signal from the lab (${last.what}).`,
    );
  });
}

function missingMaster(
  record: TimedEvent<ControllerRecordEvent>,
  { timeline, failure }: StorySources,
): StorySentence[] {
  const { master, inSync, group } = record;
  const running = inSync.filter((name) => name !== master && isRunning(timeline, name));
  const candidates =
    running.length === 0
      ? `No ${master === null ? '' : 'other '}member of the SyncStateSet ${syncStateSetText(inSync)} is running.`
      : `${running.join(' and ')} is running and in the SyncStateSet, but has not been elected.`;
  const evidence = eventEntry(record, timeline);
  if (master === null)
    return [sentenceFromEvidence(evidence, 'fact', `The controllers have no master for ${group}. ${candidates}`)];
  const last = processEvents(timeline, master).at(-1);
  if (last === undefined || isRunning(timeline, master) || failure.atMs - last.atMs < transientMs) return [];
  const absence = `has ${last.what === 'SIGSTOP' ? 'been paused' : 'not been serving'} for ${secondsText(failure.atMs - last.atMs)}`;
  const text = `The controllers were last seen with the master ${master}, which ${absence}. ${candidates}`;
  return [sentenceFromEvidence(evidence, 'fact', text)];
}

function unrecordedEpoch(
  record: TimedEvent<ControllerRecordEvent>,
  { replicas, timeline, failure }: StorySources,
): StorySentence[] {
  const { master, masterEpoch } = record;
  const state = replicas.find(({ broker }) => broker === master)?.states.findLast(({ atMs }) => atMs <= failure.atMs);
  const lastEpoch = state?.epochs.at(-1)?.epoch ?? Infinity;
  if (state === undefined || lastEpoch >= masterEpoch || state.fromMs - record.atMs < transientMs) return [];
  if (!isRunning(timeline, master!)) return [];
  const text = `${master} is the controllers’ master in epoch ${masterEpoch}, but its own list of epochs ends with epoch ${lastEpoch}.`;
  return [sentenceFromEvidence(state.evidence, 'fact', text)];
}

function staleRoutes(record: TimedEvent<ControllerRecordEvent>, { timeline, failure }: StorySources): StorySentence[] {
  const { master, group } = record;
  if (master === null || !isRunning(timeline, master) || failure.atMs - record.atMs < transientMs) return [];
  const routes = timeline.filter((event) => event.kind === 'route').filter((route) => route.group === group);
  const latest = new Map(routes.map((route) => [route.namesrv, route]));
  return [...latest.values()].flatMap((route) => {
    if (route.master === master || !isRunning(timeline, route.namesrv)) return [];
    const text = `${route.namesrv} routes clients to ${route.master ?? 'no master'}, but the controllers’ master is ${master}.`;
    return sentenceFromEvidence(eventEntry(route, timeline), 'fact', text);
  });
}

function replicaFaults(
  record: TimedEvent<ControllerRecordEvent>,
  { replicas, timeline, entries, failure }: StorySources,
): StorySentence[] {
  const { group, master, inSync } = record;
  if (master === null || !isRunning(timeline, master) || failure.atMs - record.atMs < transientMs) return [];
  const statesOf = (name: string) =>
    replicas.find(({ broker }) => broker === name)?.states.filter(({ atMs }) => atMs <= failure.atMs) ?? [];
  const masterState = statesOf(master).at(-1);
  const members = Object.keys(controllerRecordsOfGroup(timeline, group).at(-1)!.ids ?? {});
  const slaves = members.filter((name) => name !== master && isRunning(timeline, name));
  return slaves.flatMap((name) => {
    const states = statesOf(name);
    const fault = masterState === undefined ? null : logFault(states, masterState);
    const isMember = inSync.includes(name);
    if (isMember && fault === null) return [];
    const membership = isMember
      ? 'and is in the SyncStateSet.'
      : `but is not in the SyncStateSet.${timeWithoutFaultText(name, timeline, failure.atMs)}`;
    const text = `${name} is running, ${membership}${fault ?? ''}`;
    const evidence = fault === null ? eventEntry(record, timeline) : states.at(-1)!.evidence;
    return [sentenceFromEvidence(evidence, 'fact', text)].concat(silence(name, entries, failure.atMs));
  });
}

/**
 * Returns a sentence if a replica has logged nothing for a long time. That is evidence too, because a replica that
 * retries logs its attempts.
 */
function silence(name: string, entries: readonly MergedLogEntry[], nowMs: number): StorySentence[] {
  const last = entries.findLast(({ source, atMs }) => source === name && atMs <= nowMs);
  if (last === undefined || nowMs - last.atMs < silentMs) return [];
  const line =
    typeof last.fields?.msg === 'string' ? last.fields.msg : truncateWithEllipsis(last.text.split('\n')[0]!, 120);
  return [
    sentenceFromEvidence(
      last,
      'fact',
      `${name} has logged nothing for ${secondsText(nowMs - last.atMs)}, since “${line}”.`,
    ),
  ];
}

/**
 * Returns a sentence that says how long a server and its links have been free of injected faults. Empty while any of
 * them has a fault.
 */
function timeWithoutFaultText(name: string, timeline: readonly TimedEvent[], nowMs: number): string {
  const ofLinks = faultPeriods(timeline).filter(({ servers, exitMs }) => servers.includes(name) && exitMs === null);
  const sinceMs = Math.max(processEvents(timeline, name).at(-1)!.atMs, ...ofLinks.map(({ untilMs }) => untilMs));
  return sinceMs > nowMs ? '' : ` It has had no fault for ${secondsText(nowMs - sinceMs)}.`;
}

function logFault(states: readonly LogState[], master: LogState): string | null {
  const slave = states.at(-1);
  if (slave === undefined) return null;
  const lastChange = states.findLastIndex(({ endOffset }) => endOffset !== slave.endOffset) + 1;
  const stillMs = slave.atMs - states[lastChange]!.atMs;
  const conflict = slave.epochs.find(({ epoch, startOffset }) =>
    master.epochs.some((entry) => entry.epoch === epoch && entry.startOffset !== startOffset),
  );
  if (conflict !== undefined) {
    const { startOffset } = master.epochs.find(({ epoch }) => epoch === conflict.epoch)!;
    return ` Its epoch ${conflict.epoch} begins at ${offsetText(conflict.startOffset)}, but the master’s at ${offsetText(startOffset)}.`;
  }
  if (stillMs < transientMs) return null;
  const lastEpoch = slave.epochs.at(-1)?.epoch ?? Infinity;
  const sharedEnd = master.epochs.find(({ epoch }) => epoch > lastEpoch)?.startOffset ?? master.endOffset;
  if (slave.endOffset > sharedEnd)
    return ` Its log has ${countWithNoun(slave.endOffset - sharedEnd, 'byte')} of epoch ${lastEpoch} that the master lacks, and has not truncated them.`;
  if (slave.endOffset === master.endOffset) return null;
  return ` Its log is ${countWithNoun(master.endOffset - slave.endOffset, 'byte')} behind the master’s, and has not grown for ${secondsText(stillMs)}.`;
}
