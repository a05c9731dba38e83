import { isOn } from '../../../base/input/settings-file.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { awaitCaughtUp } from '../replication/replica-logs.ts';
import type { Tolerance } from '../../judge/history/reading.ts';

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

  get tolerance(): Tolerance {
    const { faults, isElected } = this.#trial;
    const early = faults.ofMasters.filter(({ server }) => isElected && this.#respondsEarly(server));
    return {
      of: 'last-responses',
      faults: early.map(({ server, atMs }) => ({ broker: server.name, atMs })),
      replicatedMs: this.#replicatedMs,
    };
  }

  #respondsEarly(server: PlannedServer): boolean {
    return !isOn(this.#trial.cluster.configOf(server).allAckInSyncStateSet);
  }
}
