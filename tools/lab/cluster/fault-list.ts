import { type FaultName, faults } from '../faults/faults.ts';
import { ScenarioError } from '../../base/errors.ts';
import type { PlannedServer } from './plan-servers.ts';

/** Something that the lab did to one server. */
export interface InjectedFault {
  readonly server: PlannedServer;
  readonly name: FaultName;
  /** It was the master of its group then. */
  readonly wasMaster: boolean;
  /** When the fault began, and when it was complete; Infinity before. */
  readonly atMs: number;
  readonly doneMs: number;
}

/** The server of a fault, and when the fault began. */
export type Hit = Pick<InjectedFault, 'server' | 'atMs'>;

type Entry = { -readonly [key in keyof InjectedFault]: InjectedFault[key] } & { isCleared: boolean };

/** Everything that was done to the servers of a cluster: steps that speak of "it" or "the old master" mean these. */
export class FaultList {
  readonly #faults: Entry[] = [];

  /** Is called before anything happens; the caller says when it is complete. */
  begin(fault: Pick<InjectedFault, 'server' | 'name' | 'wasMaster'>): () => void {
    const entry: Entry = { ...fault, atMs: Date.now(), doneMs: Infinity, isCleared: false };
    this.#faults.push(entry);
    return () => void (entry.doneMs = Date.now());
  }

  /** Names of the faults that a server still has, the last one first. They count as cleared from now on. */
  takeFaultsOf(server: PlannedServer): FaultName[] {
    const open = this.#faults.filter((fault) => fault.server === server && !fault.isCleared).reverse();
    for (const fault of open) fault.isCleared = true;
    return open.map(({ name }) => name);
  }

  get all(): readonly InjectedFault[] {
    return this.#faults;
  }

  /** The server that was hit last; none without a fault. */
  get last(): PlannedServer[] {
    return this.#faults.slice(-1).map(({ server }) => server);
  }

  /** Every server that still has a fault. */
  get open(): PlannedServer[] {
    return [...new Set(this.#faults.filter(({ isCleared }) => !isCleared).map(({ server }) => server))];
  }

  /** The last fault of a server. Throws `ScenarioError` without one. */
  of(server: PlannedServer): InjectedFault {
    const fault = this.#faults.findLast((one) => one.server === server);
    if (fault === undefined)
      throw new ScenarioError(`This step refers to a fault of ${server.name}, but no earlier step kills or pauses it.`);
    return fault;
  }

  /** The master that was lost last. Throws `ScenarioError` without one. */
  get lostMaster(): InjectedFault {
    const lost = this.#brokers.findLast(({ wasMaster }) => wasMaster);
    if (lost === undefined)
      throw new ScenarioError(
        'This step refers to a lost master, but no earlier step kills, pauses or disconnects one: add "When the master is killed".',
      );
    return lost;
  }

  /** Every fault that a master had, in order. */
  get ofMasters(): readonly InjectedFault[] {
    return this.#brokers.filter(({ wasMaster }) => wasMaster);
  }

  /** Each replica that was lost as master, the last one first. */
  get lostMasters(): PlannedServer[] {
    const lost = this.#brokers.filter(({ wasMaster }) => wasMaster).map(({ server }) => server);
    return [...new Set(lost.reverse())];
  }

  /** The slave that was hit last, if one was. */
  get hitSlave(): InjectedFault | undefined {
    return this.#brokers.findLast(({ wasMaster }) => !wasMaster);
  }

  /** Whether a controller had any fault. */
  get hasHitControllers(): boolean {
    return this.#faults.some(({ server }) => server.role === 'controller');
  }

  /** When the last fault of a broker came, 0 without any: what sends are checked from. */
  get lastMs(): number {
    return this.#brokers.at(-1)?.atMs ?? 0;
  }

  get #brokers(): InjectedFault[] {
    return this.#faults.filter(({ server }) => server.role === 'broker');
  }
}

/** `is killed`. */
export function faultText({ name }: Pick<InjectedFault, 'name'>): string {
  return faults[name].what;
}
