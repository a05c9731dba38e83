import { spawn } from 'node:child_process';
import { existsSync, realpathSync, statfsSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { type Folder, temporaryFolder } from '../../machine/folders.ts';
import { emptyOwned } from '../../machine/ownership.ts';
import type { SimulatorBuild } from './build.ts';
import type { RunTrace } from './inventory.ts';
import type { Step, StepResult } from './protocol.ts';

/** The simulator failed, so the simulation says nothing about the servers. */
export class SimulatorError extends Error {}

/** The watchdog needs real time, also during a simulation. */
const { setTimeout } = globalThis;
const hostsFile = 'hosts';
const optimizedFromSeconds = 300;

const jvmOptions = [
  '-XX:+UnlockDiagnosticVMOptions',
  '-XX:+UnlockExperimentalVMOptions',
  '-XX:-BytecodeVerificationRemote',
  // Equal identity hashes make the order of a hash table independent of what ran before.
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
  // Standard output belongs to the protocol.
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
export function tunedFor(seconds: number, build: SimulatorBuild): SimulatorBuild {
  const optimizing = ['-XX:TieredStopAtLevel=4', '-XX:Tier3DelayOn=1', '-XX:CICompilerCount=2'];
  return seconds < optimizedFromSeconds ? build : { ...build, options: [...build.options, ...optimizing] };
}

/** Servers rewrite small files all the time, which is faster in memory. Containers often have too little there. */
export function preferMemoryForScratch(): void {
  const memory = '/dev/shm';
  if (process.env.TMPDIR !== undefined || !existsSync(memory)) return;
  const { bavail, bsize } = statfsSync(memory);
  if (bavail * bsize > 1e9) process.env.TMPDIR = memory;
}

/**
 * A thread that runs both schedules and scenarios puts its simulator here, because Cucumber passes only data to the
 * steps.
 */
export const ofThread: { simulator?: Simulator; failure?: SimulatorError } = {};

/** A JVM that runs one simulation after another. It cannot be used after an error. */
export class Simulator implements AsyncDisposable {
  readonly build: SimulatorBuild;
  /** Of the last simulation that ended without an error. */
  lastTrace: RunTrace | undefined;
  readonly #folder: Folder;
  readonly #child;
  readonly #closed: Promise<void>;
  readonly #stepMs: number;
  #waiting: PromiseWithResolvers<string> | undefined;
  #failure: SimulatorError | undefined;
  #output = '';

  private constructor(build: SimulatorBuild, folder: Folder, stepMs: number) {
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

  /** @param stepMs the real time after which a step counts as hung. A step usually takes a millisecond. */
  static async start(build: SimulatorBuild, stepMs = 60_000): Promise<Simulator> {
    return new Simulator(build, await temporaryFolder(), stepMs);
  }

  /** The working folder, in which each server has a folder with its name. */
  get folder(): string {
    return realpathSync(this.#folder.path);
  }

  /** Throws `SimulatorError`. */
  async step(step: Step): Promise<StepResult> {
    if (this.#failure !== undefined) throw this.#failure;
    this.#waiting = Promise.withResolvers();
    using _watchdog = setTimeout(() => this.#fail(`made no progress for ${this.#stepMs / 1000} s`), this.#stepMs);
    this.#child.stdin.write(`${JSON.stringify(step)}\n`);
    return JSON.parse(await this.#waiting.promise) as StepResult;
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
