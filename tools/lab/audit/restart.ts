import { setTimeout as delay } from 'node:timers/promises';
import type { BrokerEpochs, EpochEntry } from '../../../reference-impl/client/broker-calls.ts';
import type { Violation } from '../judge/history/ledger.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { brokerIntervalMs } from '../assertions/intervals.ts';
import { assertLogsConverge, awaitCaughtUp } from '../assertions/replication/replica-logs.ts';
import { startWaves } from '../cluster/start-order.ts';
import type { FaultName } from '../faults/faults.ts';
import type { Trial } from '../trial/trial.ts';
import type { TriggerAvoidanceCheck } from './loss-triggers.ts';
import { SteadyWrites } from './steady-writes.ts';
import { logStartsMayDiffer } from '../assertions/replication/log-files.ts';
import { damagedQueueViolations, queuesOfMaster } from './stored-queues.ts';
import { failAndRestoreMaster } from './succession.ts';
import { ScheduledMessages } from './scheduled-messages.ts';
import { checkStaleRoutes } from './listed-routes.ts';
import { routeQueues } from '../assertions/checks/route-queues.ts';
import { runCheck } from '../assertions/checks/check.ts';

/** Time for the broker's timer service, which polls every 100 ms, to pick up new messages. */
const timerPickupMs = 200;
/** The longest wait for the timer wheel to be flushed. */
const maxWheelFlushWaitMs = 1_100;
/** Logs larger than this many bytes are not compared byte by byte. */
const maxComparedLogBytes = 64 * 1024 * 1024;

/**
 * Stops all servers at once under traffic and restarts them. Returns violations for lost messages and shortened queues.
 */
export async function restartAll(trial: Trial, fault: FaultName, avoids: TriggerAvoidanceCheck): Promise<Violation[]> {
  const { cluster } = trial;
  const before = await queuesOfMaster(trial);
  const servers = cluster.plan.processes
    .map(({ servers: [first] }) => first!)
    .filter(({ name }) => cluster.process(name).state === 'running');
  const waiting = new ScheduledMessages(trial, !avoids('timers-during-restart'));
  using writes = new SteadyWrites(trial);
  await waiting.send();
  if (fault === 'killed') {
    // Messages sent after the timer wheel is flushed exist only in the timer log, and must be recovered from there.
    await delay(Math.min(brokerIntervalMs(trial, 'timerFlushIntervalMs') + 100, maxWheelFlushWaitMs));
    await waiting.send();
    await delay(timerPickupMs);
  }
  writes.isPaused = trial.isElected && avoids('writes-during-shutdown');
  if (trial.isElected) await awaitCaughtUp(trial);
  await Promise.all(servers.map((server) => cluster.hit(server, fault)));
  writes.isPaused = false;
  for (const wave of startWaves(cluster.plan.processes)) {
    const waveServers = servers.filter(({ process }) => wave.some(({ name }) => name === process));
    await Promise.all(waveServers.map((server) => cluster.mend(server)));
  }
  await awaitGroupOnline(trial);
  const lost = await writes.lost();
  await compareLogs(trial);
  const now = await queuesOfMaster(trial, before);
  return [
    ...lost,
    ...(await waiting.violations()),
    ...damagedQueueViolations(before, now, 'after a restart of all servers'),
  ];
}

/**
 * Takes the master down under traffic, brings it back, and returns any violations. Call this after all checks of the
 * restart, because a failover permits some message losses that those checks would otherwise report.
 */
export async function failRestartedMaster(trial: Trial, avoids: TriggerAvoidanceCheck): Promise<Violation[]> {
  using writes = new SteadyWrites(trial);
  await failAndRestoreMaster(trial, avoids);
  const lost = await writes.lost();
  await compareLogs(trial);
  return [...lost, ...(await runCheck(trial, routeQueues)), ...(await checkStaleRoutes(trial))];
}

async function compareLogs(trial: Trial): Promise<void> {
  if (
    trial.isElected &&
    trial.running.length > 1 &&
    !logStartsMayDiffer(trial) &&
    (await sizeOf(trial)) < maxComparedLogBytes
  )
    await assertLogsConverge(trial, trial.replicas, hasMessages);
}

/**
 * Whether the log has any data in this epoch. Apache RocketMQ's slaves learn of an epoch only by receiving its data, so
 * they may lack an empty epoch.
 */
function hasMessages(epoch: EpochEntry, { epochList, maxOffset }: BrokerEpochs): boolean {
  return epoch.startOffset < (epochList[epochList.indexOf(epoch) + 1]?.startOffset ?? maxOffset);
}

async function sizeOf(trial: Trial): Promise<number> {
  const { name } = await trial.listedMaster();
  return (await trial.cluster.observer.epochs(name)).maxOffset;
}
