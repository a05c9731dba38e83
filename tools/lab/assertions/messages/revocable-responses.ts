import { isSettingTrue } from '../../../base/input/settings-file.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { awaitCaughtUp } from '../replication/replica-logs.ts';
import type { LossTolerance } from '../../judge/history/reading.ts';

/**
 * Decides which of a master's responses a failover may undo. These are the responses of a failed master without
 * `allAckInSyncStateSet` whose effects no other replica is known to have.
 */
export class RevocableResponses {
  readonly #trial: Trial;
  /** Every replica has the effects of all responses that were sent before this time. */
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

  get tolerance(): LossTolerance {
    const { faults, isElected } = this.#trial;
    const early = faults.ofMasters.filter(({ server }) => isElected && this.#respondsEarly(server));
    return {
      of: 'last-responses',
      faults: early.map(({ server, atMs }) => ({ broker: server.name, atMs })),
      replicatedMs: this.#replicatedMs,
    };
  }

  #respondsEarly(server: PlannedServer): boolean {
    return !isSettingTrue(this.#trial.cluster.configOf(server).allAckInSyncStateSet);
  }
}
