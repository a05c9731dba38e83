import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import type { ScriptStep } from '../../../lab/upgrade/script/script.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { buildStepsFile, type StepsFile } from '../runbook/steps-file.ts';

const lists = 'mistakes dangers risks decisions changes preparation verification beforeRollback cleanup backWarnings';
const nothingAround = {
  ...Object.fromEntries(lists.split(' ').map((name) => [name, []])),
  settlement: { accepted: [] },
};

/** A runbook that has only its numbered steps. */
export function plainStepsFile(
  upgrade: { plan: UpgradePlan; from: Target; to: Target },
  script: readonly ScriptStep[],
): StepsFile {
  return { ...buildStepsFile(upgrade, script, null, nothingAround as never), changes: null };
}
