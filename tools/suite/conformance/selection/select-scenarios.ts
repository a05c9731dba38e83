import path from 'node:path';
import { parse } from '@cucumber/tag-expressions';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { loadConfiguration, loadSources } from '../runner/cucumber.ts';
import { encodingOf } from '../../../base/input/decoded.ts';
import { readInput } from '../../../base/input/input-file.ts';
import { inputLimits } from '../../../base/input/input-limits.ts';
import { SetupError } from '../../../base/errors.ts';
import { mostlyWaits } from '../../../lab/settings/waiting.ts';
import { type DefinedScenario, scenariosOfFile } from '../../report/scenarios/scenario-ids.ts';
import { readDurations, scenariosOfShard, timeEach } from '../../report/scenarios/shards.ts';
import type { Shard } from '../../report/types.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { coversGuide } from '../../report/statements/of-run.ts';
import { guideTag } from '../../report/statements/sections.ts';

/** The end of a path that selects single scenarios of a file. */
export const lineNumbers = /(?::\d+)+$/;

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
  if (error) throw new SetupError(whyUnreadable(error.uri) ?? `${error.uri}:${error.location.line}: ${error.message}`);
  const defined = new Map([...new Set(plan.map(({ uri }) => uri))].map((uri) => [uri, scenariosOfFile(uri)]));
  return plan
    .map(({ uri, location }) => defined.get(uri)!.find(({ line }) => line === location.line)!)
    .filter((scenario) => expression.evaluate([...scenario.tags]));
}

/**
 * Given a line of a file, Cucumber drops that file's other scenarios, even if the whole file or its folder is named
 * too.
 */
async function withoutCoveredLines(features: readonly string[]): Promise<string[]> {
  const whole = features.filter((feature) => !lineNumbers.test(feature));
  if (whole.length === 0 || whole.length === features.length) return [...features];
  const covered = new Set((await selectScenarios(whole, null)).map(({ uri }) => path.resolve(projectRoot, uri)));
  return features.filter(
    (feature) => whole.includes(feature) || !covered.has(path.resolve(projectRoot, feature.replace(lineNumbers, ''))),
  );
}

/** Cucumber reads every feature as UTF-8, and quotes the bytes of any other file in its error. */
function whyUnreadable(uri: string): string | null {
  const content = readInput(path.resolve(projectRoot, uri), inputLimits.deploymentBytes);
  if (!Buffer.isBuffer(content)) return `Cannot read ${uri}: ${content.why}.`;
  return encodingOf(content) === 'utf-8' ? null : `${uri} is in UTF-16: save it as UTF-8.`;
}

/** Cucumber's own filter would miss the tags of rows. */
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
  const timed = timeEach(selected, durations).map(({ scenario, seconds }) => Object.assign({}, scenario, { seconds }));
  const chosen = shard === null ? timed : scenariosOfShard(timed, durations, shard);
  return [...chosen.filter((scenario) => !mostlyWaits(scenario)), ...longestFirst(chosen.filter(mostlyWaits))];
}

/** The scenarios of the deployment guide, longest first, if the run has all of them and others too. Otherwise empty. */
export function guideOpening<Scenario extends Planned<DefinedScenario>>(planned: readonly Scenario[]): Scenario[] {
  const ofGuide = planned.filter(({ tags }) => tags.includes(guideTag));
  const scenarios = ofGuide.map(({ tags }) => ({ requirements: tags.map((tag) => tag.slice(1)) }));
  return ofGuide.length < planned.length && coversGuide({ scenarios })
    ? ofGuide.sort((a, b) => b.seconds - a.seconds)
    : [];
}

/**
 * Sorts files by their longest scenario, so that no long one runs alone at the end. Cucumber keeps a file's scenarios
 * together.
 */
function longestFirst<Scenario extends Planned<DefinedScenario>>(scenarios: readonly Scenario[]): Scenario[] {
  const files = [...Map.groupBy(scenarios, ({ uri }) => uri).values()];
  const longest = (selection: readonly Scenario[]) => Math.max(...selection.map(({ seconds }) => seconds));
  return files.sort((a, b) => longest(b) - longest(a)).flat();
}
