import type { RunSettings } from '../../lab/settings/run-settings.ts';
import type { ScenarioResult } from '../report/types.ts';
import type { Asked } from './asked.ts';
import type { Selected } from './step-library.ts';
import type { WrongStep } from './wrong-steps.ts';

/** What the runner is told to do; it does one thing at a time. */
export type Order =
  | { readonly do: 'check'; readonly selected: Selected }
  | {
      readonly do: 'play';
      readonly selected: Selected;
      readonly parallel: number;
      readonly settings: RunSettings;
      /** Where the programs of Switchlab's own server are; null where it does not take part. */
      readonly programs: string | null;
      /** File that the messages of the run go to. */
      readonly messages: string;
    };

/** What it tells meanwhile, and at the end. */
export type RunnerMessage =
  | { readonly what: 'checked'; readonly wrong: readonly WrongStep[]; readonly asked: readonly Asked[] }
  /** A scenario begins, or has ended. */
  | { readonly what: 'begins' | 'ended'; readonly scenario: ScenarioResult }
  | { readonly what: 'played' }
  /** A full disk or a missing permission ends the runner. */
  | { readonly what: 'cannot go on'; readonly text: string };
