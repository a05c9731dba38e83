import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type Failpoint, failpointLocationsInRelease } from '../../faults/failpoint.ts';
import type { FaultyProcess } from '../../faults/faulty-server.ts';
import {
  failpointDelayMs,
  type FailpointOrder,
  type ProcessInternals,
  type DiskOrClockFault,
} from '../../faults/internals.ts';
import type { StartedServer } from '../../machine/spawn.ts';
import type { SpawnRequest } from '../../machine/spawner.ts';
import { Unsupported } from '../../../base/errors.ts';
import type { SimulatorBuild } from './build.ts';
import type { ServerCommand } from './protocol.ts';
import type { Simulation } from './simulation.ts';
import { simulatorCommand } from './targets.ts';

interface MachineOptions {
  readonly simulation: Simulation;
  readonly build: SimulatorBuild;
  readonly survivesOneIn: number;
  readonly requireReal: (what: string) => never;
}

/**
 * The start delay of a simulated server: `least` plus a random time of up to `more`. A real JVM takes about this long
 * before a server does anything.
 */
const bootMs = { least: 1_000, more: 2_000 };
/** Simulated pids start above every real pid, so that no real process is mistaken for a simulated one. */
const firstPid = 100_000_000;
const killedStatus = 137;

const signals: Partial<Record<NodeJS.Signals, ServerCommand>> = {
  SIGKILL: { do: 'kill' },
  SIGTERM: { do: 'terminate' },
  SIGSTOP: { do: 'pause', isPaused: true },
  SIGCONT: { do: 'pause', isPaused: false },
};

/**
 * The simulated machine on which one process runs. It holds the state that survives a restart, such as active
 * failpoints and disk faults.
 */
export class SimulatedMachine implements ProcessInternals {
  readonly #name: string;
  readonly #options: MachineOptions;
  readonly #orders = new Set<string>();
  readonly #reached = new Set<string>();
  readonly #malfunctions = new Set<DiskOrClockFault>();
  #exit = Promise.withResolvers<number>();
  #pid = firstPid;
  #spawnedMs = 0;

  constructor(name: string, options: MachineOptions) {
    this.#name = name;
    this.#options = options;
    options.simulation.on('exit', ({ server, status }) => server === name && this.#exit.resolve(status));
    options.simulation.on('held', ({ server, place }) => server === name && this.#reached.add(place));
  }

  spawn({ command, args: [main, ...args], logFile }: SpawnRequest): StartedServer {
    const { simulation, requireReal } = this.#options;
    if (command !== simulatorCommand) requireReal('a second build or release');
    this.#exit = Promise.withResolvers();
    this.#spawnedMs = Date.now();
    this.tell({ do: 'log-to', file: path.resolve(logFile) });
    this.tell({ do: 'start', main: main!, args, afterMs: bootMs.least + Math.floor(Math.random() * bootMs.more) });
    const exited = Promise.race([this.#exit.promise, simulation.failed.then(() => killedStatus)]).then((exitCode) =>
      exitCode === killedStatus ? { signal: 'SIGKILL' } : { exitCode },
    );
    return {
      pid: ++this.#pid,
      exited,
      signal: (name) => this.tell(signals[name]!),
      silence: async () => {
        this.tell({ do: 'lose-power', survivesOneIn: this.#options.survivesOneIn });
        await exited;
      },
    };
  }

  giveOrder(point: Failpoint, order: FailpointOrder): void {
    const { build, requireReal } = this.#options;
    const [place] = failpointLocationsInRelease(build.release, point);
    if (place === undefined) throw new Unsupported(`${this.#name} has no failpoint "${point.text}".`);
    // The simulator can throw only at a method's entry. Byteman's exceptions bypass the method's `catch` blocks, and
    // the simulator's exceptions behave the same way only at the entry.
    if (!build.failpoints.includes(point.name) || (order === 'fail' && place.at !== 'ENTRY'))
      requireReal('this use of a failpoint');
    if (this.#orders.has(`${order} ${point.name}`)) return;
    this.#orders.add(`${order} ${point.name}`);
    this.#reached.delete(point.name);
    this.#tellOrders(point);
  }

  withdrawOrder(point: Failpoint, order: FailpointOrder): void {
    if (this.#orders.delete(`${order} ${point.name}`)) this.#tellOrders(point);
  }

  hasReached({ name }: Failpoint): boolean {
    return this.#reached.has(name);
  }

  async begin(malfunction: DiskOrClockFault): Promise<void> {
    if (malfunction.simulated === undefined) throw new Unsupported(malfunction.whyOnlyOwn);
    this.#malfunctions.add(malfunction);
    this.#tellMalfunctions();
    const { firstNoticedMs } = malfunction;
    if (firstNoticedMs !== undefined) await delay(Math.max(0, this.#spawnedMs + firstNoticedMs - Date.now()));
  }

  end(malfunction: DiskOrClockFault): void {
    if (this.#malfunctions.delete(malfunction)) this.#tellMalfunctions();
  }

  async losePower(process: Pick<FaultyProcess, 'silence'>): Promise<void> {
    await process.silence();
  }

  syncSetup(): void {
    this.tell({ do: 'sync-disk', sparesLogs: true });
  }

  tell(command: ServerCommand): void {
    this.#options.simulation.tell({ ...command, server: this.#name });
  }

  #tellOrders(point: Failpoint): void {
    const has = (order: FailpointOrder) => this.#orders.has(`${order} ${point.name}`);
    const throws = has('fail') ? failpointLocationsInRelease(this.#options.build.release, point)[0]!.throws : null;
    this.tell({
      do: 'failpoint',
      name: point.name,
      holds: has('hold'),
      delayMs: has('delay') ? failpointDelayMs : 0,
      throws,
    });
  }

  #tellMalfunctions(): void {
    this.tell({ do: 'malfunction', effects: Array.from(this.#malfunctions, ({ simulated }) => simulated!) });
  }
}
