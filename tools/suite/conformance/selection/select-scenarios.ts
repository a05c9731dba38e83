import path from 'node:path';
import { parse } from '@cucumber/tag-expressions';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { loadConfiguration, loadSources } from '@cucumber/cucumber/api';
import { SetupError } from '../../../base/errors.ts';
import { scenarioLocationKey } from '../../../lab/settings/endings.ts';
import { isMostlyWaitingScenario } from '../../../lab/settings/waiting.ts';
import { type DefinedScenario, scenariosOfFile } from '../../report/scenarios/scenario-ids.ts';
import { readDurations, scenariosOfShard, withExpectedDurations } from '../../report/scenarios/shards.ts';
import type { Shard } from '../../report/types.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { coversGuide } from '../../report/statements/of-run.ts';
import { guideTag } from '../../report/statements/sections.ts';

/** Matches the `:line` suffixes with which a path selects single scenarios of a file. */
export const lineSuffixPattern = /(?::\d+)+$/;

type Planned<Scenario> = Scenario & { readonly seconds: number };

/**
 * The scenarios that these paths and tags select. Throws `SetupError` for invalid Gherkin or an invalid
 * tag expression.
 */
export async function selectScenarios(features: readonly string[], tags: string | null): Promise<DefinedScenario[]> {
  const expression = tagExpression(tags ?? '');
  const environment = { cwd: projectRoot };
  const provided = { paths: await withoutCoveredLines(features) };
  const { runConfiguration } = await loadConfiguration({ file: false, provided }, environment);
  const { plan, errors } = await loadSources(runConfiguration.sources, environment);
  const [error] = errors;
  if (error) throw new SetupError(`${error.uri}:${error.location.line}: ${error.message}`);
  const files = [...new Set(plan.map(({ uri }) => uri))];
  const defined = new Map(files.flatMap(scenariosOfFile).map((scenario) => [scenarioLocationKey(scenario), scenario]));
  return plan
    .map(({ uri, location }) => defined.get(scenarioLocationKey({ uri, line: location.line }))!)
    .filter((scenario) => expression.evaluate([...scenario.tags]));
}

/**
 * Removes each `file:line` path whose file is also selected as a whole, directly or through its folder. Given a line,
 * Cucumber would drop that file's other scenarios.
 */
async function withoutCoveredLines(features: readonly string[]): Promise<string[]> {
  const whole = features.filter((feature) => !lineSuffixPattern.test(feature));
  if (whole.length === 0 || whole.length === features.length) return [...features];
  const covered = new Set((await selectScenarios(whole, null)).map(({ uri }) => path.resolve(projectRoot, uri)));
  return features.filter(
    (feature) =>
      whole.includes(feature) || !covered.has(path.resolve(projectRoot, feature.replace(lineSuffixPattern, ''))),
  );
}

/**
 * Parses a tag expression, or throws `SetupError`. Switchlab filters by tags itself, because Cucumber's filter would
 * miss the tags of example rows.
 */
function tagExpression(text: string): ReturnType<typeof parse> {
  try {
    return parse(text);
  } catch (thrown) {
    throw new SetupError(errorText(thrown), { cause: thrown });
  }
}

/**
 * Orders the scenarios of a run or shard, and adds their recorded durations. Scenarios that mostly wait come last, so
 * that they overlap with each other.
 */
export function planScenarios<Scenario extends DefinedScenario>(
  selected: readonly Scenario[],
  shard: Shard | null,
  profile: string,
): Planned<Scenario>[] {
  const durations = readDurations(profile);
  const timed = withExpectedDurations(selected, durations).map(({ scenario, seconds }) =>
    Object.assign({}, scenario, { seconds }),
  );
  const chosen = shard === null ? timed : scenariosOfShard(timed, durations, shard);
  return [
    ...longestFirst(chosen.filter((scenario) => !isMostlyWaitingScenario(scenario))),
    ...longestFirst(chosen.filter(isMostlyWaitingScenario)),
  ];
}

/**
 * Returns the deployment guide's scenarios, longest first, so that they can run before the others. Returns an empty
 * list unless the run includes all of them and other scenarios too.
 */
export function guideScenariosToRunFirst<Scenario extends Planned<DefinedScenario>>(
  planned: readonly Scenario[],
): Scenario[] {
  const ofGuide = planned.filter(({ tags }) => tags.includes(guideTag));
  const scenarios = ofGuide.map(({ tags }) => ({ requirements: tags.map((tag) => tag.slice(1)) }));
  return ofGuide.length < planned.length && coversGuide({ scenarios })
    ? ofGuide.sort((a, b) => b.seconds - a.seconds)
    : [];
}

/**
 * Sorts the scenarios' files by their longest scenario, so that no long scenario runs alone at the end. Whole files are
 * sorted because Cucumber keeps a file's scenarios together.
 */
function longestFirst<Scenario extends Planned<DefinedScenario>>(scenarios: readonly Scenario[]): Scenario[] {
  const files = [...Map.groupBy(scenarios, ({ uri }) => uri).values()];
  const longest = (selection: readonly Scenario[]) => Math.max(...selection.map(({ seconds }) => seconds));
  return files.sort((a, b) => longest(b) - longest(a)).flat();
}
