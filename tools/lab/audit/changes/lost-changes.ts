import type { KnownIssueFilter } from '../known-findings.ts';
import type { OperatorChanges } from './operator-changes.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { judgeMetadataTables } from '../../judge/tables.ts';
import { until } from '../../../base/waiting/until.ts';
import { leavesOutCopiedTables } from './refused-copy.ts';
import type { Trial } from '../../trial/trial.ts';

/** An Apache RocketMQ slave briefly lacks entries of a metadata table while it copies the table. */
const copyingMs = 1_000;

/**
 * Returns violations for the operator's changes that brokers have lost. Nothing is judged if the master denies its
 * slaves access, which one scenario does on purpose.
 */
export async function lostChanges(
  group: Trial,
  changes: OperatorChanges,
  known: KnownIssueFilter,
): Promise<readonly Violation[]> {
  let reading = await changes.read();
  if (judgeMetadataTables(reading).violations.length > 0) {
    if (await leavesOutCopiedTables(group)) return [];
    const look = async () => known.unexplained(judgeMetadataTables((reading = await changes.read())).violations);
    // A timeout is not an error here: the judge reports whatever is still missing.
    await until('metadata tables are complete', look, ({ length }) => length === 0, { deadlineMs: copyingMs }).catch(
      ignoreUnlessLabBug,
    );
  }
  return group.judge(reading);
}
