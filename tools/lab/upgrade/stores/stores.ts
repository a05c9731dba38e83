import { existsSync, globSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { commitLogEndOffset, segmentFiles } from '../../traffic/commit-log.ts';
import type { SiteMember } from '../site.ts';
import { readConfigTable } from './config-table.ts';
import { commitLogFolders } from '../../cluster/cluster-server.ts';

export interface LogEnds {
  readonly minOffset: number;
  /** The end of the last complete message. Equal to `minOffset` in an empty log. */
  readonly maxOffset: number;
}

/** The offsets of a stopped broker's commit log, read from disk. Both are 0 if there is no log. */
export function logEndsOnDisk(member: SiteMember): LogEnds {
  const files = segmentFiles(...commitLogFolders(member).filter((folder) => existsSync(folder)));
  return { minOffset: files[0]?.startOffset ?? 0, maxOffset: commitLogEndOffset(files) };
}

/** Whether the store keeps its messages in a DLedger log, which no plain broker can read. */
export function hasDledgerLog({ storeFolder }: SiteMember): boolean {
  return globSync('dledger-*/data/*', { cwd: storeFolder! }).length > 0;
}

export function namesInStore({ storeFolder }: SiteMember, what: 'topics' | 'subscriptionGroup'): string[] {
  const table = what === 'topics' ? 'topicConfigTable' : 'subscriptionGroupTable';
  return Object.keys(readConfigTable(storeFolder!, `${what}.json`, table));
}

export function epochFileOf({ storeFolder, prepared: { config, folder } }: SiteMember): string {
  return path.resolve(folder, String(config.storePathEpochFile ?? path.join(storeFolder!, 'epochFileCheckpoint')));
}

export function epochFiles(member: SiteMember): string[] {
  const file = epochFileOf(member);
  const folder = path.dirname(file);
  if (!existsSync(folder)) return [];
  return readdirSync(folder).filter((name) => name === path.basename(file) || name === `${path.basename(file)}.bak`);
}
