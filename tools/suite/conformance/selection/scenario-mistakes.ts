import { SetupError } from '../../../base/errors.ts';
import { displayPath, userWorkingFolder } from '../../../base/paths/user-folder.ts';
import { asFarAsPossibleTag } from '../../../lab/settings/step-traits.ts';
import type { Topology } from '../../../lab/settings/topology.ts';
import { readUserCluster } from '../../../lab/user-cluster/read-cluster.ts';
import { featureLocationText } from '../steps/wrong-steps.ts';
import type { DescribedScenario } from './describe.ts';
import { findMisplacedSteps, type PlacedStep } from './step-fit.ts';

/**
 * Returns an error line for each step that cannot work at its position in the scenario. A step of a background or an
 * outline is reported only once.
 */
export function misplacedStepErrors(scenarios: readonly DescribedScenario[]): string[] {
  const topologies = new Map<string, Topology | undefined>();
  const topologyOf = ({ topology, traits }: DescribedScenario) => {
    const folder = traits.find(({ clusterFiles }) => clusterFiles !== undefined)?.clusterFiles;
    if (folder === undefined) return topology;
    if (!topologies.has(folder)) topologies.set(folder, topologyInFiles(folder));
    return topologies.get(folder);
  };
  const checked = scenarios.filter(({ tags }) => !tags.includes(asFarAsPossibleTag));
  const texts = checked.flatMap((scenario) =>
    findMisplacedSteps(scenario.traits, topologyOf(scenario), scenario.profile.keys.broker).map(({ step, text }) =>
      stepErrorText(scenario, step, text),
    ),
  );
  return [...new Set(texts)];
}

export function stepErrorText({ uri, line }: DescribedScenario, step: PlacedStep, text: string): string {
  return `${featureLocationText({ uri, line: step.line ?? line })}: in the step "${step.text}": ${text}`;
}

/**
 * Reads the topology from a user's configuration files. Returns undefined if the files are invalid; the step that names
 * them reports that.
 */
function topologyInFiles(folder: string): Topology | undefined {
  try {
    return readUserCluster({
      base: userWorkingFolder(),
      path: displayPath(folder),
      sites: {},
      hosts: [],
      release: null,
    }).topology;
  } catch (thrown) {
    if (thrown instanceof SetupError) return undefined;
    throw thrown;
  }
}
