import { setTimeout as delay } from 'node:timers/promises';
import { ControllerRecord } from '../../assertions/controllers/controller-record.ts';
import { awaitTopicOnReplicas } from '../../assertions/replication/replica-logs.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { type FaultName, faults } from '../../faults/faults.ts';
import { ScenarioError } from '../../../base/errors.ts';
import type { Trial } from '../../trial/trial.ts';
import { meansCurrentMaster, serversOf } from '../../trial/who.ts';

export async function injectFault(
  trial: Trial,
  server: PlannedServer,
  fault: FaultName,
  wasMaster?: boolean,
): Promise<void> {
  await trial.cluster.hit(server, fault, wasMaster);
  const after = trial.hasTraffic ? `, after ${trial.traffic.acknowledged} acknowledgements` : '';
  trial.observe(fault, server.name, `${server.name} ${faults[fault].what}${after}`);
}

/**
 * Injects a fault simultaneously into all running servers that the phrases refer to. The controllers' record is saved
 * first, and all phrases are resolved before any fault.
 */
export async function injectFaultIntoAll(
  trial: Trial,
  words: readonly string[],
  fault: FaultName,
): Promise<readonly PlannedServer[]> {
  await trial.with(ControllerRecord).rememberBeforeFault();
  const found = await Promise.all(
    words.map(async (who) => {
      const living = (await serversOf(trial, who)).filter((server) => isAlive(trial, server));
      // Topics are not in the DLedger log, so a replica can take over only after it has copied them.
      if (meansCurrentMaster(who) && trial.options.topology.brokers[0]!.roles === 'dledger')
        await awaitTopicOnReplicas(trial);
      return living.map((server) => ({ server, wasMaster: meansCurrentMaster(who) || undefined }));
    }),
  );
  const all = found.flat();
  if (all.length === 0)
    throw new ScenarioError(`This step refers to ${words.join(' and ')}, but none of them is running.`);
  await Promise.all(all.map(({ server, wasMaster }) => injectFault(trial, server, fault, wasMaster)));
  return all.map(({ server }) => server);
}

export async function injectFaultFor(
  trial: Trial,
  words: readonly string[],
  fault: FaultName,
  durationMs: number,
): Promise<void> {
  const servers = await injectFaultIntoAll(trial, words, fault);
  // This sleep is the fault's duration, not a wait for its effect.
  await delay(durationMs);
  await Promise.all(servers.map((server) => trial.cluster.mend(server)));
}

export function isAlive({ cluster }: Trial, { name }: PlannedServer): boolean {
  return ['running', 'paused'].includes(cluster.process(name).state);
}
