import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { stringify } from 'yaml';
import { baseProfileName } from '../../../lab/settings/profile.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { durationsTableSchema } from '../tables.ts';
import { byFileAndLine, withStableKeys, type NamedScenario } from './scenario-names.ts';
import type { RunReport, Shard } from '../types.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

/** Recorded durations in seconds, by scenario id. */
export type Durations = Readonly<Record<string, number>>;
export type DurationsByProfile = Readonly<Record<string, Durations>>;

const durationsFile = path.join(projectRoot, 'matrix/durations.yaml');
const header = `# How long each scenario takes with the timings of a profile, in seconds. \`--shard i/n\` and \`--budget\` use these times.
# Written by \`npm run report -- durations RUN\`; a scenario that is not listed is estimated from its time with other timings, or
# from the average of the others.
`;

/** An item to distribute. The name breaks ties between equal durations. */
interface Timed {
  readonly name: string;
  readonly seconds: number;
}

/** The items of one shard. Items are assigned longest first, each to the least loaded shard, deterministically. */
export function itemsOfShard<T extends Timed>(items: readonly T[], { index, of }: Shard): T[] {
  const longestFirst = [...items].sort((a, b) => b.seconds - a.seconds || (a.name < b.name ? -1 : 1));
  const loads = Array.from<number>({ length: of }).fill(0);
  return longestFirst.filter(({ seconds }) => {
    const least = loads.indexOf(Math.min(...loads));
    loads[least]! += seconds;
    return least === index - 1;
  });
}

/**
 * Adds each scenario's expected duration. A scenario without a recorded duration gets the mean of the other planned
 * scenarios, or else the mean of all recordings.
 */
export function withExpectedDurations<P extends NamedScenario>(
  planned: readonly P[],
  durations: Durations,
): { readonly name: string; readonly scenario: P; readonly seconds: number }[] {
  const named = withStableKeys(planned);
  const known = named.map(([name]) => durations[name]).filter((seconds) => seconds !== undefined);
  const usual =
    known.length > 0 ? known.reduce((sum, seconds) => sum + seconds, 0) / known.length : meanOf(durations) || 1;
  return named.map(([name, scenario]) => ({ name, scenario, seconds: durations[name] ?? usual }));
}

export function scenariosOfShard<P extends NamedScenario>(
  planned: readonly P[],
  durations: Durations,
  shard: Shard,
): P[] {
  return itemsOfShard(withExpectedDurations(planned, durations), shard)
    .map(({ scenario }) => scenario)
    .sort(byFileAndLine);
}

export function readDurations(profile: string): Durations {
  return durationsForProfile(baseProfileName(profile), readAll());
}

/**
 * Returns the scenario durations for a profile. A scenario that has never run with this profile is estimated from
 * another profile, scaled by the ratio of the two profiles on the scenarios they share. A profile without recordings
 * uses those of the slowest profile, so that time budgets hold.
 */
export function durationsForProfile(profile: string, all: DurationsByProfile): Durations {
  const slowestFirst = Object.values(all).sort((a, b) => meanOf(b) - meanOf(a));
  const durations = all[profile] ?? slowestFirst[0] ?? {};
  const estimated = slowestFirst.map((other) => {
    const shared = Object.keys(other).filter((name) => name in durations);
    const slower = shared.length === 0 ? 1 : sumOf(durations, shared) / sumOf(other, shared);
    return Object.fromEntries(Object.entries(other).map(([name, seconds]) => [name, seconds * slower]));
  });
  return Object.assign({}, ...estimated.reverse(), durations) as Durations;
}

function meanOf(durations: Durations): number {
  const names = Object.keys(durations);
  return sumOf(durations, names) / names.length;
}

function sumOf(durations: Durations, names: readonly string[]): number {
  return names.reduce((sum, name) => sum + durations[name]!, 0);
}

/**
 * Stores a run's durations in `matrix/durations.yaml`, keeping the entries of scenarios that the run did not complete.
 * Returns how many were stored.
 */
export function recordDurations({ scenarios, profile }: RunReport): number {
  const seconds = (ms: number) => Math.max(0.1, Math.round(ms / 100) / 10);
  const ended = withStableKeys(scenarios).filter(([, { verdict }]) => ['pass', 'deviates', 'fail'].includes(verdict));
  const measured = ended.map(([name, { durationMs }]) => [name, seconds(durationMs)] as const);
  const all = readAll();
  const durations = Object.entries({ ...all[profile], ...Object.fromEntries(measured) });
  const sorted = { ...all, [profile]: Object.fromEntries(durations.sort(byName)) };
  const text = stringify(Object.fromEntries(Object.entries(sorted).sort(byName)), { lineWidth: 0 });
  writeFileSync(durationsFile, header + text);
  return measured.length;
}

function byName([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : 1;
}

function readAll(): DurationsByProfile {
  return existsSync(durationsFile) ? readYaml(durationsFile, durationsTableSchema) : {};
}
