// Detects steps that expect something of a server that an earlier step has stopped or cut off. Such a failure is a
// mistake in the scenario, not in the server.
import {
  ConditionFailure,
  failureDetails,
  Inconclusive,
  isLabBug,
  ScenarioError,
  Unsupported,
  ProcessExit,
} from '../../base/errors.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { isSafetyFailure } from '../judge/checks.ts';
import type { StepTraits } from '../settings/step-traits.ts';
import type { Trial } from './trial.ts';

/**
 * Whether a step has stopped or paused the server, or has not started it yet. False for a server that exited by itself.
 */
export function isTakenDown({ cluster }: Trial, { name }: PlannedServer): boolean {
  const { state, unexpectedExit } = cluster.process(name);
  return state !== 'running' && !unexpectedExit;
}

/** Returns true if the connections that `from` opens to `to` are blocked in at least one direction. */
export function isLinkCut({ cluster }: Trial, from: PlannedServer, to: PlannedServer): boolean {
  const link = cluster.links.find((candidate) => candidate.from === from.name && candidate.to === to.name);
  return link?.fault === 'blackholed' || link?.fault === 'refused';
}

export function takenDownError({ name }: PlannedServer, options?: ErrorOptions): ScenarioError {
  return new ScenarioError(
    `This step needs ${name} to run, but the scenario has stopped it or not started it. Bring it back first, as with "they come back", or name another server.`,
    options,
  );
}

/**
 * Returns the error to report for a step that failed on these servers: a `ScenarioError` if the scenario has taken one
 * of them down and that can explain the failure, and otherwise the original error.
 */
export function explainTakenDown(trial: Trial, servers: readonly PlannedServer[], thrown: unknown): unknown {
  const down = servers.find((server) => isTakenDown(trial, server));
  return down !== undefined && mayComeFromFault(thrown) ? takenDownError(down, { cause: thrown }) : thrown;
}

/**
 * Like `explainTakenDown`, but for a step that queries the NameServers or the leading controller while too few of them
 * are running.
 */
export function explainTooFewRunning(trial: Trial, asked: NonNullable<StepTraits['asks']>, thrown: unknown): unknown {
  if (!mayComeFromFault(thrown)) return thrown;
  for (const role of asked) {
    const servers = trial.cluster.plan.servers.filter((server) => server.role === role);
    const running = servers.filter((server) => !isTakenDown(trial, server)).length;
    const isEnough = role === 'namesrv' ? running > 0 : 2 * running > servers.length;
    if (servers.length > 0 && !isEnough)
      return new ScenarioError(
        `This step asks the ${role === 'namesrv' ? 'NameServers' : 'leading controller'}, but the scenario has left ${running} of ${servers.length} running. Bring them back first, or name brokers by their position, as in "the first replica".`,
        { cause: thrown },
      );
  }
  return thrown;
}

/**
 * Like `explainTakenDown`, but for a step that waits for these replicas to copy data while the scenario has cut one of
 * them off from the master.
 */
export function explainCutOff(trial: Trial, replicas: readonly PlannedServer[], thrown: unknown): unknown {
  const masterName = trial.cluster.observer.lastListed(trial.group);
  const master = trial.replicas.find(({ name }) => name === masterName);
  const isStalled = (server: PlannedServer) => trial.faults.has(server, 'stalled-replication');
  const cutOff = replicas.find(
    (replica) =>
      master !== undefined &&
      replica !== master &&
      (isLinkCut(trial, replica, master) || isStalled(replica) || isStalled(master)),
  );
  if (
    cutOff === undefined ||
    !(thrown instanceof ConditionFailure || thrown instanceof Inconclusive) ||
    !mayComeFromFault(thrown)
  )
    return thrown;
  return new ScenarioError(
    `This step needs ${cutOff.name} to copy from ${masterName}, but the scenario has cut it off. End that fault first, with "they come back" or "the network is restored".`,
    { cause: thrown },
  );
}

/**
 * Returns true if a fault of the scenario could explain this error. A fault never explains a safety violation or a
 * crash.
 */
export function mayComeFromFault(thrown: unknown): boolean {
  const isOtherVerdict = [ScenarioError, Unsupported, ProcessExit].some((kind) => thrown instanceof kind);
  return !isOtherVerdict && !isLabBug(thrown) && !isSafetyFailure(failureDetails(thrown));
}
