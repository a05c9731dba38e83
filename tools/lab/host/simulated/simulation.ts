import { createHash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { seededRandom } from '../../../../reference-impl/base/random.ts';
import { starvationMonitor } from '../../../base/waiting/starvation.ts';
import { epochMs, SimulatedClock, type TimerRounding } from './clock.ts';
import type { SimulatorCommand, SimulatorEvent } from './protocol.ts';
import { replaceProperties } from './replace.ts';
import { type Simulator, SimulatorError } from './simulator.ts';

/** The limit on a simulation's simulated time. It is reached only if the lab waits without a deadline. */
const longestMs = 4 * 3_600_000;
const longestStepMs = 1_000;
/**
 * Matches Node's names for pending operations of the lab that take real time, such as file I/O. Simulated time does not
 * advance while any is pending.
 */
const unfinishedWork = /^(Immediate|FSReq|CloseReq)/;

/**
 * One run of a simulator from a seed. Until it is disposed, it controls this thread's clock and random numbers. Time
 * passes only when all of the lab's code is waiting, so a seed gives the same history on any machine.
 */
export class Simulation implements AsyncDisposable {
  /**
   * The error with which the simulator failed, if any. After a failure, simulated time continues to pass without any
   * server running, so that the lab's waits still end.
   */
  failure: SimulatorError | undefined;
  readonly clock: SimulatedClock;
  readonly #simulator: Simulator;
  readonly #commands: SimulatorCommand[];
  readonly #hash = createHash('sha1');
  readonly #listeners = new Map<string, ((event: never) => void)[]>();
  readonly #failed = Promise.withResolvers<void>();
  readonly #restorers: (() => void)[];
  readonly #running: Promise<void>;
  #isOver = false;

  constructor(simulator: Simulator, seed: number, grid?: TimerRounding) {
    this.clock = new SimulatedClock(grid);
    const random = seededRandom(seed);
    simulator.clear();
    this.#simulator = simulator;
    this.#commands = [{ do: 'begin', seed, epochMs }];
    this.#restorers = [
      ...this.clock.install(),
      replaceProperties(Math, { random: () => random.next() }),
      starvationMonitor.suspend(),
    ];
    this.#running = this.#run();
  }

  get folder(): string {
    return this.#simulator.folder;
  }

  /**
   * A hash of the scheduling and of every event so far. It excludes the bytes on the lab's sockets, which contain the
   * lab's pid and paths.
   */
  get digest(): string {
    return this.#hash.copy().digest('hex').slice(0, 16);
  }

  get failed(): Promise<void> {
    return this.#failed.promise;
  }

  /** Queues a command for the simulator. The command takes effect before the clock advances. */
  tell(command: SimulatorCommand): void {
    this.#commands.push(command);
  }

  on<Kind extends SimulatorEvent['kind']>(kind: Kind, listener: (event: SimulatorEvent<Kind>) => void): void {
    this.#listeners.set(kind, [...(this.#listeners.get(kind) ?? []), listener]);
  }

  /** Kills all processes. Their files remain until the simulator's next run. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#isOver = true;
    await this.#running;
  }

  async #run(): Promise<void> {
    const { clock } = this;
    try {
      for (await untilIdle(); !this.#isOver; await untilIdle()) {
        if (clock.elapsedMs > longestMs) this.#fail(new SimulatorError('The simulation does not end.'));
        for (const event of await this.#step(Math.min(clock.nextTimerMs, clock.elapsedMs + longestStepMs)))
          for (const listener of this.#listeners.get(event.kind) ?? []) listener(event as never);
        clock.runDueTimers();
      }
      this.tell({ do: 'end' });
      await this.#step(0, true);
    } finally {
      for (const restore of this.#restorers) restore();
    }
  }

  async #step(untilMs: number, isLast?: true): Promise<readonly SimulatorEvent[]> {
    const step = { commands: this.#commands.splice(0), untilMs, isLast };
    const result = this.failure
      ? undefined
      : await this.#simulator.step(step).catch((thrown: SimulatorError) => this.#fail(thrown));
    const { nowMs = untilMs, eventCount, events = [], executed } = result ?? {};
    this.clock.elapsedMs = nowMs;
    this.#hash.update(
      JSON.stringify([nowMs, eventCount, events.map((event) => (event.kind === 'received' ? event.socket : event))]),
    );
    if (executed !== undefined) this.#simulator.lastTrace = { digest: this.digest, executed };
    return events;
  }

  #fail(error: SimulatorError): undefined {
    this.failure ??= error;
    this.#failed.resolve();
  }
}

async function untilIdle(): Promise<void> {
  do await nextTurn();
  while (process.getActiveResourcesInfo().some((name) => unfinishedWork.test(name)));
}
