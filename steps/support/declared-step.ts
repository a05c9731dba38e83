import { ScenarioError } from '../../tools/base/errors.ts';
import { mergeTraits, wrongModeText } from '../../tools/lab/settings/step-traits.ts';
import { explainMissingMaster } from '../../tools/lab/trial/missing-master.ts';
import { explainNobodyToAsk } from '../../tools/lab/trial/taken-down.ts';
import type { Declaration } from './traits.ts';
import type { SwitchlabWorld } from './world.ts';

export type StepFunction = (this: SwitchlabWorld, ...parameters: unknown[]) => unknown;

/** Runs a step, and applies those of its traits that need the running cluster. */
export async function runAsDeclared(
  world: SwitchlabWorld,
  step: StepFunction,
  { declared = {}, traits }: Declaration,
  parameters: readonly unknown[],
): Promise<unknown> {
  if (!world.hasTrial) return await step.call(world, ...parameters);
  // Cucumber appends a callback to the parameters.
  const values = [...parameters.slice(0, step.length), world.featureFolder] as never[];
  const all = mergeTraits(declared, traits?.(...values) ?? {});
  // Generated scenarios are not checked before their run, because they skip the steps that do not fit.
  const wrongMode = wrongModeText(all, world.trial.mode);
  if (wrongMode !== null) throw new ScenarioError(wrongMode);
  try {
    return await step.call(world, ...parameters);
  } catch (thrown) {
    const explained = all.awaits === undefined ? thrown : explainMissingMaster(world.trial, all.awaits, thrown);
    throw explainNobodyToAsk(world.trial, all.asks ?? [], explained);
  }
}
