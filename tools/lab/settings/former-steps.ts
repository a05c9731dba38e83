import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';
import { text } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';

const table = z.strictObject({
  values: z.record(z.string(), text),
  steps: z.record(z.string(), z.union([text, z.array(text).min(2)])),
});

let known: z.output<typeof table> | null = null;

function read(): z.output<typeof table> {
  known ??= readYaml(path.join(projectRoot, 'matrix/former-steps.yaml'), table);
  return known;
}

/** Maps the parameter values of earlier versions to their current wording. */
export function formerValues(): Readonly<Record<string, string>> {
  return read().values;
}

/** The step texts of earlier versions, each with the current steps that replace it, in order. */
export function formerSteps(): (readonly [former: string, now: readonly string[]])[] {
  return Object.entries(read().steps).map(([former, now]) => [former, [now].flat()]);
}

/** The step texts of earlier versions that correspond to a current step, with `{…}` for parameters. */
export function formerTextsOf(sentence: string): string[] {
  return formerSteps().flatMap(([former, now]) => (now.some((text) => says(text, sentence)) ? [former] : []));
}

/** The current steps that replace a step of an earlier version. Empty for a current step. */
export function currentStepsOf(sentence: string): string[] {
  return formerSteps().flatMap(([former]) => (says(former, sentence) ? translateFormerStep(former, sentence) : []));
}

/** Translates `sentence`, which matches the earlier step text `former`, into current steps. */
export function translateFormerStep(former: string, sentence: string): string[] {
  const now = read().steps[former]!;
  const values = valuesIn(former, sentence) ?? [];
  const valueNow = (place: string, value: string) =>
    isFree.test(place) || !Object.hasOwn(read().values, value) ? value : read().values[value]!;
  return [now].flat().map((text) => {
    const rest = [...values];
    return text.replaceAll(parameter, (place) => valueNow(place, rest.shift()!));
  });
}

/** Whether two sentences are the same step, allowing for the wording of an earlier version. */
export function isSameStep(first: string, second: string): boolean {
  return first === second || currentStepsOf(first).includes(second) || currentStepsOf(second).includes(first);
}

const parameter = /\{[^}]*\}/g;
/** Parameter types that accept arbitrary text, whose values are never translated. */
const isFree = /^\{(int|word|string)\}$/;

function says(text: string, sentence: string): boolean {
  return valuesIn(text, sentence) !== null;
}

const patterns = new Map<string, RegExp>();

/** The values that a sentence has for each `{…}` of a step text, or null if it does not match. */
function valuesIn(text: string, sentence: string): readonly string[] | null {
  if (!patterns.has(text)) {
    const words = text.split(parameter).map((part) => part.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`));
    patterns.set(text, new RegExp(`^${words.join('(.+)')}$`));
  }
  return patterns.get(text)!.exec(sentence)?.slice(1) ?? null;
}

/** A step's text, its former texts, and the current steps that replace it. */
export function allTextsOf(text: string): string[] {
  return [text, ...formerTextsOf(text), ...currentStepsOf(text)];
}
