import { appendFileSync } from 'node:fs';
import { access, readdir } from 'node:fs/promises';
import path from 'node:path';
import { assert } from '../../../../reference-impl/base/assert.ts';
import { ControllerRecordCheck } from '../../assertions/controllers/controller-record.ts';
import { IdentityFile } from '../../assertions/controllers/identity-file.ts';
import { awaitListedAsMaster } from '../../assertions/roles/masters.ts';
import { assertLogsConverge, logFolder } from '../../assertions/replication/replica-logs.ts';
import { assertNoStaleRoutes } from '../../assertions/roles/stale-routes.ts';
import { awaitJoined } from '../../assertions/roles/sync-state-set.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure, ScenarioError } from '../../../base/errors.ts';
import { controllerModeOnly, prerequisites, type StepTraits, subjectKindSets } from '../../settings/step-traits.ts';
import { explainMissingMaster, masterAgainFailureId } from '../../trial/missing-master.ts';
import type { Trial } from '../../trial/trial.ts';
import { followingControllers, resolveServersToRestore, resolveServers } from '../../trial/who.ts';
import { addEmptyLogFile, addUnwrittenQueueFile, raiseTopicVersion } from './damaged-store.ts';
import { injectFault, isAlive, uniqueByProcess } from './faults.ts';
import { MachineFailures } from './lost-servers.ts';
import { UnreplicatedWrites, unreplicatedWritesStep } from './unreplicated-writes.ts';
import { removeOwnedAsync } from '../../machine/ownership.ts';
import { existingLogFolders } from '../../assertions/group/group-evidence.ts';

type OfServer = (trial: Trial, server: PlannedServer, sinceMs: number) => Promise<void> | void;

/**
 * A variation of a server's recovery. `change` is applied while the server is stopped, and `outcome` is awaited once it
 * is ready.
 */
export interface RecoveryVariant {
  /**
   * Changes the stopped server. The name of this function is used as the step's fault trait when the final restarts are
   * planned.
   */
  readonly change?: OfServer;
  readonly outcome?: OfServer;
  readonly traits?: StepTraits;
}

const ofBrokers: StepTraits = { subjects: subjectKindSets.broker };

export const defaultRecoveryVariant: RecoveryVariant = {};

/** The variations of "comes back" and "restarts", by their phrase in the step. */
export const recoveryVariants: Readonly<Record<string, RecoveryVariant>> = {
  '': defaultRecoveryVariant,
  ' as a slave': {
    outcome: assertRejoinsAsSlave,
    traits: { subjects: subjectKindSets.oneReplica, asks: ['namesrv', 'controller'] },
  },
  ' as master': { outcome: awaitListedAsMaster, traits: { subjects: subjectKindSets.oneReplica, asks: ['namesrv'] } },
  ' and truncates its log to match the new master': {
    traits: {
      modes: controllerModeOnly,
      subjects: subjectKindSets.oneReplica,
      needs: [prerequisites.lostMaster, unreplicatedWritesStep],
    },
    async outcome(trial, server, sinceMs) {
      await assertRejoinsAsSlave(trial, server, sinceMs);
      await trial.with(UnreplicatedWrites).assertTruncated();
      await assertLogsConverge(trial);
    },
  },
  ' at another address': { change: move, traits: { ...ofBrokers, gives: ['a slave restarts at another address'] } },
  ' without its data': { change: loseData },
  ' without their data': { change: loseData },
  ' without its messages': { change: loseMessages, traits: ofBrokers },
  ' without its commit log': { change: loseLog, traits: { ...ofBrokers, modes: ['elected', 'fixed'] } },
  ' without its identity files': { change: loseIdentity, traits: { ...ofBrokers, modes: controllerModeOnly } },
  ' with a peer missing in its file': {
    change: lackPeer,
    traits: { subjects: subjectKindSets.controller, least: { controller: 3 } },
  },
  ' without enableControllerInNamesrv in its file': { change: lackControllerSwitch },
  ' with diskMaxUsedSpaceRatio=90 added to its file': { change: addLine, traits: ofBrokers },
  ' with an empty file at the end of its commit log': {
    change: addEmptyLogFile,
    traits: { ...ofBrokers, modes: ['elected', 'fixed'] },
  },
  ' with an unwritten file in a consume queue': { change: addUnwrittenQueueFile, traits: ofBrokers },
  ' with a version counter of 3000000000 in its topic table': { change: raiseTopicVersion, traits: ofBrokers },
};

export async function recoverServers(trial: Trial, who: string, way: RecoveryVariant): Promise<void> {
  const servers = await resolveServersToRestore(trial, who);
  await trial.with(MachineFailures).end(servers);
  if (way.change !== undefined) await killRunningServers(trial, servers);
  // Check for stale routes before the restart, because the restarted broker's registration would hide a stale entry.
  if (!trial.hasShortDeadlines && servers.some((server) => server.role === 'broker' && !isAlive(trial, server)))
    await assertNoStaleRoutes(trial);
  await mendAll(trial, servers, way);
  // Wait until the old master can be elected again, in case the next step takes down the new one. Campaigns skip the
  // wait on purpose.
  if (who === 'the old master' && way === defaultRecoveryVariant && trial.isElected && !trial.hasShortDeadlines)
    await awaitJoined(trial);
}

export async function restartServers(trial: Trial, who: string, way: RecoveryVariant): Promise<void> {
  const servers = await resolveServers(trial, who);
  await killRunningServers(trial, servers);
  await mendAll(trial, servers, way);
}

async function killRunningServers(trial: Trial, servers: readonly PlannedServer[]): Promise<void> {
  await trial.with(ControllerRecordCheck).rememberBeforeFault();
  const living = servers.filter((server) => isAlive(trial, server)).map((server) => ({ server }));
  await Promise.all(uniqueByProcess(living).map(({ server }) => injectFault(trial, server, 'killed')));
}

async function mendAll(
  trial: Trial,
  servers: readonly PlannedServer[],
  { change, outcome }: RecoveryVariant,
): Promise<void> {
  const sinceMs = Date.now();
  for (const server of servers) await change?.(trial, server, sinceMs);
  await trial.cluster.mendTogether(servers);
  for (const server of servers) await outcome?.(trial, server, sinceMs);
}

async function assertRejoinsAsSlave(trial: Trial, server: PlannedServer, sinceMs: number): Promise<void> {
  await awaitJoined(trial);
  if ((await trial.master()) === server) {
    const text = `${server.name} should be a slave of the new master, but is master again.`;
    throw explainMissingMaster(
      trial,
      'failover',
      new ConditionFailure(text, { id: masterAgainFailureId, isLate: true }),
    );
  }
  const afterMs = Date.now() - sinceMs;
  trial.observe('returned', afterMs, `${server.name} is a slave of the new master after ${afterMs} ms`);
}

async function move({ cluster, observe }: Trial, { name }: PlannedServer): Promise<void> {
  const prepared = cluster.prepared(name);
  const port = await cluster.host.createPorts().reserveBroker();
  const address = `127.0.0.1:${port}`;
  // Announce 127.0.0.1, because the lab's host name would lead others to a proxy for the old port.
  const config = { ...prepared.config, listenPort: port, brokerIP1: '127.0.0.1' };
  prepared.reconfigure({ config, serves: [{ role: 'broker', listens: address }] });
  observe('moved', address, `${name} listens at ${address}`);
}

/** Deletes a broker's store and identity, or a controller's log. A NameServer stores nothing essential. */
async function loseData(trial: Trial, server: PlannedServer): Promise<void> {
  if (server.role === 'broker') return await loseStore(trial, server);
  const { cluster } = trial;
  const { controllerStorePath, kvConfigPath } = cluster.configOf(server);
  const data = server.role === 'controller' ? controllerStorePath : kvConfigPath;
  if (typeof data !== 'string') throw new ConditionFailure(`${server.name} has no data that could be lost.`);
  if (server.role === 'controller') await access(data);
  await removeOwnedAsync(data, 'private');
  trial.cluster.server(server.name).isWiped = true;
  if (server.role === 'controller' && cluster.running('controller').length === 0) trial.epochsSinceMs = Date.now();
}

async function loseStore(trial: Trial, server: PlannedServer, kept: readonly string[] = []): Promise<void> {
  announceLossOfLog(trial, server);
  const store = String(trial.cluster.configOf(server).storePathRootDir);
  for (const name of await readdir(store))
    if (!kept.includes(name)) await removeOwnedAsync(path.join(store, name), 'private');
  trial.cluster.server(server.name).isWiped = true;
}

/**
 * Records that the scenario deletes a replica's commit log. Throws if that is the last copy of acknowledged messages,
 * because the server would then be blamed for their loss.
 */
function announceLossOfLog(trial: Trial, { name }: PlannedServer): void {
  const withLog = trial.replicas.filter((replica) => existingLogFolders(replica).length > 0);
  const isLastCopy = withLog.length === 1 && withLog[0]!.name === name;
  const hasMessages = trial.activities.some(({ sends }) => sends.some(({ outcome }) => outcome === 'SEND_OK'));
  if (isLastCopy && hasMessages)
    throw new ScenarioError(
      `This step would delete the only copy of the acknowledged messages, on ${name}. Start another replica first, or start the traffic later.`,
    );
  trial.observe('wiped', name, `the scenario deletes the commit log of ${name}`);
}

async function lackPeer(trial: Trial, server: PlannedServer): Promise<void> {
  const other = (await followingControllers(trial)).find((follower) => follower !== server);
  const prepared = trial.cluster.prepared(server.name);
  const peers = String(prepared.config.controllerDLegerPeers).split(';');
  const fewer = peers.filter((peer) => !peer.endsWith(`-${plannedAddress(other!)}`));
  assert(fewer.length === peers.length - 1, 'a controller lists all the others as peers');
  prepared.reconfigure({ config: { ...prepared.config, controllerDLegerPeers: fewer.join(';') } });
}

function lackControllerSwitch({ cluster }: Trial, { name }: PlannedServer): void {
  const prepared = cluster.prepared(name);
  const { enableControllerInNamesrv: _leftOut, ...config } = prepared.config;
  prepared.reconfigure({ config });
}

/** Appends a duplicate key to a broker's configuration file, as an operator might. */
function addLine({ cluster }: Trial, { process }: PlannedServer): void {
  appendFileSync(cluster.prepared(process).configFile, '\n# since today\ndiskMaxUsedSpaceRatio = 90\n');
}

async function loseMessages(trial: Trial, server: PlannedServer): Promise<void> {
  await loseStore(trial, server, ['brokerIdentity']);
}

/** Simulates a new disk under `storePathCommitLog`. The epoch file, the checkpoint and the queues remain. */
async function loseLog(trial: Trial, server: PlannedServer): Promise<void> {
  const folder = logFolder(trial, server);
  await access(folder);
  announceLossOfLog(trial, server);
  await removeOwnedAsync(folder, 'private');
  trial.cluster.server(server.name).isWiped = true;
}

function loseIdentity(trial: Trial, server: PlannedServer): void {
  new IdentityFile(trial, server).lose();
}
