// Derives each scenario's topology, traits and hash before it runs.
import { globSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { inputLimits } from '../../../base/input/input-limits.ts';
import type { Profile } from '../../../lab/settings/profile.ts';
import type { PlacedStep } from './step-fit.ts';
import { readTopology, type Topology } from '../../../lab/settings/topology.ts';
import { readPlan, withoutWorkarounds, type PlanStep } from '../../../lab/upgrade/plan-file.ts';
import { hashOf } from '../../matrix/content-hash.ts';
import { isPrecondition } from '../../report/decide.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';

export interface DescribedScenario extends DefinedScenario {
  readonly traits: readonly PlacedStep[];
  /** The scenario's cluster topology. Undefined if no step names a topology, or if it cannot be read. */
  readonly topology: Topology | undefined;
  readonly profile: Profile;
  /**
   * A hash of the steps with their tables, the files that they name, and the profile. Titles, line numbers and comments
   * are excluded.
   */
  readonly hash: string;
}

/** The tags that change how a scenario runs. The others only select it. */
const decidingTag = /^@(ending:|as-far-as-possible$)/;

/**
 * Adds the topology, traits and hash to each scenario.
 * @param traits the traits of each scenario's steps
 */
export function describeScenarios(
  scenarios: readonly DefinedScenario[],
  traits: readonly (readonly PlacedStep[])[],
  profile: Profile,
): DescribedScenario[] {
  const topologyOf = once(readTopology);
  const planOf = once(hashedPlan);
  const filesOf = once(hashOfFiles);
  return scenarios.map((scenario, i) => {
    const scenarioTraits = traits[i]!;
    const parts = scenarioTraits.find((trait) => trait.topology !== undefined)?.topology;
    const topology = parts && topologyOf(...parts);
    const steps = scenario.steps.filter((step) => !isPrecondition(step)).map(({ text, argument }) => [text, argument]);
    const named = scenarioTraits.map(
      ({ plan, clusterFiles }) => (plan && planOf(plan)) ?? (clusterFiles && filesOf(clusterFiles)),
    );
    const tags = scenario.tags.filter((tag) => decidingTag.test(tag));
    const hash = hashOf([JSON.stringify([steps, tags, topology, named.filter(Boolean), profile])]).slice(0, 12);
    return { ...scenario, traits: scenarioTraits, topology, profile, hash };
  });
}

/**
 * Returns the parts of an upgrade plan that the lab acts on, for hashing. The plan's prose is left out, because it
 * cannot change a result.
 */
function hashedPlan(name: string): object {
  const { from, to, start, mayKeepRelease, stages } = withoutWorkarounds(readPlan(name));
  const hashedStep = ({
    do: action,
    on,
    before,
    after,
    rollback,
    noReturn,
    harm,
    onlyTo,
    onlyOn,
    onlyWith,
  }: PlanStep) => [
    action,
    on,
    before,
    after,
    rollback === null,
    rollback?.do,
    rollback?.after,
    noReturn !== undefined,
    harm?.unless,
    onlyTo,
    onlyOn,
    onlyWith,
  ];
  return [from, to, start, mayKeepRelease, stages.map((stage) => [stage.for, stage.steps.map(hashedStep)])];
}

/**
 * Memoizes a function that reads files. For an invalid file it returns undefined, and the step that names the file
 * reports the error.
 */
function once<T>(read: (...names: string[]) => T): (...names: string[]) => T | undefined {
  const known = new Map<string, T | undefined>();
  return (...names) => {
    const key = names.join('\n');
    try {
      if (!known.has(key)) known.set(key, read(...names));
    } catch (thrown) {
      if (!(thrown instanceof SetupError) && !(thrown instanceof Error && 'syscall' in thrown)) throw thrown;
      known.set(key, undefined);
    }
    return known.get(key);
  };
}

/**
 * Hashes a file, or the files in a folder. Files that are too large to be configuration, such as logs and stores, are
 * left out.
 */
function hashOfFiles(place: string): string {
  const names = statSync(place).isDirectory() ? globSync('**/{*,.*}', { cwd: place }).sort() : [''];
  const hashes = names.flatMap((name) => {
    const stats = statSync(path.join(place, name), { throwIfNoEntry: false });
    if (stats?.isFile() !== true || stats.size > inputLimits.settingsBytes) return [];
    return hashOf([name, readFileSync(path.join(place, name), 'latin1')]);
  });
  return hashOf(hashes);
}
