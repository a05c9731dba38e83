// The scenario of `drill`: a single broker under the production workload, which is killed again and again.
import { stringify } from 'yaml';
import { seededRandom } from '../../../reference-impl/base/random.ts';
import type { Release } from '../../../reference-impl/base/release.ts';

/** The number of acknowledgements between two kills is `least`, plus a random number below `random`. */
const acknowledgedBetween = { least: 20, random: 200 };

export function drillTopology(release: Release): string {
  return stringify({
    namesrvs: [{ release }],
    brokers: [{ group: 'broker-a', release, roles: 'fixed', replicas: 1 }],
  });
}

/** @param topology the file with the `drillTopology`, relative to the feature */
export function drillScenario(topology: string, kills: number, seed: number): string {
  const random = seededRandom(seed);
  const kill = () => [
    `When the scenario waits until ${acknowledgedBetween.least + random.int(acknowledgedBetween.random)} more messages are acknowledged`,
    'And every replica is killed',
    'And they come back',
  ];
  const steps = [
    `Given the topology ${JSON.stringify(topology)}, with traffic`,
    'And the production workload runs',
    ...Array.from({ length: kills }, kill).flat(),
    'Then the cluster recovers once all faults are cleared',
    'And no acknowledged message is lost',
  ];
  return ['  Scenario: a broker that is killed repeatedly keeps every acknowledged message', ...steps].join('\n    ');
}
