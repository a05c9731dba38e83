// What a step does. Each verb declares it, and all other code asks for it here and never for the verb's name.
import type { Settings } from '../../base/input/settings-file.ts';
import type { Condition } from './conditions/condition.ts';

/** The effects that a verb has with any argument. A missing key means that it has none of that kind. */
export interface VerbEffects {
  readonly process?: 'stops' | 'starts';
  /**
   * The permission of a running broker. `forbids` and `allows` also change its file, whereas a restart ends `suspends`.
   */
  readonly writes?: 'forbids' | 'suspends' | 'allows';
  /** Whether a running master appends its own messages, such as delayed ones. */
  readonly appends?: 'freezes' | 'resumes';
  /** What the next start reads. `completes` and `advises` become `sets`, with the keys that each broker lacks. */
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
  /** The controllers' record of the group. */
  readonly record?: 'elects' | 'deletes';
  readonly waits?: 'until condition' | 'checks condition' | 'for time';
  readonly command?: 'mqadmin' | 'shell';
  readonly fault?: 'injects' | 'ends';
  readonly switchesProducers?: true;
}

/** The effects that follow from a verb's argument. */
export interface ArgumentEffects {
  /** The release of the next start. */
  readonly release?: 'from' | 'to';
  readonly setKeys?: Settings;
  readonly removedKeys?: readonly string[];
  readonly condition?: Condition;
  readonly pauseSeconds?: number;
  readonly adminArguments?: readonly string[];
  readonly shellCommand?: string | readonly string[];
  /** Paths or patterns below the store. */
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
