// Generates the JSON Schemas of the YAML files that users write. The schemas describe only the structure; rules that
// relate several fields are checked when a file is read.
import { z } from 'zod';
import { profileFileSchema } from '../../lab/settings/profile.ts';
import { topologyFileSchema } from '../../lab/settings/topology.ts';
import { targetFileSchema } from '../../lab/targets/target-file.ts';
import { upgradePlanSchema } from '../../lab/upgrade/format/plan-schema.ts';

const readers = {
  plan: upgradePlanSchema,
  topology: topologyFileSchema,
  target: targetFileSchema('.'),
  profile: profileFileSchema,
};

export type YamlInputKind = keyof typeof readers;
export const yamlInputKinds = Object.keys(readers) as YamlInputKind[];

export const schemaPath = (kind: YamlInputKind): string => `docs/schemas/${kind}.schema.json`;

export function schemaText(kind: YamlInputKind): string {
  // Use JSON Schema draft 7, because every YAML editor supports it.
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

/**
 * Makes a required property optional and nullable if its Zod schema accepts `undefined`. Zod's converter cannot see
 * that a preprocessor fills in a missing or empty mapping.
 */
function allowOmissions({ zodSchema, jsonSchema }: Converted): void {
  if (!(zodSchema instanceof z.ZodObject) || jsonSchema.required === undefined) return;
  const omissible = jsonSchema.required.filter((key) => z.safeParse(zodSchema.shape[key], undefined).success);
  jsonSchema.required = jsonSchema.required.filter((key) => !omissible.includes(key));
  const properties = jsonSchema.properties as Record<string, Converted['jsonSchema']>;
  for (const key of omissible) properties[key] = { anyOf: [properties[key]!, { type: 'null' }] };
}
