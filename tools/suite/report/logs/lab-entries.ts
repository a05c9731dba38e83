// Converts a scenario's steps and timeline events into entries of the merged log.
import { failpointFaultNames } from '../../../lab/faults/failpoint-faults.ts';
import { type FaultName, faults } from '../../../lab/faults/faults.ts';
import type { FaultEvent, ProcessEvent, TimedEvent } from '../../../lab/judge/history/events.ts';
import { linkStateTexts } from '../lanes.ts';
import { syncStateSetText } from '../text/replica-words.ts';
import type { ScenarioResult, StepResult } from '../types.ts';
import { type MergedLogEntry, labSource } from './entry.ts';

/** The file that records the steps, relative to a scenario's folder. */
const stepsFile = '../../report.json';

export function labEntry(file: string, line: number, atMs: number, text: string): MergedLogEntry {
  return { source: labSource, file, line, atMs, level: 'info', text };
}

export function eventEntry(event: TimedEvent, timeline: readonly TimedEvent[]): MergedLogEntry {
  return labEntry('timeline.ndjson', timeline.indexOf(event) + 1, event.atMs, eventText(event));
}

export function stepEntry(step: StepResult, { steps }: ScenarioResult): MergedLogEntry {
  const text = `Step: ${step.keyword} ${step.text}`;
  return labEntry(stepsFile, steps.indexOf(step) + 1, step.endedMs - step.durationMs, text);
}

export function failureEntry(atMs: number, text: string): MergedLogEntry {
  return { ...labEntry(stepsFile, 0, atMs, text), level: 'error' };
}

export function labEntries(scenario: ScenarioResult, timeline: readonly TimedEvent[]): MergedLogEntry[] {
  const steps = scenario.steps.filter(({ kind, status }) => kind !== 'Hook' && status !== 'SKIPPED');
  return [...steps.map((step) => stepEntry(step, scenario)), ...timeline.map((event) => eventEntry(event, timeline))];
}

function eventText(event: TimedEvent): string {
  switch (event.kind) {
    case 'fault':
      return faultText(event);
    case 'process':
      return `${event.process} ${processWords(event)}.`;
    case 'link':
      return `The link from ${event.link.join(' to ')} ${linkStateTexts(event.what).sentence}.`;
    case 'route':
      return `${event.namesrv} routes ${event.group} to ${event.master === null ? 'no master' : `the master ${event.master}`}; slaves: ${event.slaves.join(', ') || 'none'}.`;
    case 'record':
      return `${event.controller} has ${event.master === null ? 'no master' : `the master ${event.master}`} in epoch ${event.masterEpoch}, and the SyncStateSet ${syncStateSetText(event.inSync)}.`;
    case 'claim':
      return `${event.broker} says that it is master in epoch ${event.masterEpoch}.`;
    default:
      return `An operator sends ${event.operator} for ${event.group}.`;
  }
}

/** The faults whose `how` adds nothing to their `what`. */
const plainFaults: ReadonlySet<string> = new Set(['killed', 'terminated', 'paused', ...failpointFaultNames]);

function faultText({ server, fault, what }: FaultEvent): string {
  if (what === 'mended') return `The fault “${fault}” of ${server} ends.`;
  if (!Object.hasOwn(faults, fault)) return `${server} gets the fault “${fault}”.`;
  const known = faults[fault as FaultName];
  return `${server} ${known.what}${plainFaults.has(fault) ? '' : ` (${known.how})`}.`;
}

const processStates: Readonly<Record<string, string>> = {
  started: 'starts',
  serves: 'is ready',
  SIGKILL: 'is killed (SIGKILL)',
  SIGTERM: 'is terminated (SIGTERM)',
  SIGSTOP: 'is paused (SIGSTOP)',
  SIGCONT: 'resumes (SIGCONT)',
};

function processWords({ what, isExit }: ProcessEvent): string {
  return processStates[what] ?? (isExit ? `has exited (${what})` : `gets ${what}`);
}
