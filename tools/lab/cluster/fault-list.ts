import { type FaultName, faults } from '../faults/faults.ts';
import { ScenarioError } from '../../base/errors.ts';
import type { PlannedServer } from './plan-servers.ts';

export interface InjectedFault {
  readonly server: PlannedServer;
  readonly name: FaultName;
  readonly wasMaster: boolean;
  /** When the injection began. `doneMs` is when it completed, or `Infinity` until then. */
  readonly atMs: number;
  readonly doneMs: number;
}

/** Describes a fault together with the role that its server had, such as `master killed`. */
export function describeRoleAndFault({ server: { role }, name, wasMaster }: InjectedFault): string {
  return `${wasMaster ? 'master' : role === 'broker' ? 'slave' : role} ${name}`;
}

export type FaultStart = Pick<InjectedFault, 'server' | 'atMs'>;

type Entry = { -readonly [key in keyof InjectedFault]: InjectedFault[key] } & { isCleared: boolean };

/**
 * The faults injected into a cluster's servers. Step phrases such as "it" and "the old master" are resolved against
 * this list.
 */
export class FaultList {
  readonly #faults: Entry[] = [];

  /** Records a fault before it is injected. Call the returned function when the injection is complete. */
  begin(fault: Pick<InjectedFault, 'server' | 'name' | 'wasMaster'>): () => void {
    const entry: Entry = { ...fault, atMs: Date.now(), doneMs: Infinity, isCleared: false };
    this.#faults.push(entry);
    return () => void (entry.doneMs = Date.now());
  }

  /** Marks a server's active faults as cleared, and returns their names, the latest first. */
  takeFaultsOf(server: PlannedServer, only?: FaultName): FaultName[] {
    const open = this.#faults
      .filter((fault) => fault.server === server && !fault.isCleared && fault.name === (only ?? fault.name))
      .reverse();
    for (const fault of open) fault.isCleared = true;
    return open.map(({ name }) => name);
  }

  get all(): readonly InjectedFault[] {
    return this.#faults;
  }

  get last(): PlannedServer[] {
    return this.#faults.slice(-1).map(({ server }) => server);
  }

  /** Every server that still has a fault. */
  get open(): PlannedServer[] {
    return [...new Set(this.#faults.filter(({ isCleared }) => !isCleared).map(({ server }) => server))];
  }

  has(server: PlannedServer, name: FaultName): boolean {
    return this.#faults.some((fault) => fault.server === server && fault.name === name && !fault.isCleared);
  }

  of(server: PlannedServer): InjectedFault {
    const fault = this.#faults.findLast((fault) => fault.server === server);
    if (fault === undefined)
      throw new ScenarioError(`This step refers to a fault of ${server.name}, but no earlier step kills or pauses it.`);
    return fault;
  }

  get lostMaster(): InjectedFault {
    const lost = this.#brokers.findLast(({ wasMaster }) => wasMaster);
    if (lost === undefined)
      throw new ScenarioError(
        'This step refers to a lost master, but no earlier step kills, pauses or disconnects one: add "When the master is killed".',
      );
    return lost;
  }

  get ofMasters(): readonly InjectedFault[] {
    return this.#brokers.filter(({ wasMaster }) => wasMaster);
  }

  /** The replicas that were master when a fault was injected into them, the latest first. */
  get lostMasters(): PlannedServer[] {
    const lost = this.#brokers.filter(({ wasMaster }) => wasMaster).map(({ server }) => server);
    return [...new Set(lost.reverse())];
  }

  get lastSlaveFault(): InjectedFault | undefined {
    return this.#brokers.findLast(({ wasMaster }) => !wasMaster);
  }

  get hasHitControllers(): boolean {
    return this.#faults.some(({ server }) => server.role === 'controller');
  }

  /** When the last broker fault began, or 0 if there was none. */
  get lastMs(): number {
    return this.#brokers.at(-1)?.atMs ?? 0;
  }

  get #brokers(): InjectedFault[] {
    return this.#faults.filter(({ server }) => server.role === 'broker');
  }
}

export function faultText({ name }: Pick<InjectedFault, 'name'>): string {
  return faults[name].what;
}
