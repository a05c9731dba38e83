import { type ServerSnapshot, takesWrites } from '../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../runbook/steps-file.ts';

export type StoredStep = StepsFile['steps'][number];

/** A property of a running broker that steps switch without a restart. */
export interface LiveSwitch {
  /** Null if the broker does not show it. */
  readonly isOn: (server: ServerSnapshot) => boolean | null;
  /** Its state after each verb that changes it. */
  readonly after: Readonly<Record<string, boolean>>;
}

export const liveSwitches: readonly LiveSwitch[] = [
  { isOn: takesWrites, after: { 'forbid writes': false, 'suspend writes': false, 'allow writes': true } },
  { isOn: isFrozen, after: { freeze: true, unfreeze: false } },
];

/** Whether a master has been given the role SLAVE, which stops it from appending. */
export function isFrozen({ settings }: Pick<ServerSnapshot, 'settings'>): boolean | null {
  return settings && settings.get('brokerRole') === 'SLAVE' && settings.get('brokerId') === '0';
}

/** Whether a step leaves its servers running. A plan can also start a server to show that it refuses its store. */
export const starts = ({ verb, after }: StoredStep): boolean => verb === 'start' && !after.includes('does not serve');

/** Whether the effect of a step shows in a cluster snapshot. */
export function changesServerState(step: StoredStep): boolean {
  return step.verb === 'stop' || starts(step) || liveSwitches.some(({ after }) => step.verb in after);
}

/** Whether a step changes what a server reads at its next start: its release or its configuration. */
export const isEdit = ({ verb }: StoredStep): boolean => ['upgrade', 'set', 'unset', 'restore'].includes(verb);

export const changesAccounts = ({ verb }: Pick<StoredStep, 'verb'>): boolean =>
  ['add accounts', 'copy accounts', 'copy users', 'copy rules'].includes(verb);

/** Whether a step works on a store. Any verb that `follow` does not know is treated as such a step. */
export const usesStore = (step: StoredStep): boolean =>
  step.condition === null &&
  !isEdit(step) &&
  !changesAccounts(step) &&
  !['start', 'pause', 'mqadmin', 'run', 'elect', 'load'].includes(step.verb) &&
  !changesServerState(step);

/** Whether offsets from before the step say nothing about the commit log after it. */
export const replacesLog = (step: StoredStep): boolean => usesStore(step) && !['keep', 'delete'].includes(step.verb);

/** The servers that run after step `number`, if the steps were run in their order; 0 means before the first step. */
export function runningAfter({ servers, steps }: StepsFile, number: number): Set<string> {
  const running = new Set(servers.flatMap(({ name, runs }) => (runs ? [name] : [])));
  for (const step of steps.slice(0, number))
    for (const name of step.servers)
      if (step.verb === 'stop') running.delete(name);
      else if (starts(step)) running.add(name);
  return running;
}

export function equalOrUnknown<T>(expected: T | null, seen: T | null): boolean {
  return expected === null || seen === null || expected === seen;
}
