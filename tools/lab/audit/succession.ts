import type { Operator } from '../../../reference-impl/client/operator.ts';
import type { Violation } from '../judge/history/ledger.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { deadDetectionRangeMs } from '../assertions/intervals.ts';
import { awaitCaughtUp } from '../assertions/replication/replica-logs.ts';
import { assertNoStaleRoutes } from '../assertions/roles/stale-routes.ts';
import { plannedAddress, type PlannedServer } from '../cluster/plan-servers.ts';
import type { FaultName } from '../faults/faults.ts';
import { until } from '../../base/waiting/until.ts';
import { isSettingTrue } from '../../base/input/settings-file.ts';
import type { Trial } from '../trial/trial.ts';
import { inAuditPhase } from './audit-phase.ts';
import { restartControllers } from './controllers.ts';
import { type TriggerAvoidanceCheck, noteSkippedTrigger } from './loss-triggers.ts';
import { SteadyWrites } from './steady-writes.ts';
import { damagedQueueViolations, type QueueOffsetRanges, queuesOfMaster } from './stored-queues.ts';
import { ScheduledMessages } from './scheduled-messages.ts';
import { changedTopicName } from '../assertions/checks/changed-topic.ts';
import { keyLookup } from '../assertions/checks/key-lookup.ts';
import { runCheck } from '../assertions/checks/check.ts';

const sends = 5;
/**
 * A master is disconnected only if its heartbeat timeout (`controllerHeartBeatTimeoutMills`) is at most this many ms,
 * to bound the wait.
 */
const maxHeartbeatTimeoutMs = 5_000;

export async function hasSuccessor({ cluster, group, controllers }: Trial): Promise<boolean> {
  if (cluster.running('controller').length * 2 <= controllers.length) return false;
  return ((await cluster.observer.record(group))?.inSyncReplicas.length ?? 0) > 1;
}

/**
 * Fails over twice. First the master is disconnected while clients still send to it, and returns as a slave that
 * truncates its log. Then the new master is killed. Replication must resume after each failover. Returns the violations
 * found.
 */
export async function failOverTwice(trial: Trial, avoids: TriggerAvoidanceCheck): Promise<Violation[]> {
  const found: Violation[] = [];
  const waiting = new ScheduledMessages(trial);
  await waiting.send();
  using writes = new SteadyWrites(trial);
  let queues: QueueOffsetRanges | undefined;
  for (const fault of [canBeCutOff(trial, avoids) ? 'disconnected' : 'killed', 'killed'] as const) {
    await write(trial);
    await awaitCaughtUp(trial);
    const master = await trial.master();
    // Replication connections were just broken, so wait until a slave is in sync again.
    await until('another replica can take over', () => hasSuccessor(trial), Boolean, trial.within('switch'));
    const before = await queuesOfMaster(trial, queues);
    await replace(trial, master, fault);
    queues = await queuesOfMaster(trial, before);
    found.push(...damagedQueueViolations(before, queues, 'when another replica has taken over'));
    found.push(...(await runCheck(trial, keyLookup)));
    await breakConnections(trial);
  }
  found.push(...(await writes.lost()));
  await awaitCaughtUp(trial);
  if (trial.cluster.faults.hasHitControllers)
    await inAuditPhase('all controllers are killed and restart', () => restartControllers(trial));
  return [...found, ...(await waiting.violations())];
}

/** Takes the master down once and brings it back. Another replica takes over if one can. */
export async function failAndRestoreMaster(trial: Trial, avoids: TriggerAvoidanceCheck): Promise<void> {
  const { cluster } = trial;
  await write(trial);
  if (trial.isElected) await awaitCaughtUp(trial);
  const master = await trial.master();
  const look = () => trial.isElected && hasSuccessor(trial);
  if (await until('the controllers report the SyncStateSet', look, () => true, trial.within('switch'))) {
    // Disconnect the master only with `allAckInSyncStateSet`, because only then is a disconnected master forbidden to
    // acknowledge sends. Otherwise kill it, which is faster.
    const waitsForAll = isSettingTrue(cluster.configOf(master).allAckInSyncStateSet);
    return await replace(trial, master, waitsForAll && canBeCutOff(trial, avoids) ? 'disconnected' : 'killed');
  }
  await cluster.hit(master, 'killed', true);
  await assertNoStaleRoutes(trial);
  await cluster.mend(master);
  await awaitGroupOnline(trial);
}

/**
 * Whether the audit may disconnect the master. The controllers must notice it quickly, and every replica must be
 * running at its original address: links exist only between those addresses, and a cut can be verified only between
 * running replicas.
 */
function canBeCutOff(trial: Trial, avoids: TriggerAvoidanceCheck): boolean {
  const inPlace = trial.running.filter((server) => trial.cluster.addressOf(server) === plannedAddress(server));
  const isSlow = deadDetectionRangeMs(trial)[1] > maxHeartbeatTimeoutMs;
  if (!isSlow && inPlace.length === trial.replicas.length) return !avoids('disconnected-master');
  const reason = isSlow
    ? `the controllers can take more than ${maxHeartbeatTimeoutMs / 1000} s to notice it`
    : 'a replica is stopped or has moved';
  noteSkippedTrigger(trial, 'disconnected-master', reason);
  return false;
}

/**
 * @param master the master from before a successor was seen. One that has been elected since is alone in the
 * SyncStateSet, so nobody could replace it.
 */
async function replace(trial: Trial, master: PlannedServer, fault: FaultName): Promise<void> {
  const { cluster } = trial;
  await cluster.hit(master, fault, true);
  if (fault === 'disconnected') await write(trial, master);
  const isOther = async () => (await cluster.observer.master(trial.group)).name !== master.name;
  await until('another replica is master', isOther, (other) => other, trial.within('switch'));
  await assertNoStaleRoutes(trial);
  await cluster.mend(master);
  await awaitGroupOnline(trial);
}

/**
 * Closes the connections between brokers once. Slaves must reconnect to the current master, even if they had another
 * master before.
 */
async function breakConnections({ cluster, replicas }: Trial): Promise<void> {
  const names = replicas.map(({ name }) => name);
  const links = cluster.links.filter(({ from, to }) => names.includes(from) && names.includes(to));
  for (const link of links) await link.refuse();
  for (const link of links) await link.heal();
}

/** Sends a few messages. Failures are ignored, because an unacknowledged message need not be stored. */
async function write(trial: Trial, to?: PlannedServer): Promise<void> {
  const address = to === undefined ? (await trial.listedMaster()).address : plannedAddress(to);
  const all = Array.from({ length: sends }, () => send(trial.operator, address, trial.group));
  // Do not wait for responses from a disconnected master.
  if (to === undefined) await Promise.all(all);
}

async function send(operator: Operator, address: string, brokerName: string): Promise<void> {
  const body = Buffer.from('a new master is elected');
  const target = { topic: changedTopicName, brokerName, queueId: 0 };
  await operator.send(address, 'PG_succession', target, { body }).catch(() => undefined);
}
