import childProcess from 'node:child_process';
import workerThreads from 'node:worker_threads';
import { Inconclusive, Unsupported } from '../../../base/errors.ts';
import type { DisposableFolder } from '../../machine/folders.ts';
import type { PortSource } from '../../machine/ports.ts';
import { createProcess } from '../../machine/processes.ts';
import type { Proxy } from '../../network/proxy.ts';
import type { Targets } from '../../targets/targets.ts';
import { type Host, type ProcessLauncher, needsRealProcessesErrorId, type ProxyEnds } from '../host.ts';
import { SimulatedMachine } from './machine.ts';
import { SimulatedProxies } from './proxies.ts';
import { replaceProperties } from './replace.ts';
import { Simulation } from './simulation.ts';
import type { Simulator } from './simulator.ts';
import { installSockets } from './sockets.ts';
import { simulatedTargets } from './targets.ts';
import type { TimerRounding } from './clock.ts';

/**
 * Parameters of the simulated disks, network and timers. The defaults resemble the real host. A search chooses values
 * that vary more and are cheaper to simulate.
 */
export interface SimulatedHardware {
  /**
   * A kernel may write a file back early, so one changed file in this many survives a power loss. With 0, none does.
   */
  readonly survivesOneIn?: number;
  /** The rate of a link that splits packets. */
  readonly slicedBytesPerSecond?: number;
  readonly timerGrid?: TimerRounding;
}

/** Simulated ports are assigned ten apart, because a broker needs four consecutive ports. */
const ports = { first: 10_000, apart: 10 };

/**
 * A host that runs one cluster in a simulator. Each thread can have only one such host at a time, because the host
 * replaces the thread's clock and sockets until it is disposed.
 */
export class SimulatedHost implements Host, AsyncDisposable {
  readonly simulation: Simulation;
  readonly proxies: SimulatedProxies;
  readonly #simulator: Simulator;
  readonly #survivesOneIn: number;
  readonly #machines = new Map<string, SimulatedMachine>();
  readonly #restorers: (() => void)[];
  #refusal: Unsupported | undefined;
  #lastPort = ports.first;

  constructor(
    simulator: Simulator,
    seed: number,
    { survivesOneIn = 0, slicedBytesPerSecond = 1_000_000, timerGrid }: SimulatedHardware = {},
  ) {
    this.#simulator = simulator;
    this.#survivesOneIn = survivesOneIn;
    this.simulation = new Simulation(simulator, seed, timerGrid);
    this.proxies = new SimulatedProxies(this.simulation, slicedBytesPerSecond);
    const { requireReal } = this;
    // Refuse to start other processes or threads. They would run in real time, and would connect to real ports that
    // have the simulated ports' numbers.
    function refuse(): never {
      return requireReal('an external program');
    }
    this.#restorers = [
      installSockets(
        this.simulation,
        this.proxies,
        () => this.#freePort(),
        () => requireReal('a lock or port of this machine'),
      ),
      replaceProperties(childProcess, { spawn: refuse, fork: refuse }),
      replaceProperties(workerThreads, { Worker: refuse }),
      replaceProperties(globalThis, { fetch: refuse }),
    ];
  }

  /**
   * The error, if the simulator has failed or something has required real processes. Nothing after that error can be
   * blamed on the servers, even if the lab's code caught it.
   */
  get failure(): Inconclusive | Unsupported | undefined {
    const { failure } = this.simulation;
    return failure === undefined ? this.#refusal : new Inconclusive(failure.message);
  }

  readonly requireReal = (what: string): never => {
    this.#refusal ??= new Unsupported(`It needs real processes for ${what}.`, {
      id: needsRealProcessesErrorId,
      fields: { what },
    });
    throw this.#refusal;
  };

  readonly createProxy = async (ends: ProxyEnds): Promise<Proxy> => this.proxies.create(ends);

  /** Returns the simulator's working folder. Disposal does nothing, because the next simulation empties the folder. */
  async createFolder(): Promise<DisposableFolder> {
    if (this.#machines.size > 0) this.requireReal('a second cluster');
    return { path: this.simulation.folder, [Symbol.asyncDispose]: () => Promise.resolve() };
  }

  createPorts(): PortSource {
    const reserve = async () => this.#freePort();
    return { reserve, reserveBroker: reserve };
  }

  adapt(targets: Targets): Targets {
    return simulatedTargets(targets, this.requireReal);
  }

  async launcher(_targets: Targets, hasFailpoints: boolean): Promise<ProcessLauncher> {
    return {
      instrument: () => ({}),
      // Simulated servers have no real sockets.
      verifyConfinement: () => Promise.resolve(true),
      createProcess: (spec) => {
        const machine = this.machine(spec.name);
        if (hasFailpoints) machine.tell({ do: 'track-disk' });
        return createProcess(spec, async (request) => machine.spawn(request));
      },
      internalsOf: ({ name }) => this.machine(name),
    };
  }

  machine(name: string): SimulatedMachine {
    const { simulation, requireReal } = this;
    if (!this.#machines.has(name))
      this.#machines.set(
        name,
        new SimulatedMachine(name, {
          simulation,
          requireReal,
          build: this.#simulator.build,
          survivesOneIn: this.#survivesOneIn,
        }),
      );
    return this.#machines.get(name)!;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.simulation[Symbol.asyncDispose]();
    for (const restore of this.#restorers) restore();
  }

  #freePort(): number {
    this.#lastPort += ports.apart;
    return this.#lastPort;
  }
}
