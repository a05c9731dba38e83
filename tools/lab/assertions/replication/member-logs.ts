import { existsSync } from 'node:fs';
import type { ReplicaIdentity } from '../../../../reference-impl/client/controller-calls.ts';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import type { Delivery, ReplicaLog } from '../../judge/history/ledger.ts';
import { checkAcknowledgedInSyncReplicas } from '../../judge/invariants/replicas.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { keysInCommitLog, segmentFiles } from '../../traffic/commit-log.ts';
import { drainBroker } from '../../traffic/drain.ts';
import type { Trial } from '../../trial/trial.ts';

/**
 * Reads the logs of the replicas in a trial's SyncStateSet. Returns an empty list if no majority of controllers is
 * running, and null if the reads failed.
 * @param confirmed the acknowledged messages that the master serves
 */
export async function inSyncReplicaLogs(
  trial: Trial,
  confirmed: readonly Delivery[],
): Promise<readonly ReplicaLog[] | null> {
  const { cluster, controllers, options } = trial;
  if (!trial.isElected || cluster.running('controller').length * 2 <= controllers.length) return [];
  const fromOffset = firstPhysicalOffset(confirmed);
  const poll = async () => {
    // The record is missing if the controllers have lost their data.
    const members = (await cluster.observer.record(trial.group))?.inSyncReplicas ?? [];
    return (await Promise.all(members.map((member) => logOf(trial, member, fromOffset)))).flat();
  };
  let wereRead = true;
  const onUnreadable = (text: string) => {
    wereRead = false;
    options.observe('in sync', false, `the logs of in-sync replicas were not read: ${text}`);
  };
  const logs = await awaitCaughtUpLogs(confirmed, poll, trial.within('switch'), onUnreadable);
  return wereRead ? logs : null;
}

/**
 * Returns the logs of the in-sync replicas as soon as they have all `confirmed` messages, or as they are at the
 * deadline.
 * @param poll reads the logs. The set of replicas can change between polls, because a replica that cannot catch up
 * leaves the SyncStateSet.
 * @param onUnreadable called with the reason if no poll succeeded
 */
export async function awaitCaughtUpLogs(
  confirmed: readonly Delivery[],
  poll: () => Promise<readonly ReplicaLog[]>,
  deadline: Deadline,
  onUnreadable: (text: string) => void,
): Promise<readonly ReplicaLog[]> {
  const seen: { logs: readonly ReplicaLog[] | null } = { logs: null };
  const missing = async () => {
    seen.logs = await poll();
    return checkAcknowledgedInSyncReplicas(confirmed, seen.logs).map(({ text }) => text);
  };
  const none = (texts: readonly string[]) => texts.length === 0;
  try {
    await until('in-sync replicas have all acknowledged messages', missing, none, { ...deadline, pollMs: 200 });
  } catch (thrown) {
    // A timeout is not an error here: the checker reports what is missing.
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    if (seen.logs === null) onUnreadable(thrown.message);
  }
  return seen.logs ?? [];
}

/** Returns the lowest commit log offset of these messages. The log before that offset need not be read. */
export function firstPhysicalOffset(confirmed: readonly Delivery[]): number {
  return confirmed.reduce((first, { physicalOffset }) => Math.min(first, physicalOffset), Infinity);
}

/**
 * Reads the log of one member of the SyncStateSet. Returns an empty list if the log cannot be read, or if the replica
 * is down and is not required to have every message.
 */
async function logOf(
  trial: Trial,
  { brokerId, brokerAddress }: ReplicaIdentity,
  fromOffset: number,
): Promise<ReplicaLog[]> {
  const { cluster, group, traffic, options } = trial;
  const server = cluster.replicas(group).find((replica) => cluster.addressOf(replica) === brokerAddress);
  if (server === undefined) return [];
  const { allAckInSyncStateSet, storePathCommitLog } = cluster.configOf(server);
  // With `allAckInSyncStateSet`, every send waited for this replica, so its log counts even if it is down.
  if (cluster.process(server.name).state !== 'running' && !isSettingTrue(allAckInSyncStateSet)) return [];
  const replica = { brokerName: group, brokerId, address: brokerAddress };
  const folder = String(storePathCommitLog);
  if (existsSync(folder)) {
    const startOffset = segmentFiles(folder)[0]?.startOffset ?? 0;
    return [{ ...replica, startOffset, keys: keysInCommitLog(folder, traffic.topic, fromOffset) }];
  }
  // A target may store its log in another format, so read its messages by pulling instead.
  if (cluster.process(server.name).state !== 'running') return [];
  try {
    const from = { topic: traffic.topic, brokerName: group, address: brokerAddress, consumer: server.name };
    const rows = await drainBroker(trial.operator, from);
    return [{ ...replica, startOffset: 0, keys: new Set(rows.map(({ key }) => key)), given: rows }];
  } catch (thrown) {
    // A slave without `slaveReadEnable` responds with `SYSTEM_BUSY`. Other refusals may clear by the next poll.
    if (refusalCode(thrown) !== ResponseCode.SYSTEM_BUSY) throw thrown;
    options.observe('in sync', false, `the log of ${server.name} was not read: as a slave it returns no messages`);
    return [];
  }
}
