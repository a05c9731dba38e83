// What was amiss in the cluster when a check failed, according to the lab's last observations.
import { counted, secondsText } from '../../../base/text/units.ts';
import type { RecordEvent, Timed } from '../../../lab/judge/history/events.ts';
import { faultPeriods } from '../../../lab/judge/history/fault-periods.ts';
import { recordsOf } from '../../../lab/judge/history/master-terms.ts';
import type { Entry } from '../logs/entry.ts';
import { shortened } from '../text/readable-json.ts';
import { eventEntry } from '../logs/lab-entries.ts';
import { offsetText, setText } from '../text/replica-words.ts';
import { processEvents, recordAt } from './happenings.ts';
import type { LogState } from './replica-logs.ts';
import { type Sentence, sentenceOn, type StorySources } from './story.ts';

/** Anything may differ for this long while a cluster changes. */
const transientMs = 1500;
const silentMs = 10_000;

/** The sentences have the time of the failure. */
export function clusterFaults(sources: StorySources): Sentence[] {
  const { atMs } = sources.failure;
  const timeline = sources.timeline.filter((event) => event.atMs <= atMs);
  const seen = { ...sources, timeline };
  const groups = new Set(timeline.flatMap((event) => (event.kind === 'record' ? event.group : [])));
  const records = [...groups].flatMap((group) => recordAt(timeline, group, atMs) ?? []);
  const found = [missingMaster, unrecordedEpoch, staleRoutes, replicaFaults].flatMap((find) =>
    records.flatMap((record) => find(record, seen)),
  );
  return [...exits(timeline), ...found].map(({ text, role, evidence }) => ({ atMs, text, role, evidence }));
}

function isRunning(timeline: readonly Timed[], name: string): boolean {
  return ['serves', 'SIGCONT'].includes(processEvents(timeline, name).at(-1)?.what ?? '');
}

function exits(timeline: readonly Timed[]): Sentence[] {
  const names = new Set(timeline.flatMap((event) => (event.kind === 'process' ? event.process : [])));
  return [...names].flatMap((name) => {
    const [last, previous] = processEvents(timeline, name).reverse();
    if (last?.isExit !== true || previous?.what.startsWith('SIG')) return [];
    return sentenceOn(
      eventEntry(last, timeline),
      'fact',
      `${name} has exited without a signal from the lab (${last.what}).`,
    );
  });
}

function missingMaster(record: Timed<RecordEvent>, { timeline, failure }: StorySources): Sentence[] {
  const { master, inSync, group } = record;
  const running = inSync.filter((name) => name !== master && isRunning(timeline, name));
  const candidates =
    running.length === 0
      ? `No ${master === null ? '' : 'other '}member of the SyncStateSet ${setText(inSync)} is running.`
      : `${running.join(' and ')} is running and in the SyncStateSet, but has not been elected.`;
  const evidence = eventEntry(record, timeline);
  if (master === null)
    return [sentenceOn(evidence, 'fact', `The controllers have no master for ${group}. ${candidates}`)];
  const last = processEvents(timeline, master).at(-1);
  if (last === undefined || isRunning(timeline, master) || failure.atMs - last.atMs < transientMs) return [];
  const absence = `has ${last.what === 'SIGSTOP' ? 'been paused' : 'not been serving'} for ${secondsText(failure.atMs - last.atMs)}`;
  const text = `The controllers were last seen with the master ${master}, which ${absence}. ${candidates}`;
  return [sentenceOn(evidence, 'fact', text)];
}

function unrecordedEpoch(record: Timed<RecordEvent>, { replicas, timeline, failure }: StorySources): Sentence[] {
  const { master, masterEpoch } = record;
  const state = replicas.find(({ broker }) => broker === master)?.states.findLast(({ atMs }) => atMs <= failure.atMs);
  const lastEpoch = state?.epochs.at(-1)?.epoch ?? Infinity;
  if (state === undefined || lastEpoch >= masterEpoch || state.fromMs - record.atMs < transientMs) return [];
  if (!isRunning(timeline, master!)) return [];
  const text = `${master} is the controllers’ master in epoch ${masterEpoch}, but its own list of epochs ends with epoch ${lastEpoch}.`;
  return [sentenceOn(state.evidence, 'fact', text)];
}

function staleRoutes(record: Timed<RecordEvent>, { timeline, failure }: StorySources): Sentence[] {
  const { master, group } = record;
  if (master === null || !isRunning(timeline, master) || failure.atMs - record.atMs < transientMs) return [];
  const routes = timeline.filter((event) => event.kind === 'route').filter((route) => route.group === group);
  const latest = new Map(routes.map((route) => [route.namesrv, route]));
  return [...latest.values()].flatMap((route) => {
    if (route.master === master || !isRunning(timeline, route.namesrv)) return [];
    const text = `${route.namesrv} routes clients to ${route.master ?? 'no master'}, but the controllers’ master is ${master}.`;
    return sentenceOn(eventEntry(route, timeline), 'fact', text);
  });
}

function replicaFaults(record: Timed<RecordEvent>, { replicas, timeline, entries, failure }: StorySources): Sentence[] {
  const { group, master, inSync } = record;
  if (master === null || !isRunning(timeline, master) || failure.atMs - record.atMs < transientMs) return [];
  const statesOf = (name: string) =>
    replicas.find(({ broker }) => broker === name)?.states.filter(({ atMs }) => atMs <= failure.atMs) ?? [];
  const masterState = statesOf(master).at(-1);
  const members = Object.keys(recordsOf(timeline, group).at(-1)!.ids ?? {});
  const slaves = members.filter((name) => name !== master && isRunning(timeline, name));
  return slaves.flatMap((name) => {
    const states = statesOf(name);
    const fault = masterState === undefined ? null : logFault(states, masterState);
    const isMember = inSync.includes(name);
    if (isMember && fault === null) return [];
    const membership = isMember
      ? 'and is in the SyncStateSet.'
      : `but is not in the SyncStateSet.${calmText(name, timeline, failure.atMs)}`;
    const text = `${name} is running, ${membership}${fault ?? ''}`;
    const evidence = fault === null ? eventEntry(record, timeline) : states.at(-1)!.evidence;
    return [sentenceOn(evidence, 'fact', text)].concat(silence(name, entries, failure.atMs));
  });
}

/** A replica that retries logs its attempts, so a long silence is evidence too. */
function silence(name: string, entries: readonly Entry[], nowMs: number): Sentence[] {
  const last = entries.findLast(({ source, atMs }) => source === name && atMs <= nowMs);
  if (last === undefined || nowMs - last.atMs < silentMs) return [];
  const line = typeof last.fields?.msg === 'string' ? last.fields.msg : shortened(last.text.split('\n')[0]!, 120);
  return [
    sentenceOn(last, 'fact', `${name} has logged nothing for ${secondsText(nowMs - last.atMs)}, since “${line}”.`),
  ];
}

/** Says for how long the lab has left a server and its links alone. Empty while one of them has a fault. */
function calmText(name: string, timeline: readonly Timed[], nowMs: number): string {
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
    return ` Its log has ${counted(slave.endOffset - sharedEnd, 'byte')} of epoch ${lastEpoch} that the master lacks, and has not truncated them.`;
  if (slave.endOffset === master.endOffset) return null;
  return ` Its log is ${counted(master.endOffset - slave.endOffset, 'byte')} behind the master’s, and has not grown for ${secondsText(stillMs)}.`;
}
