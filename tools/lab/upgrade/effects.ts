// The effects of a plan step. Each verb declares its effects, and all other code tests those effects, never the verb's
// name.
import type { Settings } from '../../base/input/settings-file.ts';
import type { Condition } from './conditions/condition.ts';

/**
 * The effects that a verb has regardless of its argument. A missing key means that the verb has no effect of that kind.
 */
export interface VerbEffects {
  readonly process?: 'stops' | 'starts';
  /** The server is meant to stay stopped. */
  readonly retires?: true;
  /**
   * How the verb changes a running broker's write permission. `forbids` and `allows` also change the broker's
   * configuration file, whereas `suspends` lasts only until a restart.
   */
  readonly writes?: 'forbids' | 'suspends' | 'allows';
  /**
   * Whether the verb stops or resumes the messages that a running master appends by itself, such as delayed messages
   * that become due.
   */
  readonly appends?: 'freezes' | 'resumes';
  /**
   * How the verb changes the release or configuration that the server uses at its next start. `completes` and `advises`
   * are turned into `sets`, with the keys that each broker lacks.
   */
  readonly files?: 'switches release' | 'sets' | 'removes' | 'restores' | 'completes' | 'advises';
  readonly accounts?: 'edits files' | 'copies files' | 'copies to broker';
  readonly store?:
    | 'backs up'
    | 'empties'
    | 'deletes files'
    | 'copies'
    | 'seeds'
    | 'converts'
    | 'reverts conversion'
    | 'renames backup'
    | 'renames epochs';
  /** How the verb changes the controllers' record of the broker group. */
  readonly record?: 'elects' | 'deletes';
  readonly waits?: 'until condition' | 'checks condition' | 'for time';
  readonly command?: 'mqadmin' | 'shell';
  readonly fault?: 'injects' | 'ends';
  readonly switchesProducers?: true;
}

/** The effects that follow from a verb's argument. */
export interface ArgumentEffects {
  /** The release that the server runs at its next start. */
  readonly release?: 'from' | 'to';
  readonly setKeys?: Settings;
  readonly removedKeys?: readonly string[];
  readonly condition?: Condition;
  readonly pauseSeconds?: number;
  readonly adminArguments?: readonly string[];
  readonly shellCommand?: string | readonly string[];
  /** The files that the step removes, as paths or patterns below the store folder. */
  readonly removedFiles?: { readonly only: readonly string[] } | { readonly except: readonly string[] };
  readonly copy?: { readonly from: 'master' | 'old master' | 'kept'; readonly only?: readonly string[] | undefined };
  readonly kills?: boolean;
  readonly hasProducers?: boolean;
}

export type Effects = VerbEffects & ArgumentEffects;

/** Whether a step changes the release or the configuration of the next start. */
export const editsFiles = ({ files }: VerbEffects): boolean => files !== undefined;

export const changesProcess = ({ process }: VerbEffects): boolean => process !== undefined;

/** Whether a step replaces a commit log. Copying selected files does not. */
export function replacesLog({ store, copy }: Effects): boolean {
  if (store === 'copies') return copy?.only === undefined;
  return store === 'empties' || store === 'converts' || store === 'reverts conversion';
}

/** The keys that a step sets or removes. */
export function changedKeys({ setKeys = {}, removedKeys = [] }: Effects): string[] {
  return [...Object.keys(setKeys), ...removedKeys];
}
