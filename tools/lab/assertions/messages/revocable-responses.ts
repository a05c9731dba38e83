import { arrivalMs, replicationLagMs } from '../../judge/invariants/checker.ts';
import { isOn } from '../../../base/input/settings-file.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import type { Allowance } from '../../judge/allowance.ts';
import { awaitCaughtUp } from '../replication/replica-logs.ts';
import { allowedLossWindows } from './loss-windows.ts';

/**
 * Decides which responses a failover may undo: those of a failed master without `allAckInSyncStateSet` that no other
 * replica is known to have.
 */
export class RevocableResponses {
  readonly #trial: Trial;
  /** Every replica has the effects of the responses before this time. */
  #replicatedMs = 0;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Whether any replica would respond as master without waiting for the others. */
  get arePossible(): boolean {
    const { replicas, isElected } = this.#trial;
    return isElected && replicas.some((server) => this.#respondsEarly(server));
  }

  /** Waits until every replica has the current log, so that no earlier response is revocable. */
  async settle(): Promise<void> {
    if (!this.arePossible || this.#trial.faults.all.length > 0) return;
    const nowMs = Date.now();
    await awaitCaughtUp(this.#trial);
    this.#replicatedMs = nowMs;
  }

  /**
   * The periods of revocable responses: what the settings allow, from shortly before a fault of the master. A fault
   * that led to neither a failover nor a crash revokes nothing.
   */
  get allowances(): Allowance[] {
    const { faults, isElected } = this.#trial;
    return (isElected ? allowedLossWindows(this.#trial) : []).flatMap((window) => {
      const { broker, afterMs, untilMs } = window;
      const fault = faults.ofMasters.find(
        ({ server, atMs }) => server.name === broker && atMs >= afterMs && atMs <= untilMs,
      );
      if (fault === undefined || !this.#respondsEarly(fault.server)) return [];
      return [
        {
          ...window,
          afterMs: Math.max(fault.atMs - replicationLagMs, this.#replicatedMs),
          untilMs: untilMs + arrivalMs,
        },
      ];
    });
  }

  #respondsEarly(server: PlannedServer): boolean {
    return !isOn(this.#trial.cluster.configOf(server).allAckInSyncStateSet);
  }
}
