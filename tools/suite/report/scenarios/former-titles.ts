import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { textSchema } from '../../../base/input/settings-file.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';

const file = path.join(projectRoot, 'matrix/former-titles.yaml');
const table = z.record(z.string(), z.record(z.string(), textSchema));

let read: z.output<typeof table> | null = null;

/** The id of a built-in scenario in a report that was written before scenarios had ids. */
export function scenarioIdByOldTitle(uri: string, title: string): string | undefined {
  read ??= readYaml(file, table);
  return read[uri]?.[title];
}
