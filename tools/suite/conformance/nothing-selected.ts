import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { SetupError, UnfitRelease } from '../../base/errors.ts';
import { ownCommand } from '../../base/text/own-command.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { builtInScenarios } from '../report/scenario-ids.ts';
import { selectScenarios } from './select-scenarios.ts';

/** Scenarios that a run leaves out by itself. */
export interface LeftOut {
  /** Tag expression that leaves them out. */
  readonly tags: string;
  /** What they need, as a sentence that says how to have them. */
  readonly needs: string;
}

interface Selection {
  readonly features: readonly string[];
  /** Tags as the user typed them, null for none. */
  readonly typed: string | null;
  /** The same as Cucumber takes them. */
  readonly tags: string | null;
  readonly leftOut: readonly LeftOut[];
}

/** Throws `SetupError` that says which word selects nothing, and what was probably meant. */
export async function assertSelects({ features, typed, tags, leftOut }: Selection): Promise<void> {
  for (const feature of features) assertThere(feature);
  for (const feature of features)
    if ((await selectScenarios([feature], null)).length === 0) throw await withoutScenario(feature);
  if ((await selectScenarios(features, tags)).length === 0) throw withoutTag(features, typed!);
  const expressions = tags === null ? [] : [`(${tags})`];
  for (const { tags: others, needs } of leftOut) {
    expressions.push(`(${others})`);
    if ((await selectScenarios(features, expressions.join(' and '))).length === 0)
      throw new UnfitRelease(`No scenario in ${features.join(' ')} can run: ${needs}`);
  }
}

/** Every folder and file of features, by the paths that a run takes. */
const featurePaths = () =>
  globSync(['features/**/*.feature', 'features/*/'], { cwd: projectRoot }).map((place) => place.replace(/\/$/, ''));

/** Patterns and lists of files are Cucumber's own business. */
function assertThere(feature: string): void {
  const place = withoutLines(feature);
  if (/^@|[*?{[]/.test(place) || existsSync(path.resolve(projectRoot, place))) return;
  const ids = builtInScenarios().flatMap(({ id = '' }) => [id, id.split('/')[0]!]);
  const hint = didYouMean(place, [...featurePaths(), ...new Set(ids)]);
  throw new SetupError(
    `${place}: no such file, folder or scenario id.${hint} All features: ${ownCommand('list', 'features')}`,
  );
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
  const known = tagsInFeatures();
  const unknown = words.find((word) => !known.includes(word));
  if (unknown !== undefined)
    return new SetupError(`--tags ${typed}: no scenario has ${unknown}.${didYouMean(unknown, known)}`);
  return new SetupError(`--tags ${typed}: no scenario in ${features.join(' ')} has these tags.`);
}

function tagsInFeatures(): string[] {
  const texts = globSync('features/**/*.feature', { cwd: projectRoot }).map((file) =>
    readFileSync(path.join(projectRoot, file), 'utf8'),
  );
  return [
    ...new Set(texts.flatMap((text) => text.match(/^\s*@.*$/gm) ?? []).flatMap((line) => line.trim().split(/\s+/))),
  ];
}

/** `file:8:21` without the lines. */
function withoutLines(feature: string): string {
  return feature.replace(/(:\d+)+$/, '');
}
