import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { injectFault, injectFaultIntoAll } from './faults.ts';

/**
 * Simulates the failure of a server's machine. Unlike a killed process, a failed machine closes no connections, so
 * peers notice it only through timeouts. The servers are therefore paused, and are killed just before they come back.
 */
export class MachineFailures {
  readonly #trial: Trial;
  readonly #lost = new Set<PlannedServer>();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async lose(who: string): Promise<void> {
    for (const server of await injectFaultIntoAll(this.#trial, [who], 'paused')) this.#lost.add(server);
  }

  /**
   * Kills the lost servers among `servers`, which are only paused so far. Recovery then restarts them instead of
   * resuming them.
   */
  async end(servers: readonly PlannedServer[]): Promise<void> {
    const ending = [...this.#lost].filter(({ process }) => servers.some((server) => server.process === process));
    for (const server of ending) this.#lost.delete(server);
    const paused = ending.filter(({ name }) => this.#trial.cluster.process(name).state === 'paused');
    await Promise.all(paused.map((server) => injectFault(this.#trial, server, 'killed', false)));
  }
}
