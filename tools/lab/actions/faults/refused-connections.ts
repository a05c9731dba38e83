import { ScenarioError } from '../../../base/errors.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Link } from '../../network/link.ts';
import type { Trial } from '../../trial/trial.ts';

/**
 * Makes the controllers refuse connections from brokers. This differs from a cut network, where the lab's proxy still
 * accepts the connection.
 */
export class RefusedConnections {
  readonly #trial: Trial;
  readonly #links: Link[] = [];

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async begin(brokers: readonly PlannedServer[]): Promise<void> {
    const { cluster, controllers } = this.#trial;
    const links = brokers.flatMap((broker) => controllers.map(({ name }) => cluster.link(broker.name, name)));
    this.#links.push(...links);
    await Promise.all(links.map((link) => link.refuse()));
  }

  async end(): Promise<void> {
    if (this.#links.length === 0) throw new ScenarioError('No earlier step makes the controllers refuse connections.');
    await Promise.all(this.#links.splice(0).map((link) => link.heal()));
  }
}
