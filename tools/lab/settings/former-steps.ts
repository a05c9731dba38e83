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

/** What features wrote for `{…}` in former versions, and what they write for it now. */
export function formerValues(): Readonly<Record<string, string>> {
  return read().values;
}

/** Step texts of former versions, and the steps that do the same today, in order. */
export function formerSteps(): (readonly [former: string, now: readonly string[]])[] {
  return Object.entries(read().steps).map(([former, now]) => [former, [now].flat()]);
}

/** The texts by which features of former versions said what this sentence of today says, with `{…}` for values. */
export function formerTextsOf(sentence: string): string[] {
  return formerSteps().flatMap(([former, now]) => (now.some((text) => says(text, sentence)) ? [former] : []));
}

/** What is run today for a sentence of a former version, in order; none for a sentence of today. */
export function sentencesNowOf(sentence: string): string[] {
  return formerSteps().flatMap(([former]) => (says(former, sentence) ? playedFor(former, sentence) : []));
}

/** The same, when it is known which former text it is. */
export function playedFor(former: string, sentence: string): string[] {
  const now = read().steps[former]!;
  const values = valuesIn(former, sentence) ?? [];
  const valueNow = (place: string, value: string) =>
    isFree.test(place) || !Object.hasOwn(read().values, value) ? value : read().values[value]!;
  return [now].flat().map((text) => {
    const rest = [...values];
    return text.replaceAll(parameter, (place) => valueNow(place, rest.shift()!));
  });
}

/** Whether two sentences are the same step, one of them perhaps in the words of a former version. */
export function isSameStep(one: string, other: string): boolean {
  return one === other || sentencesNowOf(one).includes(other) || sentencesNowOf(other).includes(one);
}

const parameter = /\{[^}]*\}/g;
/** Places for any text, where no value of today can be meant. */
const isFree = /^\{(int|word|string)\}$/;

function says(text: string, sentence: string): boolean {
  return valuesIn(text, sentence) !== null;
}

/** What a sentence has for each `{…}` of a step text; null: it is another step. */
function valuesIn(text: string, sentence: string): readonly string[] | null {
  const words = text.split(parameter).map((part) => part.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`));
  return new RegExp(`^${words.join('(.+)')}$`).exec(sentence)?.slice(1) ?? null;
}
