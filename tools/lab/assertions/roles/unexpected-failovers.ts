import { isSafetyFailure } from '../../judge/checks.ts';
import { type MasterSwitch, unexpectedFailovers } from '../../cluster/master-switches.ts';
import { ConditionFailure, Inconclusive, NotYet } from '../../../base/errors.ts';
import { starvationMonitor } from '../../../base/waiting/starvation.ts';
import type { Trial } from '../../trial/trial.ts';
import { describeFailover } from '../../../base/failure.ts';

/**
 * CPU starvation this long before a failover may have caused it through missed heartbeats, even with the slowest
 * profile.
 */
const causeMs = 20_000;

/**
 * Attributes a liveness failure to an earlier unexpected failover, if there was one. On an overloaded machine the
 * result is then inconclusive; otherwise the failover is reported as the failure. Safety violations are returned
 * unchanged.
 */
export function attributeToFailover(thrown: unknown, trial: Trial): unknown {
  if (!(thrown instanceof ConditionFailure || thrown instanceof NotYet)) return thrown;
  if (isSafetyFailure(thrown.details) || thrown.details.kind === 'failover') return thrown;
  const [first] = unexpectedFailovers(trial.cluster.observer.history, trial.group);
  return first === undefined ? thrown : failoverFailure(first, thrown);
}

/** Throws if the master changed although nothing caused or requested that, unless machine load explains it. */
export function assertNoUnexpectedFailover({ cluster, group }: Trial): void {
  for (const unasked of unexpectedFailovers(cluster.observer.history, group)) {
    const failure = failoverFailure(unasked);
    if (failure instanceof ConditionFailure) throw failure;
  }
}

/**
 * Builds the error for an unexpected failover.
 * @param later the error that a step threw after the failover
 */
export function failoverFailure(
  { from, to, masterEpoch, atMs }: MasterSwitch,
  later?: ConditionFailure | NotYet,
): ConditionFailure | Inconclusive {
  const failover = { from, to, epoch: masterEpoch };
  const busy = starvationMonitor.since(atMs - causeMs, atMs)?.text;
  const text = `${describeFailover(failover)}${busy === undefined ? '' : `, while ${busy}`}.`;
  const Failure = busy === undefined ? ConditionFailure : Inconclusive;
  if (later === undefined) return new Failure(`There was ${text}`, { kind: 'failover', failover, busy });
  const { details } = later;
  return new Failure(`${later.message}\nThis was preceded by ${text}`, {
    ...details,
    failover,
    busy: busy ?? details.busy,
  });
}
