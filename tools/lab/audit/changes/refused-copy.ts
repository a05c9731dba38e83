import { whyCopyIsRefused } from '../../assertions/metadata/copy-permission.ts';
import type { Trial } from '../../trial/trial.ts';

/** Returns true, and says so in the report, if access control keeps the slaves from copying their master's tables. */
export async function leavesOutCopiedTables(group: Trial): Promise<boolean> {
  if ((await whyCopyIsRefused(group)) === null) return false;
  const what = 'copied topics, groups and offsets, because access control keeps the slaves from copying them';
  group.leavesOut(what);
  return true;
}
