import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type Failpoint, locationsIn } from '../../faults/failpoint.ts';
import type { FaultyProcess } from '../../faults/faulty-server.ts';
import { failpointDelayMs, type FailpointOrder, type Internals, type Malfunction } from '../../faults/internals.ts';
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

/** A real JVM takes about this long before a server does anything. */
const bootMs = { least: 1_000, more: 2_000 };
/** Above every real pid, so that no real process is mistaken for a simulated one. */
const firstPid = 100_000_000;
const killedStatus = 137;

const signals: Partial<Record<NodeJS.Signals, ServerCommand>> = {
  SIGKILL: { do: 'kill' },
  SIGTERM: { do: 'terminate' },
  SIGSTOP: { do: 'pause', isPaused: true },
  SIGCONT: { do: 'pause', isPaused: false },
};

/** The simulated machine of one process, with all that outlasts a restart. */
export class SimulatedMachine implements Internals {
  readonly #name: string;
  readonly #options: MachineOptions;
  readonly #orders = new Set<string>();
  readonly #reached = new Set<string>();
  readonly #malfunctions = new Set<Malfunction>();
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
    const [place] = locationsIn(build.release, point);
    if (place === undefined) throw new Unsupported(`${this.#name} has no failpoint "${point.text}".`);
    // Byteman's exceptions bypass the handlers of their method, and the simulator's do so only at its entry.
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

  async begin(malfunction: Malfunction): Promise<void> {
    if (malfunction.simulated === undefined) throw new Unsupported(malfunction.whyOnlyOwn);
    this.#malfunctions.add(malfunction);
    this.#tellMalfunctions();
    const { firstNoticedMs } = malfunction;
    if (firstNoticedMs !== undefined) await delay(Math.max(0, this.#spawnedMs + firstNoticedMs - Date.now()));
  }

  end(malfunction: Malfunction): void {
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
    const throws = has('fail') ? locationsIn(this.#options.build.release, point)[0]!.throws : null;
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
