import { mkdir } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { execa } from 'execa';
import { ProcessExit } from '../../base/errors.ts';
import { lastLines } from '../machine/processes.ts';
import { processRegistry } from '../machine/process-registry.ts';

export interface ClientCommandLine {
  readonly command: string;
  readonly args: readonly string[];
  /** Added to the environment of the runner. */
  readonly env: Readonly<Record<string, string>>;
}

/** An unmodified, published RocketMQ client, with Switchlab's producer and consumer programs that use it. */
export interface StockClient {
  /** The name used in features, such as `java:5.3.3` or `go`. */
  readonly name: string;
  readonly version: string;
  /** The route polling interval of its programs, in ms. The client may learn of a failover this much later. */
  readonly routePollMs: number;
  /**
   * Writes the files that the program needs into `folder`, and returns its command line.
   * @param args the NameServers joined by semicolons, and a topic. A producer also takes a message count and a rate per
   * second.
   */
  command(program: 'producer' | 'consumer', args: readonly string[], folder: string): Promise<ClientCommandLine>;
}

export interface ProgramRun extends ClientCommandLine {
  readonly title: string;
  /** The working folder, created if missing. */
  readonly folder: string;
  readonly logFile: string;
}

/** A running client program. Disposal kills it. */
export interface ClientProgram extends AsyncDisposable {
  /** Resolves when the program has exited and all its output has been read. */
  readonly ended: Promise<void>;
  /** Set if the program did not exit with code 0, or if `onLine` threw. */
  readonly failure: ProcessExit | null;
}

/** @param onLine receives each line of standard output. If it throws, the program is killed. */
export async function startProgram(run: ProgramRun, onLine: (line: string) => void): Promise<ClientProgram> {
  const { title, command, args, env, folder, logFile } = run;
  const registry = await processRegistry();
  await mkdir(folder, { recursive: true });
  const child = execa(command, args, {
    cwd: folder,
    env,
    stdio: ['ignore', 'pipe', { file: logFile }],
    buffer: false,
    reject: false,
  });
  if (child.pid !== undefined) registry.add(child.pid);
  let failure: ProcessExit | null = null;
  const read = readLines(child.stdout, onLine).catch((thrown: unknown) => {
    failure = new ProcessExit(`${title}: ${String(thrown)}`, { cause: thrown });
    child.kill('SIGKILL');
  });
  const watch = async () => {
    const [{ exitCode, signal }] = await Promise.all([child, read]);
    if (exitCode === 0) return;
    const how = signal ?? `exit code ${exitCode}`;
    failure ??= new ProcessExit(`${title} exited with ${how}:\n${lastLines(logFile)}`);
  };
  const ended = watch();
  return {
    ended,
    get failure() {
      return failure;
    },
    async [Symbol.asyncDispose]() {
      child.kill('SIGKILL');
      await ended;
    },
  };
}

async function readLines(stream: Readable, onLine: (line: string) => void): Promise<void> {
  for await (const line of createInterface({ input: stream })) onLine(line);
}
