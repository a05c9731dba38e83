import path from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { lastLinesOfFile } from '../../lab/machine/processes.ts';
import { processRegistry } from '../../lab/machine/process-registry.ts';
import { serverCpuSeconds } from '../../lab/machine/process-stat.ts';
import { ProcessExit } from '../../base/errors.ts';
import { jvmHostsFileText } from '../../lab/settings/hosts-text.ts';
import { assertPartsInstalled, installApache } from '../../lab/targets/apache-installation.ts';
import { cachedJavaBuild } from '../../lab/stock-clients/cached-build.ts';
import { javaArguments } from '../../lab/stock-clients/java-client.ts';
import { withServerJvmOptions } from './java-options.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

export const clientVersion = '5.3.3';

export interface ClientLoadRun {
  readonly messagesPerSecond: number;
  /** CPU time per message in µs, for each server and for the client. */
  readonly serverMicros: readonly number[];
  readonly clientMicros: number;
}

/** A Java process that sends or consumes with Apache's client on command. Disposal kills it. */
export interface ClientLoad extends AsyncDisposable {
  /**
   * Makes the client run one workload, and returns its measurements.
   * @param order a command line in the format that `java/ClientLoad.java` reads
   */
  run(order: string): Promise<ClientLoadRun>;
}

export interface ClientLoadOptions {
  readonly namesrvAddrs: readonly string[];
  /** Servers whose processor time is measured. */
  readonly pids: readonly number[];
  readonly folder: string;
}

const sourceFolder = path.join(projectRoot, 'tools/suite/bench/java');

/**
 * Downloads the client and compiles the load program into the user's cache. Returns the class path. Throws
 * `SetupError`.
 */
export async function prepareClientLoad(): Promise<string[]> {
  const installation = await installApache(clientVersion, 'new');
  assertPartsInstalled(clientVersion, installation, ['client']);
  const jars = path.join(installation.lib, '*');
  const classes = await cachedJavaBuild(`load-${clientVersion}`, sourceFolder, [jars]);
  return [classes, jars];
}

export async function startClientLoad(classPath: readonly string[], options: ClientLoadOptions): Promise<ClientLoad> {
  const { namesrvAddrs, folder } = options;
  const program = { mainClass: 'ClientLoad', args: [namesrvAddrs.join(';')], folder, hosts: jvmHostsFileText({}) };
  const args = withServerJvmOptions(await javaArguments(clientVersion, classPath, program));
  const registry = await processRegistry();
  const logFile = path.join(folder, 'client.log');
  const child = execa('java', args, {
    cwd: folder,
    stdio: ['pipe', 'pipe', { file: logFile }],
    buffer: false,
    reject: false,
  });
  if (child.pid !== undefined) registry.add(child.pid);
  const pids = [...options.pids, child.pid!];
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();

  async function next(word: string): Promise<string[]> {
    const { value, done } = await lines.next();
    if (done) throw new ProcessExit(`The Java client exited:\n${lastLinesOfFile(logFile)}`);
    const [first, ...rest] = value.split(' ');
    if (first !== word) throw new Error(`The client printed "${value}" instead of "${word}".`);
    return rest;
  }

  return {
    async run(order) {
      child.stdin.write(`${order}\n`);
      await next('begin');
      const before = pids.map(serverCpuSeconds);
      const [messages, ms] = (await next('end')).map(Number) as [number, number];
      const after = pids.map(serverCpuSeconds);
      const micros = after.map((seconds, i) => ((seconds - before[i]!) * 1e6) / messages);
      const clientMicros = micros.pop()!;
      return { messagesPerSecond: (1000 * messages) / ms, serverMicros: micros, clientMicros };
    },
    async [Symbol.asyncDispose]() {
      child.kill('SIGKILL');
      await child;
    },
  };
}
