import { awaitJoined } from '../../assertions/roles/sync-state-set.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { Inconclusive } from '../../../base/errors.ts';
import type { BackgroundProducer } from '../../traffic/background-producer.ts';
import type { Trial } from '../../trial/trial.ts';
import { UnreplicatedWrites } from '../faults/unreplicated-writes.ts';
import { electAndAwaitListing, MasterChanges } from '../master-changes.ts';
import { Partition } from '../faults/partition.ts';

/** The send timeout must outlast two failovers. */
const sendMsgTimeout = 30_000;

/** Keeps sends waiting for replication while their master is replaced, using an extra producer with a long timeout. */
export class WaitingSends {
  readonly #trial: Trial;
  #producer: BackgroundProducer | null = null;
  #sinceMs = 0;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Cuts replication from master to slave, so that only the master has the messages that producers are waiting for. */
  async begin(): Promise<void> {
    const trial = this.#trial;
    this.#producer = await trial.traffic.startExtraProducer({ name: 'patient', sendMsgTimeout });
    await trial.traffic.awaitAcknowledged();
    this.#sinceMs = Date.now();
    await trial.with(Partition).oneWay([await trial.master()], await trial.slaves());
    await trial.with(UnreplicatedWrites).awaitMasterAhead();
  }

  /**
   * Elects the slave, lets the old master rejoin and truncate its log, then elects the old master again. Throws
   * `Inconclusive` if the sends have timed out by then.
   */
  async failOverAndBack(): Promise<void> {
    const trial = this.#trial;
    const [slave] = (await trial.slaves()) as [PlannedServer];
    await electAndAwaitListing(trial, slave);
    await trial.with(Partition).heal();
    await awaitJoined(trial);
    await trial.with(UnreplicatedWrites).assertTruncated();
    await trial.with(MasterChanges).electIdle(1);
    const tookMs = Date.now() - this.#sinceMs;
    if (tookMs > sendMsgTimeout)
      throw new Inconclusive(`The two failovers took ${tookMs} ms, and by then no send was waiting any more.`);
    await this.#producer?.stop();
  }
}
