import { existsSync } from 'node:fs';
import type { ReplicaIdentity } from '../../../reference-impl/client/controller-calls.ts';
import { refusalCode } from '../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import type { Delivery, ReplicaLog } from '../check/ledger.ts';
import { acknowledgedInEverySyncReplica } from '../check/replicas.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { type Deadline, until } from '../../base/waiting/until.ts';
import { isOn } from '../../base/input/settings-file.ts';
import { keysInCommitLog, segmentFiles } from '../traffic/commit-log.ts';
import { drainBroker } from '../traffic/drain.ts';
import type { Trial } from '../trial/trial.ts';

/**
 * Logs of the replicas in the SyncStateSet of a trial's group. None where no controller can tell the set.
 * @param confirmed acknowledged messages that the master gives out
 */
export async function memberLogs(trial: Trial, confirmed: readonly Delivery[]): Promise<readonly ReplicaLog[]> {
  const { cluster, controllers, options } = trial;
  if (!trial.isElected || cluster.running('controller').length * 2 <= controllers.length) return [];
  const fromOffset = beginOf(confirmed);
  const poll = async () => {
    // Controllers that lost their data know no member.
    const members = (await cluster.observer.record(trial.group))?.inSyncReplicas ?? [];
    return (await Promise.all(members.map((member) => logOf(trial, member, fromOffset)))).flat();
  };
  const untold = (text: string) =>
    options.observe('in sync', false, `the logs of in-sync replicas were not read: ${text}`);
  return await caughtUpLogs(confirmed, poll, trial.within('switch'), untold);
}

/**
 * Logs of replicas in sync, as soon as they hold what masters confirmed, or as they are at the deadline.
 * @param poll whose they are may change: who cannot catch up any more leaves the SyncStateSet
 * @param untold hears why, when no poll ever succeeded
 */
export async function caughtUpLogs(
  confirmed: readonly Delivery[],
  poll: () => Promise<readonly ReplicaLog[]>,
  deadline: Deadline,
  untold: (text: string) => void,
): Promise<readonly ReplicaLog[]> {
  const seen: { logs: readonly ReplicaLog[] | null } = { logs: null };
  const missing = async () => {
    seen.logs = await poll();
    return acknowledgedInEverySyncReplica(confirmed, seen.logs).map(({ text }) => text);
  };
  const none = (texts: readonly string[]) => texts.length === 0;
  try {
    await until('in-sync replicas have all acknowledged messages', missing, none, { ...deadline, pollMs: 200 });
  } catch (thrown) {
    // What is missing is for the checker to report.
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    if (seen.logs === null) untold(thrown.message);
  }
  return seen.logs ?? [];
}

/** Where the first of these messages is in the log: what lies before it need not be read. */
export function beginOf(confirmed: readonly Delivery[]): number {
  return confirmed.reduce((first, { physicalOffset }) => Math.min(first, physicalOffset), Infinity);
}

/** The log of a member of the set; nothing for one that cannot be read, or that cannot catch up and need not have all. */
async function logOf(
  trial: Trial,
  { brokerId, brokerAddress }: ReplicaIdentity,
  fromOffset: number,
): Promise<ReplicaLog[]> {
  const { cluster, group, traffic, options } = trial;
  const server = cluster.replicas(group).find((one) => cluster.addressOf(one) === brokerAddress);
  if (server === undefined) return [];
  const { allAckInSyncStateSet, storePathCommitLog } = cluster.configOf(server);
  // Under allAckInSyncStateSet every send waited for it, dead or alive.
  if (cluster.process(server.name).state !== 'running' && !isOn(allAckInSyncStateSet)) return [];
  const replica = { brokerName: group, brokerId, address: brokerAddress };
  const folder = String(storePathCommitLog);
  if (existsSync(folder)) {
    const startOffset = segmentFiles(folder)[0]?.startOffset ?? 0;
    return [{ ...replica, startOffset, keys: keysInCommitLog(folder, traffic.topic, fromOffset) }];
  }
  // A target may keep its log in another form: then what it gives out counts.
  if (cluster.process(server.name).state !== 'running') return [];
  try {
    const from = { topic: traffic.topic, brokerName: group, address: brokerAddress, consumer: server.name };
    const rows = await drainBroker(trial.operator, from);
    return [{ ...replica, startOffset: 0, keys: new Set(rows.map(({ key }) => key)), given: rows }];
  } catch (thrown) {
    // So answers a slave without slaveReadEnable; whatever else is refused may be given at the next poll.
    if (refusalCode(thrown) !== ResponseCode.SYSTEM_BUSY) throw thrown;
    options.observe('in sync', false, `the log of ${server.name} was not read: as a slave it returns no messages`);
    return [];
  }
}
