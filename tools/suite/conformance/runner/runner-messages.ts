import type { RunSettings } from '../../../lab/settings/run-settings.ts';
import type { PlacedStep } from '../selection/step-fit.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import type { StartedStep } from '../../report/messages.ts';
import type { ScenarioResult } from '../../report/types.ts';
import type { ScenarioPrerequisites } from '../selection/prerequisites.ts';
import type { ScenarioSelection } from './step-library.ts';
import type { UnmatchedStep } from '../steps/wrong-steps.ts';

/** A command to the runner process, which handles one at a time. */
export type RunnerCommand =
  | { readonly do: 'describe'; readonly scenarios: readonly DefinedScenario[] }
  | { readonly do: 'check'; readonly selected: ScenarioSelection }
  | {
      readonly do: 'play';
      readonly selected: ScenarioSelection;
      readonly parallel: number;
      readonly settings: RunSettings;
      /**
       * The parent's current environment, to which preparing the targets has added the bundled programs and Byteman
       * rules.
       */
      readonly env: NodeJS.ProcessEnv;
      /** The file to which the run's Cucumber messages are appended. */
      readonly messages: string;
    };

/** A message from the runner process: progress, or the result of a command. */
export type RunnerMessage =
  | {
      readonly what: 'checked';
      readonly wrong: readonly UnmatchedStep[];
      readonly asked: readonly ScenarioPrerequisites[];
    }
  | { readonly what: 'begins' | 'ended'; readonly scenario: ScenarioResult }
  | ({ readonly what: 'step' } & StartedStep)
  | { readonly what: 'described'; readonly traits: readonly (readonly PlacedStep[])[] }
  | { readonly what: 'played' }
  /** The runner is exiting because of a system error, such as a full disk or a missing permission. */
  | { readonly what: 'cannot go on'; readonly text: string };
