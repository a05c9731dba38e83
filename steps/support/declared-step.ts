import { ScenarioError } from '../../tools/base/errors.ts';
import { mergeTraits, wrongModeText } from '../../tools/lab/settings/step-traits.ts';
import { explainMissingMaster } from '../../tools/lab/trial/missing-master.ts';
import { explainTooFewRunning } from '../../tools/lab/trial/taken-down.ts';
import type { StepDeclaration } from './traits.ts';
import type { SwitchlabWorld } from './world.ts';

export type StepFunction = (this: SwitchlabWorld, ...parameters: unknown[]) => unknown;

/**
 * Runs a step function, and applies the step's declared traits that need a running cluster. It checks that the
 * cluster's mode suits the step, and adds a likely cause to the step's error.
 */
export async function runStepWithTraits(
  world: SwitchlabWorld,
  step: StepFunction,
  { declared = {}, traits }: StepDeclaration,
  parameters: readonly unknown[],
): Promise<unknown> {
  if (!world.hasTrial) return await step.call(world, ...parameters);
  // Take only the step's own parameters, because Cucumber appends a callback to them.
  const values = [...parameters.slice(0, step.length), world.featureFolder] as never[];
  const all = mergeTraits(declared, traits?.(...values) ?? {});
  // Check the cluster's mode here as well. Generated scenarios are not validated before they run, because they skip any
  // step that does not apply.
  const wrongMode = wrongModeText(all, world.trial.mode);
  if (wrongMode !== null) throw new ScenarioError(wrongMode);
  try {
    return await step.call(world, ...parameters);
  } catch (thrown) {
    const explained = all.awaits === undefined ? thrown : explainMissingMaster(world.trial, all.awaits, thrown);
    throw explainTooFewRunning(world.trial, all.asks ?? [], explained);
  }
}
