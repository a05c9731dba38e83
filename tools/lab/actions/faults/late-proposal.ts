import { RequestCode } from '../../../../reference-impl/remoting/codes.ts';
import { Inconclusive, ScenarioError } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Link } from '../../network/link.ts';
import type { Trial } from '../../trial/trial.ts';
import { injectFault } from './faults.ts';

/** Delays the one connection on which a master proposes its next SyncStateSet. */
export class DelayedSyncStateProposal {
  readonly #trial: Trial;
  readonly #delayed: { readonly link: Link; readonly connection: { readonly isHeld: boolean } }[] = [];

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * Prepares to delay the broker's next proposal. This closes the broker's open connections to the controllers, so a
   * running master would be replaced.
   */
  async arm(broker: PlannedServer): Promise<void> {
    const { cluster } = this.#trial;
    cluster.host.requireReal('a late connection');
    for (const controller of cluster.running('controller')) {
      const link = cluster.link(broker.name, controller.name);
      this.#delayed.push({
        link,
        connection: await link.delayOneConnection(RequestCode.CONTROLLER_ALTER_SYNC_STATE_SET),
      });
    }
  }

  /**
   * Kills the master as soon as its proposal is being delayed. The ordinary kill step would first wait for the
   * SyncStateSet to settle, and the master would repeat its proposal meanwhile.
   */
  async killSender(master: PlannedServer): Promise<void> {
    const trial = this.#trial;
    await until('the master sends a proposal', () => this.#isHeld(), Boolean, trial.within('online'));
    await injectFault(trial, master, 'killed');
    if ((await trial.record()).inSyncReplicas.length === trial.replicas.length)
      throw new Inconclusive(
        'Every replica was in sync before the master was killed, so the late proposal can add none.',
      );
  }

  async deliver(): Promise<void> {
    if (!this.#isHeld()) throw new Inconclusive('No proposal was sent, so no connection was late.');
    for (const { link } of this.#delayed.splice(0)) await link.heal();
  }

  #isHeld(): boolean {
    if (this.#delayed.length === 0)
      throw new ScenarioError('First use the step "the connection that carries the next proposal of … will be late".');
    return this.#delayed.some(({ connection }) => connection.isHeld);
  }
}
