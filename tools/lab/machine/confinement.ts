import { SetupError } from '../../base/errors.ts';
import { openAddresses } from './listening.ts';
import { type SocketOwner, tcpSockets } from './sockets.ts';

/** Where a server may listen. It is stored with a local cluster, whose restarts are checked too. */
export interface Confinement {
  /** The one address that is allowed besides loopback. */
  readonly host: string;
  /** A target file's command may leave its server to another process, such as a container engine. */
  readonly isFromTargetFile: boolean;
}

export interface ServingProcess extends SocketOwner {
  readonly name: string;
  /** Probes the server's ports again. */
  isServing(): Promise<boolean>;
  kill(): Promise<void> | void;
}

const ownRemedy = 'Remove the setting or JVM option that asks for this address.';
const targetFileRemedy =
  'Let the server follow bindAddress, or write `network: open` in its target file to run it unchecked.';

/**
 * Reads the sockets of a process whose ports have just answered. Returns false if the answer came from another process.
 * Kills the process and throws `SetupError` if a socket is open to the network, or if that cannot be determined.
 */
export async function verifyConfinement(server: ServingProcess, confinement: Confinement): Promise<boolean> {
  try {
    return await isConfined(server, confinement);
  } catch (thrown) {
    await server.kill();
    throw thrown;
  }
}

async function isConfined(server: ServingProcess, { host, isFromTargetFile }: Confinement): Promise<boolean> {
  const sockets = tcpSockets(server);
  const open = openAddresses(sockets, host);
  if (open.length > 0)
    throw new SetupError(
      `${server.name} was stopped, because it listened on ${open.join(', ')} instead of ${host}. ${isFromTargetFile ? targetFileRemedy : ownRemedy}`,
    );
  if (sockets.some(({ remote }) => remote === null)) return true;
  if (!isFromTargetFile || !(await server.isServing())) return false;
  throw new SetupError(
    `${server.name} was stopped, because its sockets cannot be checked: no process of its command listens on its port. Run the server in the foreground, or write \`network: open\` in its target file to run it unchecked.`,
  );
}
