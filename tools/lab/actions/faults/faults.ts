import { setTimeout as delay } from 'node:timers/promises';
import { ControllerRecordCheck } from '../../assertions/controllers/controller-record.ts';
import { awaitTopicOnReplicas } from '../../assertions/replication/replica-logs.ts';
import { BacklogDuringPause } from '../../assertions/roles/backlog-fields.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { type FaultName, faults } from '../../faults/faults.ts';
import { ScenarioError } from '../../../base/errors.ts';
import type { Trial } from '../../trial/trial.ts';
import { resolveHostOrSite, isHostOrSitePhrase } from '../../trial/areas.ts';
import { meansCurrentMaster, resolveServers } from '../../trial/who.ts';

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
 * Injects a fault simultaneously into all running servers that `words` name. Phrases such as "the master" are resolved
 * first, and the controllers' metadata is saved, because the fault can change both.
 */
export async function injectFaultIntoAll(
  trial: Trial,
  words: readonly string[],
  fault: FaultName,
): Promise<readonly PlannedServer[]> {
  await trial.with(ControllerRecordCheck).rememberBeforeFault();
  // Topics are not in the DLedger log, so wait until the followers have copied them. Even a stopped follower can return
  // as leader.
  const hasDledgerTraffic = trial.hasTraffic && trial.mode === 'dledger';
  if (hasDledgerTraffic && (trial.faults.all.length === 0 || words.some(meansCurrentMaster)))
    await awaitTopicOnReplicas(trial);
  const areas = faults[fault].isOfLinks ? words.filter(isHostOrSitePhrase) : [];
  const found = await Promise.all(
    words
      .filter((who) => !areas.includes(who))
      .map(async (who) => {
        const living = (await resolveServers(trial, who)).filter((server) => isAlive(trial, server));
        return living.map((server) => ({ server, wasMaster: meansCurrentMaster(who) || undefined }));
      }),
  );
  const all = faults[fault].isOfLinks ? found.flat() : uniqueByProcess(found.flat());
  if (all.length === 0 && areas.length === 0)
    throw new ScenarioError(`This step refers to ${words.join(' and ')}, but none of them is running.`);
  const enclosed = areas.map((who) => resolveHostOrSite(trial, who));
  await Promise.all([
    ...all.map(({ server, wasMaster }) => injectFault(trial, server, fault, wasMaster)),
    ...enclosed.map((area) => trial.cluster.hitBorder(area, fault)),
  ]);
  for (const { name } of enclosed) trial.observe(fault, name, `${name} ${faults[fault].what}`);
  return [...all.map(({ server }) => server), ...enclosed.flatMap(({ servers }) => servers)];
}

/**
 * Keeps only the first entry for each process. A NameServer and its embedded controller share one process, which must
 * get a fault only once.
 */
export function uniqueByProcess<T extends { readonly server: PlannedServer }>(all: readonly T[]): T[] {
  return [...Map.groupBy(all, ({ server }) => server.process).values()].map(([first]) => first!);
}

export async function injectFaultFor(
  trial: Trial,
  words: readonly string[],
  fault: FaultName,
  durationMs: number,
): Promise<void> {
  const servers = await injectFaultIntoAll(trial, words, fault);
  // This sleep is the fault's duration, not a wait for its effect.
  const mended = delay(durationMs).then(() => trial.cluster.mendTogether(servers));
  await Promise.all([mended, fault === 'paused' && trial.with(BacklogDuringPause).observe(durationMs)]);
}

export function isAlive({ cluster }: Trial, { name }: PlannedServer): boolean {
  return ['running', 'paused'].includes(cluster.process(name).state);
}
