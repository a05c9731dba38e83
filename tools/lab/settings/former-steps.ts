import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';
import { textSchema } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';

const table = z.strictObject({
  values: z.record(z.string(), textSchema),
  steps: z.record(z.string(), z.union([textSchema, z.array(textSchema).min(2)])),
});

let known: z.output<typeof table> | null = null;

function read(): z.output<typeof table> {
  known ??= readYaml(path.join(projectRoot, 'matrix/former-steps.yaml'), table);
  return known;
}

/** Maps the step parameter values of earlier Switchlab versions to their current wording. */
export function formerParameterValues(): Readonly<Record<string, string>> {
  return read().values;
}

/** The step texts of earlier versions, each with the current steps that replace it, in order. */
export function formerSteps(): (readonly [former: string, now: readonly string[]])[] {
  return Object.entries(read().steps).map(([former, now]) => [former, [now].flat()]);
}

/** The step texts of earlier versions that correspond to a current step, with `{…}` for parameters. */
export function formerStepTexts(sentence: string): string[] {
  return formerSteps().flatMap(([former, now]) =>
    now.some((textSchema) => matchesStepText(textSchema, sentence)) ? [former] : [],
  );
}

/** The current steps that replace a step of an earlier version. Empty for a current step. */
export function replacementSteps(sentence: string): string[] {
  return formerSteps().flatMap(([former]) =>
    matchesStepText(former, sentence) ? translateFormerStep(former, sentence) : [],
  );
}

/** Translates `sentence`, which matches the earlier step text `former`, into current steps. */
export function translateFormerStep(former: string, sentence: string): string[] {
  const now = read().steps[former]!;
  const values = valuesIn(former, sentence) ?? [];
  const valueNow = (place: string, value: string) =>
    isFree.test(place) || !Object.hasOwn(read().values, value) ? value : read().values[value]!;
  return [now].flat().map((textSchema) => {
    const rest = [...values];
    return textSchema.replaceAll(parameter, (place) => valueNow(place, rest.shift()!));
  });
}

/** Whether two sentences are the same step, allowing for the wording of an earlier version. */
export function isSameStep(first: string, second: string): boolean {
  return first === second || replacementSteps(first).includes(second) || replacementSteps(second).includes(first);
}

const parameter = /\{[^}]*\}/g;
/** Parameter types that accept arbitrary text, whose values are never translated. */
const isFree = /^\{(int|word|string)\}$/;

function matchesStepText(textSchema: string, sentence: string): boolean {
  return valuesIn(textSchema, sentence) !== null;
}

const patterns = new Map<string, RegExp>();

/** The values that a sentence has for each `{…}` of a step text, or null if it does not match. */
function valuesIn(textSchema: string, sentence: string): readonly string[] | null {
  if (!patterns.has(textSchema)) {
    const words = textSchema.split(parameter).map((part) => part.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`));
    patterns.set(textSchema, new RegExp(`^${words.join('(.+)')}$`));
  }
  return patterns.get(textSchema)!.exec(sentence)?.slice(1) ?? null;
}

/** Returns all wordings of a step: its text, its texts in earlier versions, and the current steps that replace it. */
export function allStepWordings(textSchema: string): string[] {
  return [textSchema, ...formerStepTexts(textSchema), ...replacementSteps(textSchema)];
}
