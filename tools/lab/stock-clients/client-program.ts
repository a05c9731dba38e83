import { appendFileSync, writeFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import type { Readable } from 'node:stream';
import { execa } from 'execa';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { ProcessExit } from '../../base/errors.ts';
import { bytesText } from '../../base/text/units.ts';
import { lastLinesOfFile } from '../machine/processes.ts';
import { processRegistry } from '../machine/process-registry.ts';
import { createSecretMasker } from './program-secrets.ts';

const lineBytesMax = 64 * 1024;
/** The most output that a program may print. The limit applies separately to standard output and standard error. */
const outputBytesMax = 64 * 1024 * 1024;

export interface ClientCommandLine {
  readonly command: string;
  readonly args: readonly string[];
  /** The variables that are added to the runner's environment for this program. */
  readonly env: Readonly<Record<string, string>>;
}

/** An unmodified, published RocketMQ client, with Switchlab's producer and consumer programs that use it. */
export interface StockClient {
  /** The name used in features, such as `java:5.3.3` or `go`. */
  readonly name: string;
  readonly version: string;
  /** The route polling interval of the client's programs, in ms. The client may learn of a failover this much later. */
  readonly routePollMs: number;
  /**
   * Writes the files that the program needs into `folder`, and returns its command line.
   * @param args for a producer, a message count and a rate per second
   */
  command(program: 'producer' | 'consumer', args: readonly string[], folder: string): Promise<ClientCommandLine>;
}

export interface ProgramRun extends ClientCommandLine {
  readonly title: string;
  /** The working folder, created if missing. */
  readonly folder: string;
  readonly logFile: string;
  /** If true, the log file also receives each line of standard output for which `onLine` does not return true. */
  readonly logsToOutput?: boolean;
  /**
   * Masks the secrets in a line of the log. The default masks the secrets found in the arguments and the environment.
   */
  readonly masked?: (line: string) => string;
  /** Watches the program's process group until it exits. `stop` kills it, and sets its `failure`. */
  readonly watch?: (group: number, stop: (thrown: unknown) => void) => Disposable;
}

/** A running client program. Disposal kills it and its child processes. */
export interface ClientProgram extends AsyncDisposable {
  /** Resolves when the program has exited and all its output has been read. */
  readonly ended: Promise<void>;
  /** Set if the program did not exit with code 0, if it printed too much, or if `onLine` threw. */
  readonly failure: ProcessExit | null;
}

/**
 * Starts a client program.
 * @param onLine receives each line of standard output. If it throws, the program is killed.
 */
export async function startProgram(run: ProgramRun, onLine: (line: string) => unknown): Promise<ClientProgram> {
  const { title, command, args, env, folder, logFile } = run;
  const registry = await processRegistry();
  await mkdir(folder, { recursive: true });
  writeFileSync(logFile, '');
  // The program leads its own process group, so that a script can be killed with everything that it has started.
  const child = execa(command, args, {
    cwd: folder,
    env,
    stdin: 'ignore',
    detached: true,
    buffer: false,
    reject: false,
  });
  if (child.pid !== undefined) registry.add(child.pid, true);
  let failure: ProcessExit | null = null;
  let isDisposed = false;
  const killGroup = () => {
    try {
      if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
    } catch {
      // The group has no process left.
    }
  };
  // Kill the whole group when the program exits, because any process that outlived it would keep the pipes open.
  child.nodeChildProcess.once('exit', killGroup);
  const masked = run.masked ?? createSecretMasker(args.join(' '), { ...process.env, ...env });
  const stop = (thrown: unknown) => {
    if (!isDisposed) failure ??= new ProcessExit(`${title} was stopped: ${errorText(thrown)}`, { cause: thrown });
    killGroup();
  };
  // Reports quote the log, so it is masked before it is written. A secret may span two chunks, but not two lines.
  const log = (lines: readonly string[]) => appendFileSync(logFile, lines.map((line) => `${masked(line)}\n`).join(''));
  const logOthers = (lines: readonly string[]) => log(lines.filter((line) => onLine(line) !== true && line !== ''));
  const reads = [
    run.logsToOutput ? readLog(child.stdout, 'standard output', logOthers) : readLines(child.stdout, onLine),
    readLog(child.stderr, 'standard error', log),
  ].map((read) => read.catch(stop));
  const watch = async () => {
    using _watching = child.pid === undefined ? undefined : run.watch?.(child.pid, stop);
    const [{ exitCode, signal }] = await Promise.all([child, Promise.all(reads)]);
    if (exitCode === 0) return;
    const how = signal ?? `exit code ${exitCode}`;
    failure ??= new ProcessExit(`${title} exited with ${how}:\n${lastLinesOfFile(logFile)}`);
  };
  const ended = watch();
  return {
    ended,
    get failure() {
      return failure;
    },
    async [Symbol.asyncDispose]() {
      isDisposed = true;
      killGroup();
      for (const stream of [child.stdout, child.stderr]) stream.destroy();
      await ended;
    },
  };
}

async function readLines(stream: Readable, onLine: (line: string) => void): Promise<void> {
  let rest = '';
  for await (const text of limited(stream, 'standard output')) {
    const lines = (rest + text).split('\n');
    rest = lines.pop()!;
    for (const line of lines) onLine(line);
    if (rest.length > lineBytesMax)
      throw new Error(`it printed more than ${bytesText(lineBytesMax)} without a line break.`);
  }
  if (rest !== '') onLine(rest);
}

/** Reads a stream line by line for the log. Unlike `readLines`, it truncates long lines instead of failing. */
async function readLog(stream: Readable, name: string, write: (lines: readonly string[]) => void): Promise<void> {
  let rest = '';
  try {
    for await (const text of limited(stream, name)) {
      const lines = (rest + text).split('\n');
      rest = lines.pop()!.slice(0, lineBytesMax);
      write(lines.map((line) => line.slice(0, lineBytesMax)));
    }
  } finally {
    if (rest !== '') write([rest]);
  }
}

async function* limited(stream: Readable, name: string): AsyncGenerator<string> {
  let total = 0;
  for await (const chunk of stream.setEncoding('utf8') as AsyncIterable<string>) {
    total += chunk.length;
    if (total > outputBytesMax)
      throw new Error(`it printed more than ${bytesText(outputBytesMax)} to ${name}. Print less.`);
    yield chunk;
  }
}
