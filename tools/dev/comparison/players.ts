// Runs the programs of `examples/outages`, in a simulator or in network namespaces.
import { cpSync, existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { epochMs } from '../../lab/host/simulated/clock.ts';
import type { SimulatorCommand } from '../../lab/host/simulated/protocol.ts';
import { Simulator, SimulatorError, tuneBuildForDuration } from '../../lab/host/simulated/simulator.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { type ComparedConfiguration, configurations } from '../../model/comparison/configurations.ts';
import { outagesExampleFolder, prepareJars, buildOutageSimulator } from './builds.ts';
import { outagesArguments, type MeasurementJob } from './jobs.ts';

const server = 'outages';
const longestMs = 2 * 3_600_000;
/**
 * The time limit for one simulator step. It is long because a slave of 5.3.3 rewrites its table for each topic that it
 * deletes, all within one step.
 */
const longestStepMs = 900_000;

/** Keeps one simulator JVM running for each build, because a newly started JVM is several times slower. */
export class SimulatorPool implements AsyncDisposable {
  readonly #byBuild = new Map<string, Simulator>();
  readonly #seconds: number;

  /** @param seconds roughly how long each simulator will run */
  constructor(seconds: number) {
    this.#seconds = seconds;
  }

  isWarmFor(job: MeasurementJob): boolean {
    return this.#byBuild.has(buildOf(job));
  }

  /** Runs a job in the simulator. Yields the program's results, and copies all logs to `logFolder`. */
  async *play(job: MeasurementJob, logFolder: string): AsyncGenerator {
    const configuration = configurations[job.name];
    const key = buildOf(job);
    const simulator =
      this.#byBuild.get(key) ??
      (await Simulator.start(
        tuneBuildForDuration(this.#seconds, await buildOutageSimulator(configuration)),
        longestStepMs,
      ));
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

/**
 * Runs a program on real servers in network namespaces. Yields its results, and copies all logs to `logFolder`. The
 * cluster is stopped when the caller stops iterating.
 */
export async function* runInNetworkNamespaces(
  configuration: ComparedConfiguration,
  args: readonly string[],
  logFolder: string,
): AsyncGenerator {
  await using folder = await temporaryFolder();
  const command = [
    path.join(outagesExampleFolder, 'run.sh'),
    await prepareJars(configuration),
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
    // Iterate by hand: `for await` would wait for the program to exit before it lets the caller stop iterating.
    for (let line = await lines.next(); !line.done; line = await lines.next()) yield* resultsIn(line.value);
  } finally {
    program.kill();
    await Promise.allSettled([program]);
    copyLogs(folder.path, logFolder);
  }
}

async function* simulate(simulator: Simulator, job: MeasurementJob): AsyncGenerator {
  const file = path.join(simulator.folder, `${server}.log`);
  const commands: SimulatorCommand[] = [
    { do: 'begin', seed: job.seed, epochMs },
    { do: 'log-to', server, file },
    { do: 'start', server, main: 'switchlab.engine.SimulatedMachines', args: outagesArguments(job) },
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

const buildOf = ({ name }: MeasurementJob) => [configurations[name].release, configurations[name].patches].join();

function resultsIn(output: string): unknown[] {
  return Array.from(output.matchAll(/(?<=^| OUT main - )\{".*/gm), ([line]): unknown => JSON.parse(line));
}

function copyLogs(from: string, to: string): void {
  for (const file of globSync('**/*.log', { cwd: from })) cpSync(path.join(from, file), path.join(to, file));
}
