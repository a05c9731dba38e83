// An ending is a series of faults after a scenario's last step, such as a restart of all servers. Endings are slow, so
// only enough scenarios get one to cover every setup and kind of fault. The plan depends only on the selected
// scenarios, their ids and the seed.
import { createHash } from 'node:crypto';
import {
  type AssignedEnding,
  type AuditEnding,
  type EndingChoice,
  endingNames,
  scenarioLocationKey,
  endingFromTag,
} from '../../../lab/settings/endings.ts';
import { gateTag } from '../../report/gate-faults.ts';
import { withStableKeys } from '../../report/scenarios/scenario-names.ts';
import { guideTag } from '../../report/statements/sections.ts';
import type { DescribedScenario } from './describe.ts';

interface Candidate {
  readonly scenario: DescribedScenario;
  readonly ending: AuditEnding;
  readonly rank: number;
  readonly isPinned: boolean;
  readonly traits: ReadonlySet<string>;
}

/**
 * Assigns endings (the faults after the last step) to scenarios, keyed by `scenarioLocationKey`. If only one scenario
 * is selected, it always gets an ending.
 * @param intervals the keys of the profile's timing settings. Scenarios that differ only in these have the same setup.
 */
export function planEndings(
  selected: readonly DescribedScenario[],
  seed: number,
  intervals: ReadonlySet<string>,
): Record<string, AssignedEnding> {
  const candidates = withStableKeys(selected)
    .map(([key, scenario]) => candidateOf(key, scenario, seed, intervals))
    .sort((a, b) => a.rank - b.rank);
  const flushed = new Set<string>();
  const assigned = (candidates.length === 1 ? candidates : cover(candidates)).map(({ scenario, ending }) => {
    // Waiting for consumer offsets to be flushed takes up to 17 s, so only one scenario of each kind waits.
    const trait = `${ending} ${groupKindOf(scenario)} ${faultTraits(scenario).includes('master')}`;
    const awaitsOffsetFlush = !flushed.has(trait);
    flushed.add(trait);
    return [scenarioLocationKey(scenario), { ending, awaitsOffsetFlush }] as const;
  });
  return Object.fromEntries(assigned);
}

/**
 * Returns the scenarios that may get final restarts. With `--tags @guide`, these are only the scenarios with an
 * `@ending:` tag, because final restarts are slow and check no statement of the documentation.
 */
export function eligibleForEndings(
  selected: readonly DescribedScenario[],
  tags: string | null,
): readonly DescribedScenario[] {
  return tags?.trim() === guideTag ? selected.filter((scenario) => endingFromTag(scenario) !== undefined) : selected;
}

/** Gives every scenario the ending that `--ending` names. */
export function assignSameEnding(
  selected: readonly Pick<DescribedScenario, 'uri' | 'line'>[],
  choice: EndingChoice,
): Record<string, AssignedEnding> {
  const ending = endingNames.find((name) => name === choice.split(':')[0]);
  if (ending === undefined) return {};
  return Object.fromEntries(
    selected.map((scenario) => [scenarioLocationKey(scenario), { ending, awaitsOffsetFlush: choice === ending }]),
  );
}

/**
 * Chooses scenarios that together cover all traits, by greedy set cover. It starts from the scenarios with an
 * `@ending:` tag.
 */
function cover(candidates: readonly Candidate[]): Candidate[] {
  const chosen = candidates.filter(({ isPinned }) => isPinned);
  let covered = new Set(chosen.flatMap(({ traits }) => [...traits]));
  for (;;) {
    const gains = candidates.map(({ traits }) => traits.difference(covered).size);
    const gain = Math.max(0, ...gains);
    if (gain === 0) return chosen;
    const best = candidates[gains.indexOf(gain)]!;
    chosen.push(best);
    covered = covered.union(best.traits);
  }
}

function candidateOf(
  key: string,
  scenario: DescribedScenario,
  seed: number,
  intervals: ReadonlySet<string>,
): Candidate {
  const rank = createHash('sha256').update(`${key} ${seed}`).digest().readUInt32BE();
  const pinned = endingFromTag(scenario);
  const hit = faultTraits(scenario);
  const isElected = (scenario.topology?.brokers[0]?.roles ?? 'elected') === 'elected';
  const possible = endingNames.filter((name) => isElected || name !== 'succession');
  // After a controller fault, the new leader's elections must survive a restart too, and only `succession` tests that.
  const ending = pinned ?? (isElected && hit.includes('controller') ? 'succession' : possible[rank % possible.length]!);
  const setup = [groupKindOf(scenario), ...settingTraits(scenario, intervals)].map((trait) => `${ending} ${trait}`);
  // The gate must run the same steps with every seed, so its scenarios get only the endings that their tags name.
  const isEligible = pinned !== undefined || !scenario.tags.includes(gateTag);
  const traits = new Set(isEligible && scenario.traits.some(({ hasTraffic }) => hasTraffic) ? [...setup, ...hit] : []);
  return { scenario, ending, rank, isPinned: pinned !== undefined, traits };
}

/**
 * Returns a key for the scenario's replication mode and controller setup. Topologies that differ only in other ways get
 * the same key.
 */
function groupKindOf({ topology }: DescribedScenario): string {
  const [group] = topology?.brokers ?? [];
  if (topology === undefined || group === undefined) return '';
  const { namesrvs, controllers } = topology;
  const { roles, release, replicas, guests, config } = group;
  if (roles !== 'elected') return [roles, release, guests.length].join();
  const embedded = namesrvs.filter(({ controller }) => controller);
  const all = [...embedded, ...controllers];
  const setup = [embedded.length > 0, all.length > 1, all[0]?.config.controllerType, all.some(({ guest }) => guest)];
  return [replicas > 2, guests.length, config.storeType, ...setup].join();
}

function settingTraits({ traits }: DescribedScenario, intervals: ReadonlySet<string>): string[] {
  // Include a setting's value in the trait only if it is a boolean or an enum, because other values all take the same
  // code path in the server.
  return traits
    .flatMap(({ settings = {} }) => Object.entries(settings))
    .filter(([key]) => !intervals.has(key))
    .map(([key, value]) => (/^(true|false|[A-Z_]+)$/.test(String(value)) ? `${key}=${value}` : key));
}

/** Returns two traits for each fault: its target alone, and its target combined with the kind of fault. */
function faultTraits({ traits }: DescribedScenario): string[] {
  return traits.flatMap(({ faults = [] }) => faults).flatMap(({ on, what }) => [on, `${on} ${what}`]);
}
