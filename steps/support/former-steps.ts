import { globSync } from 'node:fs';
import path from 'node:path';
import { defineStep, supportCodeLibraryBuilder } from '@cucumber/cucumber';
import { moduleExtension } from '../../tools/base/paths/project-root.ts';
import { formerSteps, translateFormerStep } from '../../tools/lab/settings/former-steps.ts';
import { runStepWithTraits, type StepFunction } from './declared-step.ts';
import './params.ts';
import type { SwitchlabWorld } from './world.ts';

// Keeps features written for earlier versions working. `matrix/former-steps.yaml` maps each old step text to the
// current steps that replace it.

const folder = path.join(import.meta.dirname, '..');
for (const file of globSync(`*.steps${moduleExtension}`, { cwd: folder })) await import(path.join(folder, file));

const { stepDefinitions: present, undefinedParameterTypes } = supportCodeLibraryBuilder.buildStepDefinitions();
if (undefinedParameterTypes.length > 0)
  throw new Error(`Steps use undefined parameter types: ${JSON.stringify(undefinedParameterTypes)}`);

async function runStep(world: SwitchlabWorld, sentence: string): Promise<void> {
  for (const { expression, unwrappedCode, options } of present) {
    const parameters = expression.match(sentence)?.map((argument) => argument.getValue(world));
    if (parameters === undefined) continue;
    return void (await runStepWithTraits(
      world,
      unwrappedCode as StepFunction,
      options.wrapperOptions ?? {},
      parameters,
    ));
  }
  throw new Error(`matrix/former-steps.yaml refers to the step "${sentence}", which does not exist.`);
}

for (const [former] of formerSteps()) {
  const runAll = async function (this: SwitchlabWorld) {
    for (const sentence of translateFormerStep(former, this.sentence)) await runStep(this, sentence);
  };
  // Cucumber requires the function's arity to equal the number of parameters in the step text.
  Object.defineProperty(runAll, 'length', { value: former.match(/\{[^}]*\}/g)?.length ?? 0 });
  defineStep(former, { wrapperOptions: { former: true } }, runAll);
}
