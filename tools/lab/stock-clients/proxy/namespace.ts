// Runs a server in a network namespace that has only loopback. Unix sockets are not
// confined to a namespace, so they carry its connections in and out, with the same port numbers on both sides.
import path from 'node:path';
import { execa } from 'execa';
import { ProcessExit, Unsupported } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { temporaryFolder } from '../../machine/folders.ts';
import { type ProgramRun, startProgram } from '../client-program.ts';
import { forwardConnections, type PortOrSocketPath } from './forward.ts';
import { entryPointOptions, fileOf } from '../../../base/paths/entry-points.ts';

export interface NamespaceLaunchSpec extends Pick<ProgramRun, 'command' | 'args'> {
  readonly forwards: readonly (readonly [from: PortOrSocketPath, to: PortOrSocketPath])[];
  readonly port: number;
}

export interface IsolatedServerOptions extends ProgramRun {
  /** The port on which the server can be reached from outside. */
  readonly port: number;
  /**
   * Other ports on which the server can be reached from outside. Startup does not wait for them to accept connections.
   */
  readonly otherPorts?: readonly number[];
  /** Maps each port that the server can connect to inside the namespace to its destination port outside. */
  readonly exits: ReadonlyMap<number, number>;
}

/**
 * The options of `unshare`. They include a pid namespace, so that killing `unshare` kills every process in the
 * namespace.
 */
const unshare = ['--net', '--map-root-user', '--pid', '--fork', '--kill-child'];
/** The helper program has the same extension as this module: .ts in a checkout, .js in the package. */
const program = fileOf('tools/lab/stock-clients/proxy/namespace-program.ts');
const startDeadline = { deadlineMs: 90_000 };

/**
 * Throws `Unsupported` if this machine cannot create a network namespace. `what` names the server in the error message.
 */
export async function assertNamespacesAvailable(what: string): Promise<void> {
  const { failed } = await execa('unshare', [...unshare, 'ip', 'link', 'set', 'lo', 'up'], { reject: false });
  if (!failed) return;
  throw new Unsupported(
    `${what} runs in a network namespace, in which the lab controls its connections. That needs Linux with unshare and ip, and permission to create user namespaces.`,
  );
}

/**
 * Starts a server in its own network namespace, and resolves when it accepts connections. Disposal kills the server.
 * Throws `ProcessExit` if it exits before it is ready.
 */
export async function startIsolatedServer({
  port,
  otherPorts = [],
  exits,
  command,
  args,
  ...run
}: IsolatedServerOptions): Promise<AsyncDisposable> {
  await using resources = new AsyncDisposableStack();
  const sockets = resources.use(await temporaryFolder());
  const socketOf = (portNumber: number) => path.join(sockets.path, String(portNumber));
  for (const [inside, outside] of exits) resources.use(await forwardConnections(socketOf(inside), outside));
  const entries = [port, ...otherPorts];
  const forwards = [
    ...Array.from(exits.keys(), (key) => [key, socketOf(key)] as const),
    ...entries.map((entry) => [socketOf(entry), entry] as const),
  ];
  const order: NamespaceLaunchSpec = { command, args, forwards, port };
  const node = [process.execPath, ...entryPointOptions, program, JSON.stringify(order)];
  let isReady = false;
  const started = resources.use(
    await startProgram({ ...run, command: 'unshare', args: [...unshare, ...node] }, () => void (isReady = true)),
  );
  const checkReady = () => {
    if (started.failure !== null) throw started.failure;
    return isReady;
  };
  await until(`${run.title} accepts connections`, checkReady, Boolean, startDeadline);
  for (const entry of entries) resources.use(await forwardConnections(entry, socketOf(entry)));
  return resources.move();
}

/**
 * Like `startIsolatedServer`, but starts the server once more if it exits before it is ready. Each attempt has its own
 * log.
 */
export async function startWithRetry(run: IsolatedServerOptions, onRetry: () => void): Promise<AsyncDisposable> {
  try {
    return await startIsolatedServer(run);
  } catch (thrown) {
    if (!(thrown instanceof ProcessExit)) throw thrown;
    onRetry();
    return await startIsolatedServer({ ...run, logFile: run.logFile.replace(/(\.log)?$/, '-retry$1') });
  }
}
