import path from 'node:path';
import { z } from 'zod';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

const table = z.strictObject({
  words: z.record(z.string(), z.string()),
  sentences: z.array(
    z.strictObject({
      example: z.string(),
      says: z.string(),
      steps: z.array(z.string()).min(1),
      note: z.string().optional(),
    }),
  ),
});

/** The existing steps that together do what a user's unrecognized sentence says. */
export interface StepRewording {
  readonly steps: readonly string[];
  readonly note?: string;
  /** The pattern of the matching row in `matrix/step-wordings.yaml`. Absent if replacing single words was enough. */
  readonly says?: string;
}

let known: z.output<typeof table> | undefined;

export function readStepWordings(): z.output<typeof table> {
  return (known ??= readYaml(path.join(projectRoot, 'matrix/step-wordings.yaml'), table));
}

/**
 * Looks a sentence up in `matrix/step-wordings.yaml`, and returns the equivalent steps. Returns null unless the lookup
 * yields steps that exist.
 */
export function findStepRewording(said: string, isStep: (sentence: string) => boolean): StepRewording | null {
  const { words: replacements, sentences } = readStepWordings();
  let sentence = said.replace(/\.$/, '');
  for (const [pattern, words] of Object.entries(replacements))
    sentence = sentence.replaceAll(new RegExp(pattern, 'gi'), words);
  if (isStep(sentence)) return { steps: [sentence] };
  for (const { says, steps, note } of sentences) {
    const groups = new RegExp(`^(?:${says})$`, 'i').exec(sentence);
    if (groups === null) continue;
    const filledIn = steps.map((step) =>
      step.replaceAll(/\$(\d)/g, (_, number: string) => groups[Number(number)] ?? ''),
    );
    if (filledIn.every(isStep)) return { steps: filledIn, note, says };
  }
  return null;
}
