// Runs the programs of `examples/outages`, in a simulator or in network namespaces.
import { cpSync, existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { epochMs } from '../../lab/host/simulated/clock.ts';
import type { Command } from '../../lab/host/simulated/protocol.ts';
import { Simulator, SimulatorError, tunedFor } from '../../lab/host/simulated/simulator.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { type Configuration, configurations } from '../../model/comparison/configurations.ts';
import { exampleFolder, jarsOf, simulatorOf } from './builds.ts';
import { argumentsOf, type Job } from './jobs.ts';

const server = 'outages';
const longestMs = 2 * 3_600_000;
/** A slave of 5.3.3 rewrites its table for each topic that it deletes, all within one step. */
const longestStepMs = 900_000;

/** Keeps a JVM for each build, because a cold one is several times slower. */
export class Simulators implements AsyncDisposable {
  readonly #byBuild = new Map<string, Simulator>();
  readonly #seconds: number;

  /** @param seconds about how long each will run */
  constructor(seconds: number) {
    this.#seconds = seconds;
  }

  isWarmFor(job: Job): boolean {
    return this.#byBuild.has(buildOf(job));
  }

  /** Yields the program's results, and copies all logs to `logFolder`. */
  async *play(job: Job, logFolder: string): AsyncGenerator {
    const configuration = configurations[job.name];
    const key = buildOf(job);
    const simulator =
      this.#byBuild.get(key) ??
      (await Simulator.start(tunedFor(this.#seconds, await simulatorOf(configuration)), longestStepMs));
    this.#byBuild.set(key, simulator);
    let hasEnded = false;
    try {
      yield* simulate(simulator, job);
      hasEnded = true;
    } finally {
      copyLogs(simulator.folder, logFolder);
      if (!hasEnded && this.#byBuild.delete(key)) await simulator[Symbol.asyncDispose]();
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const simulator of this.#byBuild.values()) await simulator[Symbol.asyncDispose]();
  }
}

/** Yields the program's results, and copies all logs to `logFolder`. Leaving the loop ends the cluster. */
export async function* inNamespaces(
  configuration: Configuration,
  args: readonly string[],
  logFolder: string,
): AsyncGenerator {
  await using folder = await temporaryFolder();
  const command = [
    path.join(exampleFolder, 'run.sh'),
    await jarsOf(configuration),
    path.join(folder.path, 'run'),
    ...args,
  ];
  const log = { file: path.join(folder.path, `${server}.log`) };
  const program = execa('sh', command, {
    stdin: 'ignore',
    stdout: ['pipe', log],
    killSignal: 'SIGKILL',
    timeout: longestMs,
  });
  const lines = program[Symbol.asyncIterator]();
  try {
    // `for await` would wait for the program's end before it lets the caller leave.
    for (let line = await lines.next(); !line.done; line = await lines.next()) yield* resultsIn(line.value);
  } finally {
    program.kill();
    await Promise.allSettled([program]);
    copyLogs(folder.path, logFolder);
  }
}

async function* simulate(simulator: Simulator, job: Job): AsyncGenerator {
  const file = path.join(simulator.folder, `${server}.log`);
  const commands: Command[] = [
    { do: 'begin', seed: job.seed, epochMs },
    { do: 'log-to', server, file },
    { do: 'start', server, main: 'switchlab.engine.SimulatedMachines', args: argumentsOf(job) },
  ];
  simulator.clear();
  try {
    for (let untilMs = 0; ; untilMs += 1000) {
      if (untilMs > longestMs) throw new SimulatorError('The simulation does not end.');
      const { events } = await simulator.step({ commands: commands.splice(0), untilMs });
      if (events.some((event) => event.kind === 'exit' && event.server === server)) break;
    }
    await simulator.step({ commands: [{ do: 'end' }], untilMs: 0 });
  } finally {
    if (existsSync(file)) yield* resultsIn(readFileSync(file, 'utf8'));
  }
}

const buildOf = ({ name }: Job) => [configurations[name].release, configurations[name].patches].join();

function resultsIn(output: string): unknown[] {
  return Array.from(output.matchAll(/(?<=^| OUT main - )\{".*/gm), ([line]): unknown => JSON.parse(line));
}

function copyLogs(from: string, to: string): void {
  for (const file of globSync('**/*.log', { cwd: from })) cpSync(path.join(from, file), path.join(to, file));
}
