// The step texts of earlier versions, which stored runs and campaigns can have.
import path from 'node:path';
import { z } from 'zod';
import { textSchema } from '../../../base/input/settings-file.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

const tableSchema = z.strictObject({
  values: z.record(z.string(), textSchema),
  steps: z.record(z.string(), z.union([textSchema, z.array(textSchema).min(2)])),
});

interface FormerStep {
  readonly pattern: RegExp;
  readonly now: readonly string[];
}

const parameter = /\{[^}]*\}/g;
/** Parameter types that accept arbitrary text, whose values are never translated. */
const isFree = /^\{(int|word|string)\}$/;

let table: { readonly values: Readonly<Record<string, string>>; readonly steps: readonly FormerStep[] } | undefined;

/** Returns the steps that replace a stored step, in order. A step that has no former text is returned as it is. */
export function migrateStepText(sentence: string): string[] {
  const { steps, values } = (table ??= readTable());
  const step = steps.find(({ pattern }) => pattern.test(sentence));
  if (step === undefined) return [sentence];
  const given = step.pattern.exec(sentence)!.slice(1);
  const valueNow = (place: string, value: string) =>
    isFree.test(place) || !Object.hasOwn(values, value) ? value : values[value]!;
  return step.now.map((text) => {
    const rest = [...given];
    return text.replaceAll(parameter, (place) => valueNow(place, rest.shift()!));
  });
}

function readTable(): NonNullable<typeof table> {
  const { values, steps } = readYaml(path.join(projectRoot, 'matrix/migrations/step-texts.yaml'), tableSchema);
  return {
    values,
    steps: Object.entries(steps).map(([former, now]) => ({ pattern: patternOf(former), now: [now].flat() })),
  };
}

function patternOf(text: string): RegExp {
  const words = text.split(parameter).map((part) => part.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`));
  return new RegExp(`^${words.join('(.+)')}$`);
}
