import { existsSync } from 'node:fs';
import path from 'node:path';
import { type SegmentFile, segmentFiles } from '../../../lab/traffic/commit-log.ts';
import { isRunning, type Site, type SiteMember } from '../../../lab/upgrade/site.ts';
import { type LogEnds, logEndsOnDisk } from '../../../lab/upgrade/stores/stores.ts';
import { commonPrefixEnd } from './same-log.ts';
import { commitLogFolders } from '../../../lab/cluster/cluster-server.ts';

export interface OriginalLog {
  readonly member: SiteMember;
  readonly ends: LogEnds;
  /** The commit log files of the user's original store, which are only read. */
  readonly files: readonly SegmentFile[];
}

/** How much of a user's commit log the group still has after the rehearsal. */
export interface OriginalLogComparison {
  readonly group: string;
  readonly of: string;
  /** The size of the original log, counting complete messages only. */
  readonly bytes: number;
  /** The length of the prefix of the original log that the current master has unchanged. */
  readonly kept: number;
}

/**
 * Inspects the commit log of a copied store before any server starts on it.
 * @param original the user's store folder
 */
export function originalLogOf(member: SiteMember, original: string): OriginalLog {
  return { member, ends: logEndsOnDisk(member), files: logFiles([path.join(original, 'commitlog')]) };
}

/** Compares the original commit log byte by byte with that of the group's current master. */
export async function compareOriginalLog(
  { member, ends, files }: OriginalLog,
  site: Site,
): Promise<OriginalLogComparison> {
  const group = member.group!;
  const bytes = ends.maxOffset - ends.minOffset;
  const running = site.replicas(group).filter(isRunning);
  const master = running.length === 0 ? member : await site.masterOf(group);
  const same = commonPrefixEnd(files, logFiles(commitLogFolders(master)), ends);
  return { group, of: member.name, bytes, kept: same - ends.minOffset };
}

function logFiles(folders: readonly string[]): SegmentFile[] {
  return segmentFiles(...folders.filter((folder) => existsSync(folder)));
}
