import { replicationLagMs } from '../../check/checker.ts';
import { isOn } from '../../../base/input/settings-file.ts';
import type { Trial } from '../../trial/trial.ts';
import { awaitCaughtUp } from '../replication/replica-logs.ts';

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
    const { cluster, replicas, isElected } = this.#trial;
    return isElected && replicas.some((server) => !isOn(cluster.configOf(server).allAckInSyncStateSet));
  }

  /** Waits until every replica has the current log, so that no earlier response is revocable. */
  async settle(): Promise<void> {
    if (!this.arePossible || this.#trial.faults.all.length > 0) return;
    const nowMs = Date.now();
    await awaitCaughtUp(this.#trial);
    this.#replicatedMs = nowMs;
  }

  /**
   * Whether a response is revocable. A replaced master keeps responding until it learns of its successor, so the period
   * ends only with its next election.
   */
  includes(address: string, atMs: number): boolean {
    const { cluster, faults, isElected } = this.#trial;
    if (!isElected || atMs < this.#replicatedMs) return false;
    return faults.ofMasters.some(
      ({ server, atMs: lostMs }) =>
        cluster.addressOf(server) === address &&
        !isOn(cluster.configOf(server).allAckInSyncStateSet) &&
        atMs > lostMs - replicationLagMs &&
        atMs < this.#electedAgainMs(server.name, lostMs),
    );
  }

  #electedAgainMs(name: string, lostMs: number): number {
    const records = this.#trial.cluster.observer.history.filter((event) => event.kind === 'record');
    const lostEpoch = records.findLast(({ atMs }) => atMs <= lostMs)?.masterEpoch ?? 0;
    return records.find(({ master, masterEpoch }) => master === name && masterEpoch > lostEpoch)?.atMs ?? Infinity;
  }
}
