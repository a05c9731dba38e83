// Servers on a full disk refuse messages, exit or lose what they store, so their failures then say nothing about them.
// The fault `full-disk` is not affected: it only makes a server believe that its disk is full.
import { errorText } from '../../../reference-impl/base/errors.ts';
import { failureDetails, Inconclusive, ScenarioError, Unsupported } from '../../base/errors.ts';
import { fullDiskText } from '../../base/system-errors.ts';

const id = 'full-disk-of-the-lab';

/** The error to report instead of this one if a disk of the lab is full; otherwise null. */
export function fullDiskFailure(thrown: unknown): Inconclusive | null {
  if (thrown instanceof ScenarioError || thrown instanceof Unsupported) return null;
  const text = fullDiskText();
  if (text === null) return null;
  return new Inconclusive(`${text}\nThe test failed with: ${errorText(thrown)}`, { id, cause: thrown });
}

export function isFullDiskFailure(thrown: unknown): boolean {
  return failureDetails(thrown).id === id;
}
