import type { WatchedGroup } from '../../assertions/group/watched-group.ts';
import { whyCopyIsRefused } from '../../assertions/metadata/copy-permission.ts';
import { auditNotes } from '../notes.ts';

/** Returns true, and says so in the report, if access control keeps the slaves from copying their master's tables. */
export async function leavesOutCopiedTables(group: WatchedGroup): Promise<boolean> {
  if ((await whyCopyIsRefused(group)) === null) return false;
  const what = 'copied topics, groups and offsets, because access control keeps the slaves from copying them';
  group.observe(auditNotes.notChecked, what, `not checked in the final audit: ${what}`);
  return true;
}
