// matrix/planted/<name>.yaml: a small mistake as a developer could make it in the server of this repository. It harms somebody, and
// the features that it names must notice it: `npm run conformance -- --planted` tries that.
import { globSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';
import { SetupError } from '../../base/errors.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { text } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';

const change = z.strictObject({
  /** Below the root of the project. */
  file: text,
  /** Stands in that file once. */
  from: text,
  to: z.string(),
});

const defectFile = z.strictObject({
  /** Who is harmed by it, and how. */
  harm: text,
  changes: z.array(change).min(1),
  /** Scenario ids, feature files or folders, one of which must fail. */
  noticedBy: z.array(text).min(1),
  /** Words that the first sentence of a failure has, so that it leads to the cause. */
  says: text.optional(),
  /** Why nothing notices it yet; absent: something must. */
  missed: text.optional(),
  /** Requirements whose scenarios notice it. */
  proves: z.array(text).default([]),
});

export type PlantedDefect = { readonly name: string } & Readonly<z.output<typeof defectFile>>;

const folder = path.join(projectRoot, 'matrix/planted');

/** By name; when none is named, all that something notices. Throws `SetupError` for a name that there is not. */
export function plantedDefects(names: readonly string[] = []): readonly PlantedDefect[] {
  const all = globSync('*.yaml', { cwd: folder })
    .sort()
    .map((file) => Object.assign(readYaml(path.join(folder, file), defectFile), { name: path.parse(file).name }));
  const known = all.map(({ name }) => name);
  const stranger = names.find((name) => !known.includes(name));
  if (stranger !== undefined)
    throw new SetupError(
      `There is no planted defect "${stranger}".${didYouMean(stranger, known)} Available defects: ${known.join(', ')}.`,
    );
  return names.length === 0
    ? all.filter(({ missed }) => missed === undefined)
    : all.filter(({ name }) => names.includes(name));
}

/** The text of a file with the defect in it. Throws when the place of a change is not there once. */
export function altered({ name, changes }: PlantedDefect, file: string, source: string): string {
  let result = source;
  for (const { from, to } of changes.filter((one) => one.file === file)) {
    const parts = result.split(from);
    if (parts.length !== 2)
      throw new SetupError(
        `matrix/planted/${name}.yaml: ${file} must contain this text exactly once, but contains it ${parts.length - 1} times: ${from.trim()}`,
      );
    result = parts.join(to);
  }
  return result;
}
