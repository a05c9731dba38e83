import { existsSync } from 'node:fs';
import type { Delivery, ReplicaLog } from '../../judge/history/ledger.ts';
import { firstPhysicalOffset, awaitCaughtUpLogs } from '../../assertions/replication/member-logs.ts';
import type { Deadline } from '../../../base/waiting/until.ts';
import { keysInCommitLog, segmentFiles } from '../../traffic/commit-log.ts';
import { isRunning, type Site } from '../site.ts';
import { commitLogFolders, roleModeOf } from '../../cluster/cluster-server.ts';

export interface SlaveLogsOptions {
  readonly site: Site;
  readonly groups: readonly string[];
  readonly topic: string;
  /** The acknowledged messages that the masters return. */
  readonly confirmed: readonly Delivery[];
  readonly deadline: Deadline;
}

export interface SlaveLogs {
  readonly replicas: readonly ReplicaLog[];
  /** Why the logs could not be read in controller mode, as a clause to append to a sentence. Otherwise ''. */
  readonly unread: string;
}

/**
 * Reads the logs of the replicas in a site's SyncStateSets, once they have the confirmed messages. Empty without
 * controllers.
 */
export async function readSlaveLogs({
  site,
  groups,
  topic,
  confirmed,
  deadline,
}: SlaveLogsOptions): Promise<SlaveLogs> {
  const elected = groups.filter((group) =>
    site.replicas(group).every(({ prepared: { config } }) => roleModeOf(config) === 'elected'),
  );
  if (elected.length === 0) return { replicas: [], unread: '' };
  const logsOf = async (brokerName: string): Promise<ReplicaLog[]> => {
    const fromOffset = firstPhysicalOffset(confirmed.filter((row) => row.brokerName === brokerName));
    const inSync = (await site.cluster.observer.record(brokerName))?.inSyncReplicas ?? [];
    return inSync.flatMap(({ brokerId, brokerAddress: address }) => {
      const member = site.replicas(brokerName).find((replica) => replica.address === address && isRunning(replica));
      const folders = member === undefined ? [] : commitLogFolders(member).filter((folder) => existsSync(folder));
      if (folders.length === 0) return [];
      const startOffset = segmentFiles(...folders)[0]?.startOffset ?? 0;
      return [{ brokerName, brokerId, address, startOffset, keys: keysInCommitLog(folders, topic, fromOffset) }];
    });
  };
  const poll = async () => (await Promise.all(elected.map(logsOf))).flat();
  let unread = '';
  const onUnread = (text: string) => (unread = `; the logs of slaves were not read: ${text}`);
  const replicas = await awaitCaughtUpLogs(confirmed, poll, deadline, onUnread);
  return { replicas, unread };
}
