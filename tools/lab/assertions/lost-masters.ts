import type { Attempt } from '../check/ledger.ts';
import { sentSince } from '../check/sends.ts';
import type { InjectedFault } from '../cluster/fault-list.ts';
import { faults } from '../faults/faults.ts';
import { isOfProcess, type Timed } from '../run/timeline.ts';
import type { Trial } from '../trial/trial.ts';

/** What the loss of one master cost. */
export interface LostMaster {
  readonly fault: InjectedFault;
  /** From the loss to the next acknowledgement; null: none came before a fault was cleared. */
  readonly awayMs: number | null;
  /** Acknowledged messages that went with it. */
  readonly lost: number;
}

/** Names of what the report is told of each, in this order. */
export const masterObservations = { away: 'without a master', lost: 'lost with a master' } as const;
/** In place of a time, where nobody took over. */
export const noSuccessor = 'no successor';

/** Tells the report what each master cost that was lost in a trial. */
export function reportLostMasters({ faults: list, cluster, traffic, observe }: Trial, lost: readonly Attempt[]): void {
  const { history } = cluster.observer;
  for (const { fault, awayMs, lost: count } of lostMasters(list.ofMasters, traffic.ledger.attempts, lost, history)) {
    const what = `${fault.server.name} ${faults[fault.name].what} as master`;
    const then =
      awayMs === null
        ? 'no replica took over before a server recovered'
        : `sends were acknowledged again after ${awayMs} ms`;
    observe(masterObservations.away, awayMs ?? noSuccessor, `${what}: ${then}`);
    observe(masterObservations.lost, count, `${what}: ${count} acknowledged messages are lost`);
  }
}

/**
 * @param hits faults of masters, in order: those of the network leave the master to its clients, and are no loss
 * @param lost acknowledged messages that are gone: each went with the next master that was lost
 */
export function lostMasters(
  hits: readonly InjectedFault[],
  attempts: readonly Attempt[],
  lost: readonly Attempt[],
  history: readonly Timed[],
): LostMaster[] {
  const losses = hits.filter(({ name }) => isOfProcess({ fault: name }));
  return losses.map((fault, i) => {
    const next = sentSince(attempts, fault.atMs).find(({ outcome }) => outcome === 'SEND_OK')?.answeredMs ?? Infinity;
    const isHelp = (event: Timed) => event.kind === 'fault' && event.what === 'mended' && event.atMs > fault.atMs;
    const helpedMs = history.find(isHelp)?.atMs ?? Infinity;
    const formerMs = losses[i - 1]?.doneMs ?? -Infinity;
    const wentWithIt = lost.filter(
      ({ answeredMs }) => answeredMs > formerMs && (answeredMs <= fault.doneMs || i === losses.length - 1),
    );
    return { fault, awayMs: next < helpedMs ? next - fault.atMs : null, lost: wentWithIt.length };
  });
}
