import { existsSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { type StepsFile, stepsFileSchema, stepsFileName } from '../runbook/steps-file.ts';
import { acceptsWritesAfterVerb } from './expected-state.ts';
import { readJsonOrNull } from './progress.ts';

/** The verbs that `follow` supports: their effect shows in a snapshot or is implied by a later start of the server. */
const followed = [
  'stop',
  'start',
  'upgrade',
  'set',
  'unset',
  'restore',
  'wait',
  'check',
  ...Object.keys(acceptsWritesAfterVerb),
];

/**
 * Reads the steps of a runbook. Throws `SetupError` if the file is missing or damaged, or has a step that polling
 * cannot observe.
 * @param shown the folder as the user typed it
 */
export function readRunbook(folder: string, shown: string): StepsFile {
  const file = path.join(folder, stepsFileName);
  if (!existsSync(file))
    throw new SetupError(`${shown} has no ${stepsFileName}. Specify the folder where rehearse wrote the runbook.`);
  const { success, data } = stepsFileSchema.safeParse(readJsonOrNull(file));
  if (!success)
    throw new SetupError(
      `${path.join(shown, stepsFileName)} is damaged, or was written by another version of Switchlab. Rehearse again.`,
    );
  const first = data.steps.find(({ verb }) => !followed.includes(verb));
  if (first !== undefined)
    throw new SetupError(
      `follow cannot detect whether step ${first.number} is done (${first.verb}). Work through runbook.html by hand.`,
    );
  return data;
}
