// Implements `conformance --dry-run`, which finds the mistakes that can be detected without a server. It writes no file
// and installs no release.
import { PickleStepType } from '@cucumber/messages';
import { ScenarioError, SetupError } from '../../base/errors.ts';
import { displayPath, userWorkingFolder } from '../../base/paths/user-folder.ts';
import type { CommandResult } from '../../base/text/result.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { readProfile } from '../../lab/settings/profile.ts';
import { assertValidSettings } from '../../lab/settings/server-keys.ts';
import type { StepTraits } from '../../lab/settings/step-traits.ts';
import { readTopology } from '../../lab/settings/topology.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { readPlan } from '../../lab/upgrade/plan-file.ts';
import { readCheckedCluster } from '../user-cluster/checked-cluster.ts';
import { type DefinedScenario, cucumberPathsOf } from '../report/scenarios/scenario-ids.ts';
import { assertValidRequest, type ConformanceRequest, effectiveTagExpression } from './request.ts';
import { type DescribedScenario, describeScenarios } from './selection/describe.ts';
import { misplacedStepErrors, stepErrorText } from './selection/scenario-mistakes.ts';
import { planScenarios, selectScenarios } from './selection/select-scenarios.ts';
import { type StepDefinitionInfo, stepDefinitionsById, stepsWithTraits } from './runner/step-library.ts';
import { loadStepsWithoutRun } from './steps/step-list.ts';
import { findUnmatchedSteps, featureLocationText, renderUnmatchedStep } from './steps/wrong-steps.ts';

export interface DryRun {
  /**
   * The scenarios that would run. `place` is the location in a feature file, and is absent for a generated scenario.
   */
  readonly scenarios: readonly { readonly name: string; readonly place?: string }[];
  readonly notes: readonly string[];
}

/**
 * Checks the selected scenarios and the files that they name, without running them. Throws a `SetupError` that lists
 * every mistake.
 */
export async function dryRun(request: ConformanceRequest): Promise<DryRun> {
  const targets = parseTargets(request.target, request.guest, request.roles);
  const profile = readProfile(request.profile ?? targets.defaultProfile);
  const tags = effectiveTagExpression(request, targets);
  await assertValidRequest(request, targets, tags);
  const scenarios = planScenarios(await selectScenarios(request.features, tags), request.shard, profile.name);
  if (scenarios.length === 0) return { scenarios: [], notes: [] };
  const library = await loadStepsWithoutRun();
  const unmatched = await findUnmatchedSteps({ paths: cucumberPathsOf(scenarios) }, library);
  const mistakes = unmatched.map(renderUnmatchedStep);
  const release = targets.of('broker', 'new').rocketmq;
  const selection = describeScenarios(
    scenarios,
    scenarios.map((scenario) => stepsWithTraits(scenario, library)),
    profile,
  );
  const checks: ValueChecks = new Map();
  for (const scenario of selection) mistakes.push(...(await mistakesInValues(scenario, release, checks)));
  mistakes.push(...misplacedStepErrors(selection));
  if (mistakes.length > 0) throw new SetupError(mistakes.join('\n'));
  const ofUser = selection.filter(({ uri }) => !uri.startsWith('features/'));
  const unsupported = targets.of('broker', 'new').isReference ? [] : ofUser.flatMap(unsupportedSteps);
  const actions = [...stepDefinitionsById(library).values()].filter(({ keyword }) => keyword === 'When');
  return {
    scenarios: scenarios.map((scenario) => ({ name: scenario.name, place: featureLocationText(scenario) })),
    notes: [...unsupported, ...ofUser.flatMap((scenario) => actionsAfterThen(scenario, actions))],
  };
}

export function dryRunResult({ scenarios, notes }: DryRun): CommandResult {
  return {
    details: [scenarios.map(({ name, place }) => (place === undefined ? name : `${place}  ${name}`)).join('\n')],
    verdict: `${countWithNoun(scenarios.length, 'scenario')} would run. No server was started.`,
    evidence: notes,
    notTested: ['whether the servers start, and whether the steps pass'],
    next: [
      scenarios.length === 0
        ? 'Select other scenarios, or another --shard.'
        : 'Run the same command without --dry-run.',
    ],
  };
}

/** The check of each set of values. Most scenarios name the same few files, which are read only once. */
type ValueChecks = Map<string, Promise<void>>;

async function mistakesInValues(
  scenario: DescribedScenario,
  release: string | null,
  checks: ValueChecks,
): Promise<string[]> {
  const mistakes: string[] = [];
  for (const step of scenario.traits) {
    try {
      const values = JSON.stringify([step.topology, step.clusterFiles, step.plan, step.role, step.settings]);
      await checks.getOrInsertComputed(values, () => checkValues(step, release));
    } catch (thrown) {
      if (!(thrown instanceof SetupError || thrown instanceof ScenarioError)) throw thrown;
      mistakes.push(stepErrorText(scenario, step, thrown.message));
    }
  }
  return mistakes;
}

/** Checks the files and the settings that a step names. */
async function checkValues(traits: StepTraits, release: string | null): Promise<void> {
  const { topology, clusterFiles, plan, role, settings = {} } = traits;
  if (topology !== undefined) readTopology(...topology);
  if (plan !== undefined) readPlan(plan);
  if (clusterFiles !== undefined)
    await readCheckedCluster({
      base: userWorkingFolder(),
      path: displayPath(clusterFiles),
      sites: {},
      hosts: [],
      release,
    });
  if (role !== undefined) assertValidSettings(role, settings);
}

function unsupportedSteps(scenario: DescribedScenario): string[] {
  return scenario.traits.flatMap((step) =>
    step.whyOnlyOwn === undefined
      ? []
      : stepErrorText(scenario, step, `The result will be "unsupported". ${step.whyOnlyOwn}`),
  );
}

function actionsAfterThen(scenario: DefinedScenario, actions: readonly StepDefinitionInfo[]): string[] {
  return scenario.steps
    .filter(({ type, text }) => type === PickleStepType.OUTCOME && actions.some(({ fits }) => fits(text)))
    .map(
      ({ text }) =>
        `${featureLocationText(scenario)}: "${text}" follows Then, but is an action that the lab carries out. Write When.`,
    );
}
