// The steps and the timeline as entries of the merged log.
import { type FaultName, faults } from '../../../lab/faults/faults.ts';
import type { ProcessEvent, Timed } from '../../../lab/judge/history/events.ts';
import { linkWords } from '../lanes.ts';
import { setText } from '../text/replica-words.ts';
import type { ScenarioResult, StepResult } from '../types.ts';
import { type Entry, labSource } from './entry.ts';

/** The run's record of the steps, as seen from a scenario's folder. */
const stepsFile = '../../report.json';

export function labEntry(file: string, line: number, atMs: number, text: string): Entry {
  return { source: labSource, file, line, atMs, level: 'info', text };
}

export function eventEntry(event: Timed, timeline: readonly Timed[]): Entry {
  return labEntry('timeline.ndjson', timeline.indexOf(event) + 1, event.atMs, eventText(event));
}

export function stepEntry(step: StepResult, { steps }: ScenarioResult): Entry {
  const text = `Step: ${step.keyword} ${step.text}`;
  return labEntry(stepsFile, steps.indexOf(step) + 1, step.endedMs - step.durationMs, text);
}

export function failureEntry(atMs: number, text: string): Entry {
  return { ...labEntry(stepsFile, 0, atMs, text), level: 'error' };
}

export function labEntries(scenario: ScenarioResult, timeline: readonly Timed[]): Entry[] {
  const steps = scenario.steps.filter(({ kind, status }) => kind !== 'Hook' && status !== 'SKIPPED');
  return [...steps.map((step) => stepEntry(step, scenario)), ...timeline.map((event) => eventEntry(event, timeline))];
}

function eventText(event: Timed): string {
  switch (event.kind) {
    case 'fault': {
      const fault = faults[event.fault as FaultName] as (typeof faults)[FaultName] | undefined;
      if (event.what === 'mended') return `The fault “${event.fault}” of ${event.server} ends.`;
      return `${event.server} ${fault === undefined ? `has the fault “${event.fault}”` : `${fault.what} (${fault.how})`}.`;
    }
    case 'process':
      return `${event.process} ${processWords(event)}.`;
    case 'link':
      return `The link from ${event.link.join(' to ')} ${linkWords(event.what).sentence}.`;
    case 'route':
      return `${event.namesrv} routes ${event.group} to ${event.master === null ? 'no master' : `the master ${event.master}`}; slaves: ${event.slaves.join(', ') || 'none'}.`;
    case 'record':
      return `${event.controller} has ${event.master === null ? 'no master' : `the master ${event.master}`} in epoch ${event.masterEpoch}, and the SyncStateSet ${setText(event.inSync)}.`;
    case 'claim':
      return `${event.broker} says that it is master in epoch ${event.masterEpoch}.`;
    default:
      return `An operator sends ${event.operator} for ${event.group}.`;
  }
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
  return processStates[what] ?? `${isExit ? 'has' : 'gets'} ${what}`;
}
