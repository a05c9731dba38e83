import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { Trial } from '../trial/trial.ts';

const pollMs = 250;

/**
 * Waits until the slaves have copied some of the master's metadata. The deadline ends the wait without an error,
 * because the audit's checks report what is still missing.
 * @param what the condition in words
 * @param missing returns the items that a slave still lacks
 */
export async function awaitSlaveCopy(
  group: Trial,
  what: string,
  missing: () => Promise<readonly unknown[]>,
): Promise<void> {
  try {
    await until(what, missing, (items) => items.length === 0, { deadlineMs: group.deadlines.switch, pollMs });
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure)) throw thrown;
  }
}
