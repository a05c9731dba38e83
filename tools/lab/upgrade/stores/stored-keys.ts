import { existsSync, globSync } from 'node:fs';
import path from 'node:path';
import { isRunning, type Site, type SiteMember } from '../site.ts';
import { type SendAttempt, keysOf } from '../../judge/history/ledger.ts';
import { keysInDledgerLog, keysInCommitLog } from '../../traffic/commit-log.ts';
import { commitLogFolders, roleModeOf } from '../../cluster/cluster-server.ts';

export function keysStoredBy(member: SiteMember): Set<string> {
  // A broker that runs in another mode serves nothing from its DLedger log.
  const isIgnored = isRunning(member) && roleModeOf(member.prepared.config) !== 'dledger';
  const ofDledger = (isIgnored ? [] : globSync('dledger-*/data', { cwd: member.storeFolder! })).map((name) =>
    path.join(member.storeFolder!, name),
  );
  return keysInCommitLog(
    commitLogFolders(member).filter((folder) => existsSync(folder)),
    null,
  ).union(keysInDledgerLog(ofDledger));
}

/**
 * Returns the keys of the sent messages that every replica of their group has in its commit log. A slow master may
 * still serve these messages later.
 */
export function keysInEveryLog(site: Site, sends: readonly SendAttempt[]): Set<string> {
  return keysOf(
    [...Map.groupBy(sends, ({ brokerName }) => brokerName)].flatMap(([group, ofGroup]) => {
      const logs = site.replicas(group).map(keysStoredBy);
      return ofGroup.filter(({ key }) => logs.length > 0 && logs.every((keys) => keys.has(key)));
    }),
  );
}
