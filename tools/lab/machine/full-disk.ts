// Detects that a disk of the lab's machine is really full. Servers on a full disk refuse messages, exit or lose data,
// so a test failure then says nothing about them. This is unrelated to the fault `full-disk`, which only makes a server
// believe that its disk is full.
import { errorText } from '../../../reference-impl/base/errors.ts';
import { failureDetails, Inconclusive, ScenarioError, Unsupported } from '../../base/errors.ts';
import { fullDiskText } from '../../base/system-errors.ts';

const id = 'full-disk-of-the-lab';

/**
 * If a disk of the lab is full, returns an `Inconclusive` error to report instead of `thrown`. Otherwise returns null.
 */
export function fullDiskFailure(thrown: unknown): Inconclusive | null {
  if (thrown instanceof ScenarioError || thrown instanceof Unsupported) return null;
  const text = fullDiskText();
  if (text === null) return null;
  return new Inconclusive(`${text}\nThe test failed with: ${errorText(thrown)}`, { id, cause: thrown });
}

export function isFullDiskFailure(thrown: unknown): boolean {
  return failureDetails(thrown).id === id;
}
