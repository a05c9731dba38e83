// matrix/comparison/notes.yaml: what is known about a configuration besides its measurements.
import path from 'node:path';
import { z } from 'zod';
import { readYaml } from '../../base/input/yaml-file.ts';
import { configurationNames } from './configurations.ts';
import { recordsFolder } from './records.ts';

const notes = z.strictObject({ name: z.string(), cost: z.string(), risk: z.string(), trial: z.string().nullable() });
const schema = z.partialRecord(z.enum(configurationNames), notes);

export function configurationNotes(): z.output<typeof schema> {
  return readYaml(path.join(recordsFolder, 'notes.yaml'), schema);
}
