import { SetupError } from '../../../base/errors.ts';
import { displayPath, userFolder } from '../../../base/paths/user-folder.ts';
import { asFarAsPossible } from '../../../lab/settings/step-traits.ts';
import type { Topology } from '../../../lab/settings/topology.ts';
import { readUserCluster } from '../../../lab/user-cluster/read-cluster.ts';
import { placeText } from '../steps/wrong-steps.ts';
import type { DescribedScenario } from './describe.ts';
import { misfitsOf, type PlacedStep } from './step-fit.ts';

/** A line for each step that cannot work where it stands. A step of a background or an outline is reported once. */
export function misfitTexts(scenarios: readonly DescribedScenario[]): string[] {
  const topologies = new Map<string, Topology | undefined>();
  const topologyOf = ({ topology, traits }: DescribedScenario) => {
    const folder = traits.find(({ clusterFiles }) => clusterFiles !== undefined)?.clusterFiles;
    if (folder === undefined) return topology;
    if (!topologies.has(folder)) topologies.set(folder, topologyInFiles(folder));
    return topologies.get(folder);
  };
  const checked = scenarios.filter(({ tags }) => !tags.includes(asFarAsPossible));
  const texts = checked.flatMap((scenario) =>
    misfitsOf(scenario.traits, topologyOf(scenario)).map(({ step, text }) => mistakeText(scenario, step, text)),
  );
  return [...new Set(texts)];
}

export function mistakeText({ uri, line }: DescribedScenario, step: PlacedStep, text: string): string {
  return `${placeText({ uri, line: step.line ?? line })}: in the step "${step.written}": ${text}`;
}

/** Undefined for files with a mistake, which the step that names them reports. */
function topologyInFiles(folder: string): Topology | undefined {
  try {
    return readUserCluster({ base: userFolder(), path: displayPath(folder), sites: {}, hosts: [], release: null })
      .topology;
  } catch (thrown) {
    if (thrown instanceof SetupError) return undefined;
    throw thrown;
  }
}
