import { existsSync, globSync, statSync } from 'node:fs';
import path from 'node:path';
import { SetupError, UnsuitableReleaseError } from '../../../base/errors.ts';
import { switchlabCommand } from '../../../base/text/own-command.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { didYouMean } from '../../../base/text/nearest.ts';
import { builtInScenarios } from '../../report/scenarios/scenario-ids.ts';
import type { ExcludedScenarios } from '../../report/scenarios/excluded-scenarios.ts';
import { assertFeatureFile } from './feature-file.ts';
import { selectScenarios } from './select-scenarios.ts';

interface Selection {
  readonly features: readonly string[];
  /** The tag expression as the user typed it, or null. */
  readonly typed: string | null;
  /** The tag expression as it is evaluated. */
  readonly tags: string | null;
  readonly leftOut: readonly ExcludedScenarios[];
}

/** Throws a `SetupError` if an argument selects no scenario, naming the argument and the likely correction. */
export async function assertSelectsScenarios({ features, typed, tags, leftOut }: Selection): Promise<void> {
  for (const feature of features) assertFeatureExists(feature);
  for (const file of features.flatMap(filesOf)) assertFeatureFile(file);
  for (const feature of features)
    if ((await selectScenarios([feature], null)).length === 0) throw await withoutScenario(feature);
  if ((await selectScenarios(features, tags)).length === 0) throw withoutTag(features, typed!);
  const expressions = tags === null ? [] : [`(${tags})`];
  for (const { tags: others, needs } of leftOut) {
    expressions.push(`(${others})`);
    if ((await selectScenarios(features, expressions.join(' and '))).length === 0)
      throw new UnsuitableReleaseError(`No scenario in ${features.join(' ')} can run: ${needs}`);
  }
}

const featurePaths = () =>
  globSync(['features/**/*.feature', 'features/*/'], { cwd: projectRoot }).map((place) => place.replace(/\/$/, ''));

/** Throws `SetupError` if the file or folder does not exist. Globs and `@` rerun files are left to Cucumber. */
function assertFeatureExists(feature: string): void {
  const place = withoutLines(feature);
  if (/^@|[*?{[]/.test(place) || existsSync(path.resolve(projectRoot, place))) return;
  const ids = builtInScenarios().flatMap(({ id = '' }) => [id, id.split('/')[0]!]);
  const hint = didYouMean(place, [...featurePaths(), ...new Set(ids)]);
  throw new SetupError(
    `${place}: no such file, folder or scenario id.${hint} All features: ${switchlabCommand('list', 'features')}`,
  );
}

/** Returns the named file, the matches of a glob, or the files below a folder that end in `.feature` in any case. */
function filesOf(feature: string): string[] {
  const place = withoutLines(feature);
  const found = statSync(path.resolve(projectRoot, place), { throwIfNoEntry: false });
  if (path.basename(place).startsWith('@')) return [];
  if (found === undefined) return globSync(place, { cwd: projectRoot }).filter((file) => file.endsWith('.feature'));
  if (!found.isDirectory()) return [place];
  const names = globSync('**/*.[Ff][Ee][Aa][Tt][Uu][Rr][Ee]', { cwd: path.resolve(projectRoot, place) });
  return names.map((name) => path.join(place, name));
}

async function withoutScenario(feature: string): Promise<SetupError> {
  const place = withoutLines(feature);
  const lines = (await selectScenarios([place], null)).map(({ line }) => line).sort((a, b) => a - b);
  if (place === feature || lines.length === 0) return new SetupError(`There is no scenario in ${place}.`);
  return new SetupError(`${feature}: no scenario starts at this line. Scenarios start at ${lines.join(', ')}.`);
}

function withoutTag(features: readonly string[], typed: string): SetupError {
  const words = typed.split(/[\s()]+/).filter((word) => !['', 'and', 'or', 'not'].includes(word));
  const bare = words.find((word) => !word.startsWith('@'));
  if (bare !== undefined) return new SetupError(`--tags ${typed}: tags begin with @. Write --tags "@${bare}".`);
  const known = [...new Set(builtInScenarios().flatMap(({ tags }) => tags))];
  const unknown = words.find((word) => !known.includes(word));
  if (unknown !== undefined)
    return new SetupError(`--tags ${typed}: no scenario has ${unknown}.${didYouMean(unknown, known)}`);
  return new SetupError(`--tags ${typed}: no scenario in ${features.join(' ')} has these tags.`);
}

function withoutLines(feature: string): string {
  return feature.replace(/(:\d+)+$/, '');
}
