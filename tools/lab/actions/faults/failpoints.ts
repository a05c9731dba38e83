import { setTimeout as delay } from 'node:timers/promises';
import { ScenarioError } from '../../../base/errors.ts';
import { ControllerRecordCheck } from '../../assertions/controllers/controller-record.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { type FaultName, faults } from '../../faults/faults.ts';
import type { Trial } from '../../trial/trial.ts';
import { injectFault } from './faults.ts';

/** The text of the step that arms a failpoint. It is the prerequisite of the steps that wait for a failpoint. */
export const armFailpointStep = 'from now on a slave is held before it appends copied bytes';

/**
 * Starts stopped servers with a failpoint armed, and resolves when they reach it, which can be before they are ready.
 * @param durationMs how long the fault lasts, or null if a later step clears it
 */
export async function startWithArmedFailpoint(
  trial: Trial,
  servers: readonly PlannedServer[],
  fault: FaultName,
  durationMs: number | null,
): Promise<void> {
  await trial.with(ControllerRecordCheck).rememberBeforeFault();
  const start = async (server: PlannedServer) => {
    trial.cluster.arm(server, fault);
    // Do not wait for the start: a server that is held or killed during startup never becomes ready. If it exits
    // unexpectedly, the next step reports that.
    trial.cluster.mend(server).catch(() => undefined);
    await injectFault(trial, server, fault, false);
    if (durationMs === null) return;
    await delay(durationMs);
    await trial.cluster.mend(server);
  };
  await Promise.all(servers.map(start));
}

interface ArmedFault {
  readonly servers: readonly PlannedServer[];
  readonly fault: FaultName;
}

export class ArmedFaults {
  readonly #trial: Trial;
  readonly #armed: ArmedFault[] = [];

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  arm(servers: readonly PlannedServer[], fault: FaultName): void {
    for (const server of servers) this.#trial.cluster.arm(server, fault);
    this.#armed.push({ servers, fault });
  }

  /** Waits until the most recently armed failpoint is reached. Throws `Inconclusive` if it is not. */
  async awaitLast(): Promise<void> {
    const { servers, fault } = this.#takeLast();
    await Promise.all(servers.map((server) => injectFault(this.#trial, server, fault)));
  }

  async withdrawLast(): Promise<void> {
    const { servers, fault } = this.#takeLast();
    await Promise.all(servers.map((server) => this.#trial.cluster.clear(server, fault)));
  }

  #takeLast(): ArmedFault {
    const last = this.#armed.pop();
    if (last === undefined) throw new ScenarioError('No earlier step begins with "from now on".');
    return last;
  }

  /**
   * Throws `ScenarioError` if no step waited for an armed failpoint, because the scenario could then pass without
   * having reached it.
   */
  assertAllAwaited(): void {
    const [left] = this.#armed;
    if (left !== undefined)
      throw new ScenarioError(
        `No step waits until ${left.servers[0]!.name} ${faults[left.fault].what}: add "And that failpoint is reached".`,
      );
  }
}
