// Runs a server that listens on all interfaces in a network namespace that has only loopback. Unix sockets are not
// confined to a namespace, so they carry its connections in and out, with the same port numbers on both sides.
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { ProcessExit, Unsupported } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { temporaryFolder } from '../../machine/folders.ts';
import { type ProgramRun, startProgram } from '../client-program.ts';
import { forward, type SocketEnd } from './forward.ts';

export interface NamespaceOrder extends Pick<ProgramRun, 'command' | 'args'> {
  readonly forwards: readonly (readonly [from: SocketEnd, to: SocketEnd])[];
  readonly port: number;
}

export interface IsolatedRun extends ProgramRun {
  /** The port on which the server can be reached from outside. */
  readonly port: number;
  /** Further such ports, which are not waited for. */
  readonly otherPorts?: readonly number[];
  /** Maps each port that the server can connect to inside the namespace to its destination port outside. */
  readonly exits: ReadonlyMap<number, number>;
}

/** With a pid namespace, killing `unshare` kills every process in it. */
const unshare = ['--net', '--map-root-user', '--pid', '--fork', '--kill-child'];
/** The helper program has the same extension as this module: .ts in a checkout, .js in the package. */
const program = fileURLToPath(new URL(`./namespace-program${path.extname(import.meta.url)}`, import.meta.url));
const startDeadline = { deadlineMs: 90_000 };

/** Throws `Unsupported` if this machine cannot isolate `what`. */
export async function assertNamespaces(what: string): Promise<void> {
  const { failed } = await execa('unshare', [...unshare, 'ip', 'link', 'set', 'lo', 'up'], { reject: false });
  if (!failed) return;
  throw new Unsupported(
    `${what} listens on all interfaces, so it runs only in a network namespace. That needs Linux with unshare and ip, and permission to create user namespaces.`,
  );
}

/** Resolves when the server accepts connections. Disposal kills it. Throws `ProcessExit` if it exits before. */
export async function startIsolated({
  port,
  otherPorts = [],
  exits,
  command,
  args,
  ...run
}: IsolatedRun): Promise<AsyncDisposable> {
  await using resources = new AsyncDisposableStack();
  const sockets = resources.use(await temporaryFolder());
  const socketOf = (portNumber: number) => path.join(sockets.path, String(portNumber));
  for (const [inside, outside] of exits) resources.use(await forward(socketOf(inside), outside));
  const entries = [port, ...otherPorts];
  const forwards = [
    ...Array.from(exits.keys(), (key) => [key, socketOf(key)] as const),
    ...entries.map((entry) => [socketOf(entry), entry] as const),
  ];
  const order: NamespaceOrder = { command, args, forwards, port };
  const node = [process.execPath, '--disable-warning=ExperimentalWarning', program, JSON.stringify(order)];
  let isReady = false;
  const started = resources.use(
    await startProgram({ ...run, command: 'unshare', args: [...unshare, ...node] }, () => void (isReady = true)),
  );
  const look = () => {
    if (started.failure !== null) throw started.failure;
    return isReady;
  };
  await until(`${run.title} accepts connections`, look, Boolean, startDeadline);
  for (const entry of entries) resources.use(await forward(entry, socketOf(entry)));
  return resources.move();
}

/**
 * Like `startIsolated`, but starts the server once more if it exits before it is ready. Each attempt has its own log.
 */
export async function startWithRetry(run: IsolatedRun, onRetry: () => void): Promise<AsyncDisposable> {
  try {
    return await startIsolated(run);
  } catch (thrown) {
    if (!(thrown instanceof ProcessExit)) throw thrown;
    onRetry();
    return await startIsolated({ ...run, logFile: run.logFile.replace(/(\.log)?$/, '-retry$1') });
  }
}
