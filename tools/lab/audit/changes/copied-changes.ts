import type { Violation } from '../../judge/history/ledger.ts';
import { leavesOutCopiedTables } from './refused-copy.ts';
import type { KnownIssueFilter } from '../known-findings.ts';
import { awaitSlaveCopy } from '../slave-copy.ts';
import type { OperatorChanges } from './operator-changes.ts';
import type { Trial } from '../../trial/trial.ts';

/**
 * Waits until the slaves have copied the operator's changes, so that any of them can become master. Returns what they
 * still lack. Slaves with fixed roles are not waited for: they never take over, and those of release 4 copy only once a
 * minute.
 */
export async function awaitChangesCopiedToSlaves(
  group: Trial,
  changes: OperatorChanges,
  known: KnownIssueFilter,
): Promise<Violation[]> {
  if (group.mode === 'fixed') return [];
  let missing = await changes.compareSlaves();
  if (missing.length === 0 || (await leavesOutCopiedTables(group))) return [];
  await awaitSlaveCopy(group, "slaves copy the operator's changes", async () => {
    missing = await changes.compareSlaves();
    return known.unexplained(missing);
  });
  return missing;
}
