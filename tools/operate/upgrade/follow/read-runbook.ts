import { existsSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { type StepsFile, stepsFileSchema, stepsFileName } from '../runbook/steps-file.ts';
import { readJsonOrNull } from './progress.ts';

/**
 * Reads the steps of a runbook. Throws `SetupError` if the file is missing or damaged.
 * @param shown the folder as the user typed it
 */
export function readRunbook(folder: string, shown: string): StepsFile {
  const file = path.join(folder, stepsFileName);
  if (!existsSync(file))
    throw new SetupError(`${shown} has no ${stepsFileName}. Specify the folder where rehearse wrote the runbook.`);
  const { success, data } = stepsFileSchema.safeParse(readJsonOrNull(file));
  if (!success || !isConsistent(data))
    throw new SetupError(
      `${path.join(shown, stepsFileName)} is damaged, or was written by another version of Switchlab. Rehearse again.`,
    );
  return data;
}

/** Whether the steps are numbered in order, and name only servers of the runbook. */
function isConsistent({ servers, steps }: StepsFile): boolean {
  const names = new Set(servers.map(({ name }) => name));
  return steps.every(
    (step, i) => step.number === i + 1 && step.servers.length > 0 && step.servers.every((name) => names.has(name)),
  );
}
