// Queries about what the steps of a stored runbook do. `steps.json` names only each step's verb; the effects are
// declared in the table of verbs.
import { type VerbEffects, editsFiles } from '../../../../lab/upgrade/effects.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import { effectsOfStoredVerb } from '../../../../lab/upgrade/verbs/verbs.ts';
import { type ServerSnapshot, hasWritePermission } from '../../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';

export type StoredStep = StepsFile['steps'][number];

/** Anything that has a verb: a step, or the rollback of a step. */
interface HasVerb {
  readonly verb: string;
}

/**
 * Returns the effects of a stored step's verb. A verb that this version of Switchlab does not know is assumed to
 * replace a store.
 */
export const storedEffects = ({ verb }: HasVerb): VerbEffects => effectsOfStoredVerb(verb) ?? { store: 'copies' };

/** A property of a running broker that steps switch without a restart. */
export interface LiveSwitch {
  /** Whether the property is on for this server; null if the broker does not report it. */
  readonly isOn: (server: ServerSnapshot) => boolean | null;
  /** Whether the property is on after a step; undefined if the step does not change it. */
  readonly after: (step: HasVerb) => boolean | undefined;
}

export const liveSwitches: readonly LiveSwitch[] = [
  {
    isOn: hasWritePermission,
    after(step) {
      const { writes } = storedEffects(step);
      return writes && writes === 'allows';
    },
  },
  {
    isOn: isFrozen,
    after(step) {
      const { appends } = storedEffects(step);
      return appends && appends === 'freezes';
    },
  },
];

/** Whether a master has been given the role SLAVE, which stops it from appending. */
export function isFrozen({ settings }: Pick<ServerSnapshot, 'settings'>): boolean | null {
  return settings && settings.get('brokerRole') === 'SLAVE' && settings.get('brokerId') === '0';
}

export const isStopStep = (step: HasVerb): boolean => storedEffects(step).process === 'stops';

export const isLaunchStep = (step: HasVerb): boolean => storedEffects(step).process === 'starts';

/**
 * Whether a step starts its servers and leaves them running. This excludes a step that launches a server only to show
 * that it refuses to start on its store.
 */
export const isSuccessfulStartStep = (step: StoredStep): boolean =>
  isLaunchStep(step) && !step.after.includes('does not serve');

export const forbidsWrites = (step: HasVerb): boolean => storedEffects(step).writes === 'forbids';

export const allowsWrites = (step: HasVerb): boolean => storedEffects(step).writes === 'allows';

export const switchesRelease = (step: HasVerb): boolean => storedEffects(step).files === 'switches release';

export const awaitsCondition = (step: HasVerb): boolean => storedEffects(step).waits === 'until condition';

/** The condition that shows when a step is done: the one that it waits for, or the result of an election. */
export function awaitedCondition(step: StoredStep): Condition | null {
  if (storedEffects(step).record === 'elects') return 'elected';
  return awaitsCondition(step) ? step.condition : null;
}

/** Whether the effect of a step shows in a cluster snapshot. */
export function changesServerState(step: StoredStep): boolean {
  return isStopStep(step) || isSuccessfulStartStep(step) || liveSwitches.some(({ after }) => after(step) !== undefined);
}

/** Whether a step changes what a server reads at its next start: its release or its configuration. */
export const isFileEditStep = (step: HasVerb): boolean => editsFiles(storedEffects(step));

export const changesAccounts = (step: HasVerb): boolean => storedEffects(step).accounts !== undefined;

export const usesStore = (step: HasVerb): boolean => storedEffects(step).store !== undefined;

/**
 * Whether a step replaces the commit log, so that offsets from before the step cannot be compared with those after it.
 */
export function replacesLog(step: HasVerb): boolean {
  const { store } = storedEffects(step);
  return store !== undefined && store !== 'backs up' && store !== 'deletes files';
}

/** The servers that run after step `number`, if the steps were run in their order; 0 means before the first step. */
export function serversRunningAfterStep({ servers, steps }: StepsFile, number: number): Set<string> {
  const running = new Set(servers.flatMap(({ name, runs }) => (runs ? [name] : [])));
  for (const step of steps.slice(0, number))
    for (const name of step.servers)
      if (isStopStep(step)) running.delete(name);
      else if (isSuccessfulStartStep(step)) running.add(name);
  return running;
}

export function equalOrUnknown<T>(expected: T | null, seen: T | null): boolean {
  return expected === null || seen === null || expected === seen;
}
