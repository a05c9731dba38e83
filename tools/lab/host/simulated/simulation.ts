import { createHash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { seededRandom } from '../../../../reference-impl/base/random.ts';
import { starvation } from '../../../base/waiting/starvation.ts';
import { epochMs, SimulatedClock, type TimerGrid } from './clock.ts';
import type { Command, SimulatorEvent } from './protocol.ts';
import { replace } from './replace.ts';
import { type Simulator, SimulatorError } from './simulator.ts';

/** Nothing takes this long, unless the lab waits without a deadline. */
const longestMs = 4 * 3_600_000;
const longestStepMs = 1_000;
/** Node's names for the work of the lab that takes real time. */
const unfinishedWork = /^(Immediate|FSReq|CloseReq)/;

/**
 * One run of a simulator from a seed. Until disposal, it owns the clock and the random numbers of this thread. Time
 * passes only when all of the lab's code waits, so a seed gives the same history on any machine.
 */
export class Simulation implements AsyncDisposable {
  /** Once it is set, time passes without any server, so that the lab's waits still end. */
  failure: SimulatorError | undefined;
  readonly clock: SimulatedClock;
  readonly #simulator: Simulator;
  readonly #commands: Command[];
  readonly #hash = createHash('sha1');
  readonly #listeners = new Map<string, ((event: never) => void)[]>();
  readonly #failed = Promise.withResolvers<void>();
  readonly #restorers: (() => void)[];
  readonly #running: Promise<void>;
  #isOver = false;

  constructor(simulator: Simulator, seed: number, grid?: TimerGrid) {
    this.clock = new SimulatedClock(grid);
    const random = seededRandom(seed);
    simulator.clear();
    this.#simulator = simulator;
    this.#commands = [{ do: 'begin', seed, epochMs }];
    this.#restorers = [...this.clock.install(), replace(Math, { random: () => random.next() }), starvation.suspend()];
    this.#running = this.#run();
  }

  get folder(): string {
    return this.#simulator.folder;
  }

  /**
   * Covers the scheduling and every event so far, except the bytes on the lab's sockets, which contain its pid and
   * paths.
   */
  get digest(): string {
    return this.#hash.copy().digest('hex').slice(0, 16);
  }

  get failed(): Promise<void> {
    return this.#failed.promise;
  }

  /** Takes effect before the clock advances. */
  tell(command: Command): void {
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
