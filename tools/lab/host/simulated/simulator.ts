import { spawn } from 'node:child_process';
import { existsSync, realpathSync, statfsSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { type DisposableFolder, temporaryFolder } from '../../machine/folders.ts';
import { emptyOwned } from '../../machine/ownership.ts';
import type { SimulatorBuild } from './build.ts';
import type { SimulationRunTrace } from './inventory.ts';
import type { SimulatorStep, SimulatorStepResult } from './protocol.ts';

/** The simulator failed, so the simulation says nothing about the servers. */
export class SimulatorError extends Error {}

/** The real `setTimeout`, saved because the watchdog needs real time even during a simulation. */
const { setTimeout } = globalThis;
const hostsFile = 'hosts';
const optimizedFromSeconds = 300;

const jvmOptions = [
  '-XX:+UnlockDiagnosticVMOptions',
  '-XX:+UnlockExperimentalVMOptions',
  '-XX:-BytecodeVerificationRemote',
  // Give all objects the same identity hash, so that the iteration order of a hash table does not depend on what ran
  // before.
  '-XX:hashCode=2',
  // The C2 compiler costs more than it gains in the first minutes.
  '-XX:TieredStopAtLevel=1',
  '-XX:ReservedCodeCacheSize=200m',
  // The servers size their thread pools by this number.
  '-XX:ActiveProcessorCount=2',
  '-XX:+UseSerialGC',
  '-XX:+UseTransparentHugePages',
  '-XX:+IgnoreUnrecognizedVMOptions',
  '-Xms600m',
  '-Xmn350m',
  '-Xmx2g',
  '-XX:-UsePerfData',
  // Keep the JVM's messages off standard output, which carries the simulator's protocol.
  '-XX:+DisplayVMOutputToStderr',
  '-Xlog:disable',
  '--finalization=disabled',
  '--sun-misc-unsafe-memory-access=allow',
  '--enable-native-access=ALL-UNNAMED',
  ...['sun.nio.ch', 'java.lang', 'java.io', 'java.nio'].map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`),
  ...Object.entries({
    'java.nio.channels.spi.SelectorProvider': 'switchlab.engine.MemorySockets',
    'jdk.net.hosts.file': hostsFile,
    'user.home': 'home',
    'user.timezone': 'UTC',
    'user.language': 'en',
    'rocketmq.home.dir': 'home',
    'tls.server.mode': 'disabled',
    'io.netty.noKeySetOptimization': true,
    'io.netty.transport.noNative': true,
    'io.netty.allocator.type': 'unpooled',
    'io.netty.allocator.numHeapArenas': 0,
    'io.netty.allocator.numDirectArenas': 0,
    'io.netty.leakDetection.level': 'disabled',
    'io.netty.recycler.maxCapacityPerThread': 0,
    'io.netty.machineId': '02:00:00:00:00:01',
    'io.netty.processId': 1,
  }).map(([key, value]) => `-D${key}=${value}`),
];

/**
 * Adds the C2 compiler if the simulator will run long enough to gain from it. Histories do not depend on the compiler.
 */
export function tuneBuildForDuration(seconds: number, build: SimulatorBuild): SimulatorBuild {
  const optimizing = ['-XX:TieredStopAtLevel=4', '-XX:Tier3DelayOn=1', '-XX:CICompilerCount=2'];
  return seconds < optimizedFromSeconds ? build : { ...build, options: [...build.options, ...optimizing] };
}

/**
 * Points `TMPDIR` at `/dev/shm`, unless it is already set. Servers constantly rewrite small files, which is faster in
 * memory. This is done only if more than 1 GB is free there, which is often not the case in containers.
 */
export function preferMemoryForScratch(): void {
  const memory = '/dev/shm';
  if (process.env.TMPDIR !== undefined || !existsSync(memory)) return;
  const { bavail, bsize } = statfsSync(memory);
  if (bavail * bsize > 1e9) process.env.TMPDIR = memory;
}

/**
 * The current thread's simulator, for a thread that runs both fault schedules and scenarios. It is stored here because
 * Cucumber can pass only plain data to step definitions.
 */
export const threadSimulatorState: { simulator?: Simulator; failure?: SimulatorError } = {};

/** A JVM that runs one simulation after another. It cannot be used after an error. */
export class Simulator implements AsyncDisposable {
  readonly build: SimulatorBuild;
  /** The trace of the last simulation that ended without an error. */
  lastTrace: SimulationRunTrace | undefined;
  readonly #folder: DisposableFolder;
  readonly #child;
  readonly #closed: Promise<void>;
  readonly #stepMs: number;
  #waiting: PromiseWithResolvers<string> | undefined;
  #failure: SimulatorError | undefined;
  #output = '';

  private constructor(build: SimulatorBuild, folder: DisposableFolder, stepMs: number) {
    const { java, options } = build;
    this.build = build;
    this.#folder = folder;
    this.#stepMs = stepMs;
    writeFileSync(path.join(folder.path, hostsFile), `127.0.0.1 localhost ${hostname()}\n`);
    // The environment is empty, because variables such as NAMESRV_ADDR and JAVA_TOOL_OPTIONS would change a seed's
    // history.
    const child = spawn(java, [...jvmOptions, ...options, 'switchlab.engine.Engine'], { cwd: folder.path, env: {} });
    this.#child = child;
    child.on('error', ({ message }) => this.#fail(`could not be started: ${message}`));
    child.stdin.on('error', () => undefined);
    child.stderr.on('data', (text: Buffer) => (this.#output = (this.#output + text.toString()).slice(-20_000)));
    createInterface({ input: child.stdout }).on('line', (line) => {
      if (line.startsWith('{')) this.#waiting?.resolve(line);
      else this.#output += `${line}\n`;
    });
    this.#closed = new Promise((resolve) => {
      child.on('close', (code, signal) => {
        this.#fail(`ended with ${signal ?? `exit code ${code}`}`);
        resolve();
      });
    });
  }

  /**
   * Starts the simulator's JVM.
   * @param stepMs the real time after which a step counts as hung. A step usually takes a millisecond.
   */
  static async start(build: SimulatorBuild, stepMs = 60_000): Promise<Simulator> {
    return new Simulator(build, await temporaryFolder(), stepMs);
  }

  /** The working folder, in which each server has a folder with its name. */
  get folder(): string {
    return realpathSync(this.#folder.path);
  }

  /** Runs one step in the JVM and returns its result. Throws `SimulatorError`. */
  async step(step: SimulatorStep): Promise<SimulatorStepResult> {
    if (this.#failure !== undefined) throw this.#failure;
    this.#waiting = Promise.withResolvers();
    using _watchdog = setTimeout(() => this.#fail(`made no progress for ${this.#stepMs / 1000} s`), this.#stepMs);
    this.#child.stdin.write(`${JSON.stringify(step)}\n`);
    return JSON.parse(await this.#waiting.promise) as SimulatorStepResult;
  }

  /** Deletes the files of the last simulation. */
  clear(): void {
    emptyOwned(this.folder, 'private', [hostsFile]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#closed;
    await this.#folder[Symbol.asyncDispose]();
  }

  #fail(what: string): void {
    this.#failure ??= new SimulatorError(`The simulator ${what}.\n${this.#output}`.trimEnd());
    this.#waiting?.reject(this.#failure);
  }
}
