import type { KnownFindings } from '../known-findings.ts';
import type { OperatorChanges } from './operator-changes.ts';
import type { WatchedGroup } from '../../assertions/group/watched-group.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { judgeTables } from '../../judge/tables.ts';
import { until } from '../../../base/waiting/until.ts';
import { whyCopyIsRefused } from '../../assertions/metadata/copy-permission.ts';

/** An Apache RocketMQ slave briefly lacks entries of a metadata table while it copies the table. */
const copyingMs = 1_000;

/** Judges the operator's changes, unless the master denies its slaves access, which one scenario arranges. */
export async function lostChanges(
  group: WatchedGroup,
  changes: OperatorChanges,
  known: KnownFindings,
): Promise<readonly Violation[]> {
  let reading = await changes.read();
  if (judgeTables(reading).violations.length > 0) {
    if ((await whyCopyIsRefused(group)) !== null) return [];
    const look = async () => known.unexplained(judgeTables((reading = await changes.read())).violations);
    // A timeout is not an error here: the judge reports whatever is still missing.
    await until('metadata tables are complete', look, ({ length }) => length === 0, { deadlineMs: copyingMs }).catch(
      ignoreUnlessLabBug,
    );
  }
  return group.history.record(reading).violations;
}
