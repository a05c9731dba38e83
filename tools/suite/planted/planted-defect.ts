// Each `matrix/planted/<name>.yaml` describes a small, realistic bug in the reference server, and the features that
// must detect it. The files in `matrix/planted/apache` describe bugs to plant in Apache RocketMQ, whose code changes
// are Byteman rules in `<name>.btm`. `npm run conformance -- --planted` runs these mutation tests.
import { globSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';
import { SetupError } from '../../base/errors.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { textSchema } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { apacheDefectsFolder } from '../../lab/targets/lab-defects.ts';
import { sourceChange } from './source-changes.ts';

const defectFile = z.strictObject({
  /** The effect of the bug on users. */
  harm: textSchema,
  changes: z.array(sourceChange).min(1),
  /** Scenario ids, feature files or folders, one of which must fail. */
  noticedBy: z.array(textSchema).min(1),
  /** Text that the failure's reason must contain, in any letter case, so that it points to the cause. */
  says: textSchema.optional(),
  /** Why no scenario detects the defect yet. If this is absent, some scenario must detect it. */
  missed: textSchema.optional(),
  /** The requirements whose scenarios detect the defect. */
  proves: z.array(textSchema).default([]),
});

const apacheDefectFile = defectFile.extend({ changes: z.array(sourceChange).max(0).default([]) });

export type PlantedDefect = { readonly name: string } & Readonly<z.output<typeof defectFile>>;

const servers = {
  reference: { folder: path.join(projectRoot, 'matrix/planted'), schema: defectFile, title: 'the reference server' },
  apache: { folder: apacheDefectsFolder, schema: apacheDefectFile, title: 'Apache RocketMQ' },
};

export type PlantedServer = keyof typeof servers;

/**
 * Loads the named defects or, without names, all that are not marked `missed`. Throws `SetupError` for an unknown name.
 */
export function plantedDefects(
  names: readonly string[] = [],
  server: PlantedServer = 'reference',
): readonly PlantedDefect[] {
  const { folder, schema, title } = servers[server];
  const all = globSync('*.yaml', { cwd: folder })
    .sort()
    .map((file) => Object.assign(readYaml(path.join(folder, file), schema), { name: path.parse(file).name }));
  const known = all.map(({ name }) => name);
  const unknownName = names.find((name) => !known.includes(name));
  if (unknownName !== undefined)
    throw new SetupError(
      `There is no planted defect "${unknownName}" for ${title}.${didYouMean(unknownName, known)} Available defects: ${known.join(', ')}.`,
    );
  return names.length === 0
    ? all.filter(({ missed }) => missed === undefined)
    : all.filter(({ name }) => names.includes(name));
}
