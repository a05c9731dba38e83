import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Random } from '../../../reference-impl/base/random.ts';
import { isOn } from '../../base/input/settings-file.ts';
import type { Timed, TimelineEvent } from '../judge/history/events.ts';
import type { Layout, SimulatedServer } from './layout.ts';
import type { ServerCommand } from './protocol.ts';
import type { Simulation } from './simulation.ts';

type ProcessState = 'down' | 'starting' | 'serving' | 'ending';

/** A real JVM takes about this long before a server does anything. */
const jvmStartMs = { least: 1_000, more: 2_000 };
/** A broker's start can wait for controllers that a later action brings back. */
const servingMs = 10_000;
/** A supervisor kills a server that takes longer to stop. Brokers of 5.3.3 can need 90 s. */
const stopMs = 120_000;

/** The processes of a simulated cluster, and the timeline of what happens to them. */
export class SimulatedCluster {
  readonly simulation: Simulation;
  readonly layout: Layout;
  readonly servers: readonly SimulatedServer[];
  readonly random: Random;
  readonly timeline: Timed[] = [];
  /** The servers that have exited by themselves. */
  readonly crashed: { readonly server: string; readonly status: number }[] = [];
  readonly #states = new Map<string, ProcessState>();

  constructor(simulation: Simulation, layout: Layout, servers: readonly SimulatedServer[], random: Random) {
    [this.simulation, this.layout, this.servers, this.random] = [simulation, layout, servers, random];
    for (const { name, settings } of servers) {
      mkdirSync(path.join(simulation.folder, name));
      const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`);
      writeFileSync(path.join(simulation.folder, `${name}.conf`), lines.join(''));
      this.#states.set(name, 'down');
    }
    simulation.on('serves', ({ server, atMs }) => {
      if (this.#states.get(server) === 'starting') this.#states.set(server, 'serving');
      this.note({ kind: 'process', process: server, what: 'serves' }, atMs);
    });
    simulation.on('exit', ({ server, status, atMs }) => {
      if (this.#states.get(server) !== 'ending') this.crashed.push({ server, status });
      this.#states.set(server, 'down');
      this.note({ kind: 'process', process: server, what: `ended, exit code ${status}`, isExit: true }, atMs);
    });
  }

  get namesrv(): SimulatedServer {
    return this.servers[0]!;
  }

  get controllers(): SimulatedServer[] {
    return this.servers.filter(({ role, peerPort }) => role !== 'broker' && peerPort !== undefined);
  }

  get replicas(): SimulatedServer[] {
    return this.servers.filter(({ role }) => role === 'broker');
  }

  get electable(): SimulatedServer[] {
    return this.replicas.filter(({ settings }) => !isOn(settings.asyncLearner));
  }

  named(name: string | null | undefined): SimulatedServer | undefined {
    return this.servers.find((server) => server.name === name);
  }

  stateOf({ name }: SimulatedServer): ProcessState {
    return this.#states.get(name)!;
  }

  isUp(server: SimulatedServer): boolean {
    return this.stateOf(server) !== 'down';
  }

  storeOf({ name }: SimulatedServer): string {
    return path.join(this.simulation.folder, name, 'store');
  }

  /** An observation can arrive after a later action, so it is inserted by its time. */
  note(event: TimelineEvent, atMs = this.simulation.nowMs): void {
    this.timeline.splice(this.timeline.findLastIndex((one) => one.atMs <= atMs) + 1, 0, { atMs, ...event });
  }

  tell({ name }: SimulatedServer, command: ServerCommand): void {
    this.simulation.tell({ ...command, server: name });
  }

  async start(server: SimulatedServer): Promise<void> {
    const { name, main } = server;
    await this.simulation.sleep(jvmStartMs.least + this.random.int(jvmStartMs.more));
    if (this.isUp(server)) return;
    this.#states.set(name, 'starting');
    this.note({ kind: 'process', process: name, what: 'started' });
    this.tell(server, { do: 'start', main, args: ['-c', `${name}.conf`] });
    await this.simulation.until(() => this.stateOf(server) !== 'starting', servingMs);
  }

  /** Resolves when the process has exited. */
  async end(server: SimulatedServer, command: ServerCommand): Promise<void> {
    this.#states.set(server.name, 'ending');
    this.note({ kind: 'process', process: server.name, what: command.do === 'terminate' ? 'SIGTERM' : 'SIGKILL' });
    this.tell(server, command);
    if (!(await this.simulation.until(() => !this.isUp(server), stopMs))) await this.end(server, { do: 'kill' });
  }

  setPaused(server: SimulatedServer, isPaused: boolean): void {
    this.note({ kind: 'process', process: server.name, what: isPaused ? 'SIGSTOP' : 'SIGCONT' });
    this.tell(server, { do: 'pause', isPaused });
  }

  /** Writes `<server>.log` beside each configuration file, with the next step. */
  writeLogs(): void {
    for (const server of [...this.servers.map(({ name }) => name), 'clients'])
      this.simulation.tell({ do: 'write-log', server, file: `${server}.log` });
  }
}
