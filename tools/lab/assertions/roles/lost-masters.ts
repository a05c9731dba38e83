import type { SendAttempt } from '../../judge/history/ledger.ts';
import { sentAfterFault } from '../../judge/invariants/sends.ts';
import type { InjectedFault } from '../../cluster/fault-list.ts';
import { faults } from '../../faults/faults.ts';
import type { Trial } from '../../trial/trial.ts';
import { isProcessFault, type TimedEvent } from '../../judge/history/events.ts';

/** The downtime and data loss caused by one master failure. */
export interface MasterFailureCost {
  readonly fault: InjectedFault;
  /** The time from the fault to the next acknowledgement. Null if none came before a fault was cleared. */
  readonly awayMs: number | null;
  readonly lost: number;
}

/** The names of the two observations recorded for each failed master, in this order. */
export const masterFailureObservations = { away: 'without a master', lost: 'lost with a master' } as const;
/** The value that is recorded instead of the downtime if no replica took over. */
export const noSuccessorValue = 'no successor';

export function reportMasterFailureCosts(
  { faults: list, cluster, traffic, observe }: Trial,
  lost: readonly SendAttempt[],
): void {
  const { history } = cluster.observer;
  for (const { fault, awayMs, lost: count } of masterFailureCosts(
    list.ofMasters,
    traffic.ledger.attempts,
    lost,
    history,
  )) {
    const what = `${fault.server.name} ${faults[fault.name].what} as master`;
    const then =
      awayMs === null
        ? 'no replica took over before a server recovered'
        : `sends were acknowledged again after ${awayMs} ms`;
    observe(masterFailureObservations.away, awayMs ?? noSuccessorValue, `${what}: ${then}`);
    observe(masterFailureObservations.lost, count, `${what}: ${count} acknowledged messages are lost`);
  }
}

/**
 * Computes the downtime and the number of lost messages for each failure of a master.
 * @param hits the faults of masters, in order. Only process faults count, since clients can still reach a master with a
 * network fault.
 * @param lost the lost acknowledged messages. Each is attributed to the next master failure.
 */
export function masterFailureCosts(
  hits: readonly InjectedFault[],
  attempts: readonly SendAttempt[],
  lost: readonly SendAttempt[],
  history: readonly TimedEvent[],
): MasterFailureCost[] {
  const losses = hits.filter(({ name }) => isProcessFault({ fault: name }));
  return losses.map((fault, i) => {
    const next =
      sentAfterFault(attempts, fault.atMs).find(({ outcome }) => outcome === 'SEND_OK')?.answeredMs ?? Infinity;
    const isHelp = (event: TimedEvent) => event.kind === 'fault' && event.what === 'mended' && event.atMs > fault.atMs;
    const helpedMs = history.find(isHelp)?.atMs ?? Infinity;
    const formerMs = losses[i - 1]?.doneMs ?? -Infinity;
    const wentWithIt = lost.filter(
      ({ answeredMs }) => answeredMs > formerMs && (answeredMs <= fault.doneMs || i === losses.length - 1),
    );
    return { fault, awayMs: next < helpedMs ? next - fault.atMs : null, lost: wentWithIt.length };
  });
}
