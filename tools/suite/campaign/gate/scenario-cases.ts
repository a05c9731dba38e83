import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { locationKey } from '../../../lab/settings/endings.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';
import { assessorOf } from '../../conformance/verdict/assess-results.ts';
import { pinnedEnding } from '../../../lab/settings/endings.ts';
import { chosenEndings } from '../../conformance/selection/ending-plan.ts';
import { type ConformanceRequest, tagsOf } from '../../conformance/request.ts';
import { selectScenarios } from '../../conformance/selection/select-scenarios.ts';
import { gateTag } from '../../report/gate-faults.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import type { Case } from './build-runs.ts';
import { observationOfRun, observationOfScenario } from './symptoms.ts';
import { seedOf } from './grid.ts';

export type RequestedBuild = Pick<ConformanceRequest, 'target' | 'fixes' | 'knownFailing'>;

/** The `conformance` command that runs one scenario on the tested build. */
export type ScenarioCommand = (
  id: string,
  options: { seed: number; ending: string; profile: string; simulated?: true },
) => string;

/** Both builds need the same profile, although their targets can have different defaults. */
const profile = 'tuned';
const plain = { guest: null, roles: {}, client: null, labDefect: null, isSimulated: true, profile } as const;
const keywords: Readonly<Record<string, string>> = { Context: 'Given', Action: 'When', Outcome: 'Then' };

/** The gate's scenarios on one build, by id. */
export async function scenarioCases(build: RequestedBuild, command: ScenarioCommand): Promise<Map<string, Case>> {
  const targets = parseTargets(build.target);
  const request = {
    ...plain,
    ...build,
    features: ['features'],
    tags: gateTag,
    shard: null,
    name: null,
    parallel: null,
    seed: 0,
    confirm: false,
  };
  const assess = assessorOf(targets, request);
  const caseOf = (scenario: DefinedScenario, ending = pinnedEnding(scenario) ?? ('none' as const)): Case => ({
    async run(runner, attempt) {
      await using folder = await temporaryFolder();
      const own = {
        seed: seedOf(scenario.id!, attempt),
        runFolder: folder.path,
        endings: chosenEndings([scenario], ending),
      };
      const settings = { ...plain, ...own, target: build.target, toxiproxyUrl: null, computing: 1 };
      const run = await runner.runScenario({ place: locationKey(scenario), settings });
      return typeof run === 'string'
        ? observationOfRun({ error: run })
        : observationOfScenario(assess([run.result], folder.path)[0]!, run.sifted);
    },
    async show(_runner, attempt) {
      const options = { seed: seedOf(scenario.id!, attempt), ending, profile };
      return [
        `  Scenario: ${scenario.name}`,
        ...scenario.steps.flatMap(stepLines),
        `To replay it: ${command(scenario.id!, { ...options, simulated: true })}`,
        `To try it on real processes: ${command(scenario.id!, options)}`,
      ];
    },
  });
  const scenarios = await selectScenarios(request.features, tagsOf(request, targets));
  return new Map(scenarios.map((one) => [one.id!, caseOf(one)]));
}

function stepLines({ type, text, argument }: DefinedScenario['steps'][number]): string[] {
  const rows = (argument?.dataTable?.rows ?? []).map(({ cells }) => cells.map(({ value }) => value).join(' | '));
  return [`    ${keywords[type ?? ''] ?? '*'} ${text}`, ...rows.map((row) => `      | ${row} |`)];
}
