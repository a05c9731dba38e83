import { ConditionFailure, failureDetails, Inconclusive, ScenarioError } from '../../base/errors.ts';
import { isSettingTrue } from '../../base/input/settings-file.ts';
import type { InjectedFault } from '../cluster/fault-list.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { type FaultName, faults } from '../faults/faults.ts';
import type { TimedEvent } from '../judge/history/events.ts';
import { faultPeriods } from '../judge/history/fault-periods.ts';
import type { AwaitedMaster } from '../settings/step-traits.ts';
import { type ElectionFacts, type ReplicaFacts, syncStateSetClause, whyNoMaster } from './no-election.ts';
import { isLinkCut, isTakenDown, mayComeFromFault } from './taken-down.ts';
import type { Trial } from './trial.ts';

/** The failure id for a replica that should have come back as a slave, but is master. */
export const masterAgainFailureId = 'master-again';

/**
 * The time that a slave may need to reconnect to its master. A slave of Apache RocketMQ tries every 5 s, and may need
 * two attempts.
 */
const rejoinMs = 10_000;
const silencingLinkFaults: ReadonlySet<string> = new Set(['blackholed', 'refused', 'frozen', 'half-open', 'late']);
/** A lower bound, valid in every profile, on the timeout after which DLedger followers start an election. */
const dledgerTimeoutMs = 500;

/**
 * Returns the error to report for a step that timed out waiting for a master. If the scenario's own faults make a
 * master impossible, the error is a `ScenarioError`. Otherwise, if no election took place, the SyncStateSet is added to
 * the original error.
 */
export function explainMissingMaster(trial: Trial, awaited: AwaitedMaster, thrown: unknown): unknown {
  const facts = isExplainable(trial, thrown) ? electionFacts(trial) : null;
  const why = facts && whyNoMaster(facts, awaited);
  if (why) return new ScenarioError(`In ${trial.group}, ${why.reason}. ${why.remedy}`, { cause: thrown });
  return facts && awaited === 'failover' ? withSyncStateSet(thrown, facts) : thrown;
}

/**
 * Like `explainMissingMaster`, but for a step that states what a deployment must achieve. Such a step fails whatever
 * the reason, so the reason is only added to the error message.
 */
export function explainMissedObjective(trial: Trial, thrown: unknown): unknown {
  const facts = isExplainable(trial, thrown) ? electionFacts(trial) : null;
  if (facts === null) return thrown;
  const why = whyNoMaster(facts, 'failover');
  return why === null ? withSyncStateSet(thrown, facts) : withClause(thrown, why.reason);
}

/**
 * Returns true if the failure is a missing or wrong master that the scenario's faults could explain. A generated
 * scenario is excluded, because its deadlines are deliberately short.
 */
function isExplainable(trial: Trial, thrown: unknown): boolean {
  const { kind, id } = failureDetails(thrown);
  return (kind === 'timeout' || id === masterAgainFailureId) && !trial.hasShortDeadlines && mayComeFromFault(thrown);
}

function withSyncStateSet(thrown: unknown, { mode, successor, syncStateSet }: ElectionFacts): unknown {
  return mode === 'elected' && successor === null ? withClause(thrown, syncStateSetClause(syncStateSet)) : thrown;
}

function withClause(thrown: unknown, clause: string): Error {
  const { message, ...details } = failureDetails(thrown);
  const seen = details.seen ?? details.wait?.last ?? message.replace(/\.$/, '');
  const Failure = thrown instanceof Inconclusive ? Inconclusive : ConditionFailure;
  return new Failure(`${message.replace(/\.$/, '')}; ${clause}.`, {
    ...details,
    seen: `${seen}; ${clause}`,
    cause: thrown,
  });
}

/**
 * Collects the facts that decide whether the group can have a master. Returns null if the faults cannot explain a
 * missing master.
 */
function electionFacts(trial: Trial): ElectionFacts | null {
  const { cluster, controllers, group, mode, replicas } = trial;
  const lost = trial.faults.ofMasters.findLast(({ server }) => trial.isReplica(server));
  if (lost === undefined && mode === 'elected') return null;
  const master = lost?.server ?? replicas[0]!;
  const settings = cluster.configOf(master);
  // Offer no explanation if slaves may act as master, because an acting master can forward sends to another group.
  if (isSettingTrue(settings.enableSlaveActingMaster)) return null;
  const records = cluster.observer.history
    .filter((event) => event.kind === 'record')
    .filter((event) => event.group === group);
  const record = records.at(-1);
  // Offer no explanation if the controllers have returned to an older SyncStateSet, because no fault of a replica
  // causes that.
  if (records.some(({ syncStateSetEpoch }) => syncStateSetEpoch > record!.syncStateSetEpoch)) return null;
  const current = mode === 'elected' ? record?.master : cluster.observer.lastListed(group);
  const others = replicas.filter((replica) => replica !== master);
  const isAvailable = (server: PlannedServer) =>
    !isTakenDown(trial, server) && !trial.faults.has(server, 'disconnected');
  return {
    mode,
    master: replicaFacts(trial, master, lost),
    isMasterHeard: lost !== undefined && isStillHeard(trial, lost),
    successor: others.find((replica) => replica.name === current && !isTakenDown(trial, replica))?.name ?? null,
    others: others.map((replica) => replicaFacts(trial, replica, lost)),
    syncStateSet: record?.inSync ?? [],
    controllers: { all: controllers.length, available: controllers.filter(isAvailable).length },
    electsUnclean: controllers.some((controller) =>
      isSettingTrue(cluster.configOf(controller).enableElectUncleanMaster),
    ),
    leastReplicas: Math.max(
      Number(settings.minInSyncReplicas ?? 1),
      isSettingTrue(settings.allAckInSyncStateSet) ? 1 : Number(settings.inSyncReplicas ?? 1),
    ),
  };
}

function replicaFacts(trial: Trial, replica: PlannedServer, lost: InjectedFault | undefined): ReplicaFacts {
  return {
    name: replica.name,
    isTakenDown: isTakenDown(trial, replica),
    isCutOff: voters(trial, replica).every((voter) => isLinkCut(trial, replica, voter)),
    isLearner: !trial.electable.includes(replica),
    wasKeptBehind: lost !== undefined && wasKeptBehind(trial.cluster.observer.history, replica.name, lost),
  };
}

function voters({ mode, controllers, replicas }: Trial, replica: PlannedServer): PlannedServer[] {
  return mode === 'elected' ? controllers : replicas.filter((other) => other !== replica);
}

function isStillHeard(trial: Trial, { server, name, atMs }: InjectedFault): boolean {
  const { cluster, mode } = trial;
  const { isOfLinks, isInternal, endsProcess } = faults[name];
  // Peers notice at once that a process has ended, unless it has lost power. A broker may also give up its role because
  // of a fault inside it.
  if (name !== 'power-loss' && (isInternal || endsProcess)) return false;
  const peers = new Set(voters(trial, server).map((voter) => voter.name));
  const isSilence = (event: TimedEvent) =>
    event.kind === 'link' &&
    event.link[0] === server.name &&
    peers.has(event.link[1]) &&
    silencingLinkFaults.has(event.what);
  const { history } = cluster.observer;
  if (isOfLinks && !history.some(isSilence)) return true;
  const timeoutMs =
    mode === 'elected' ? Number(cluster.configOf(server).controllerHeartBeatTimeoutMills ?? 10_000) : dledgerTimeoutMs;
  const periods = faultPeriods(history).filter(
    ({ servers, untilMs }) => servers.includes(server.name) && untilMs >= atMs,
  );
  return periods.every(({ fromMs, untilMs }) => Math.min(untilMs, Date.now()) - fromMs < timeoutMs);
}

function wasKeptBehind(
  history: readonly TimedEvent[],
  replica: string,
  { server: master, atMs }: InjectedFault,
): boolean {
  const isCutAt = (fromMs: number) =>
    history.some(
      (event) =>
        event.kind === 'link' && event.atMs === fromMs && (event.what === 'blackholed' || event.what === 'refused'),
    );
  return faultPeriods(history).some(({ servers, fault, fromMs, untilMs }) => {
    const stopsCopy =
      fault === null
        ? servers.includes(replica) && servers.includes(master.name) && isCutAt(fromMs)
        : fault === 'stalled-replication'
          ? servers.includes(replica) || servers.includes(master.name)
          : servers.includes(replica) && (fault === 'paused' || faults[fault as FaultName].endsProcess === true);
    const hasRejoined = history.some(
      (event) => event.kind === 'record' && event.atMs > untilMs && event.inSync.includes(replica),
    );
    return stopsCopy && fromMs < atMs && untilMs > atMs - rejoinMs && !hasRejoined;
  });
}
