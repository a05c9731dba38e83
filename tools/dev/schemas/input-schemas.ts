// The JSON Schemas of the YAML files that users write. They have the structure; rules between fields stay with the
// readers.
import { z } from 'zod';
import { profileFile } from '../../lab/settings/profile.ts';
import { topologyPart } from '../../lab/settings/topology.ts';
import { targetFile } from '../../lab/targets/target-file.ts';
import { upgradePlan } from '../../lab/upgrade/format/plan-schema.ts';

const readers = { plan: upgradePlan, topology: topologyPart, target: targetFile('.'), profile: profileFile };

export type InputKind = keyof typeof readers;
export const inputKinds = Object.keys(readers) as InputKind[];

export const schemaPath = (kind: InputKind): string => `docs/schemas/${kind}.schema.json`;

export function schemaText(kind: InputKind): string {
  // Draft 7 is the one that every YAML editor supports.
  const schema = z.toJSONSchema(readers[kind], {
    io: 'input',
    target: 'draft-7',
    reused: 'ref',
    override: allowOmissions,
  });
  return `${JSON.stringify({ title: `Switchlab ${kind}`, ...schema }, null, 1)}\n`;
}

interface Converted {
  readonly zodSchema: unknown;
  readonly jsonSchema: z.core.JSONSchema.BaseSchema;
}

/** Zod's converter cannot see that a preprocessor fills in a missing or empty mapping, so the reader is asked. */
function allowOmissions({ zodSchema, jsonSchema }: Converted): void {
  if (!(zodSchema instanceof z.ZodObject) || jsonSchema.required === undefined) return;
  const omissible = jsonSchema.required.filter((key) => z.safeParse(zodSchema.shape[key], undefined).success);
  jsonSchema.required = jsonSchema.required.filter((key) => !omissible.includes(key));
  const properties = jsonSchema.properties as Record<string, Converted['jsonSchema']>;
  for (const key of omissible) properties[key] = { anyOf: [properties[key]!, { type: 'null' }] };
}
