import { once } from 'node:events';
import { connect as connectSocket, type Socket } from 'node:net';
import { SwitchlabError, errorText } from '../base/errors.ts';
import { SocketConnection } from './socket-connection.ts';
import { SerializeType, type RemotingClient, type RemotingClientOptions, type RequestHandler } from './types.ts';

const idleMs = 120_000;
/** TLS handshake timeout: Netty's default, which Apache's client uses. */
const handshakeMs = 10_000;

/**
 * Creates the client for a process's outgoing connections. Most callers use `invoke`; high-throughput senders call
 * `connect` once and then `requestWith`. Source: `NettyRemotingClient` in 4.9.7 and 5.3.3.
 */
export function createRemotingClient(options: RemotingClientOptions): RemotingClient {
  const handlers = new Map<number, RequestHandler>();
  const live = new Map<string, SocketConnection>();
  const opening = new Map<string, Promise<SocketConnection>>();
  const dialling = new Set<Socket>();
  let stopped = false;

  function connect(address: string, timeoutMs: number): Promise<SocketConnection> {
    const open = live.get(address);
    if (open !== undefined) return Promise.resolve(open);
    const underWay = opening.get(address) ?? startOpening(address);
    return withConnectTimeout(underWay, timeoutMs, address);
  }

  function startOpening(address: string): Promise<SocketConnection> {
    const underWay = open(address).finally(() => opening.delete(address));
    opening.set(address, underWay);
    return underWay;
  }

  async function open(address: string): Promise<SocketConnection> {
    if (stopped) throw new SwitchlabError('REMOTING_CONNECTION_CLOSED', 'The remoting client is closed.');
    const socket = await dial(address, options, dialling);
    const connection = new SocketConnection(socket, {
      release: options.release,
      log: options.log,
      handlers,
      unknownCode: 'refuse',
      serializeType: options.serializeType ?? SerializeType.JSON,
      inFlightMax: options.inFlightMax ?? 65535,
      idleMs,
      remoteAddress: address,
      accepted: false,
      guard: null,
      account: options.account ?? null,
    });
    live.set(address, connection);
    connection.onClose(() => live.delete(address));
    if (stopped) connection.close();
    return connection;
  }

  return {
    connect,
    handle: (code, handler) => handlers.set(code, handler),
    async invoke(address, request, timeoutMs) {
      const deadlineMs = performance.now() + timeoutMs;
      const connection = await connect(address, timeoutMs);
      try {
        return await connection.request(request, deadlineMs - performance.now());
      } catch (thrown) {
        if (!(thrown instanceof SwitchlabError && thrown.code === 'REMOTING_TIMEOUT')) throw thrown;
        // Like Apache's client, treat a connection as dead after a timeout.
        connection.close();
        const text = `${address} did not answer request ${request.code} in ${timeoutMs} ms.`;
        throw new SwitchlabError('REMOTING_TIMEOUT', text, { cause: thrown });
      }
    },
    async invokeOneway(address, request, timeoutMs) {
      const connection = await connect(address, timeoutMs);
      connection.oneway(request);
    },
    disconnect: (address) => live.get(address)?.close(),
    async close() {
      stopped = true;
      for (const socket of dialling) socket.destroy(new Error('the client was closed'));
      await Promise.allSettled(opening.values());
      for (const connection of live.values()) connection.close();
    },
  };
}

/**
 * Opens a socket, with TLS if configured. Each step has a timeout, because all callers for the address share this
 * attempt.
 */
async function dial(address: string, options: RemotingClientOptions, dialling: Set<Socket>): Promise<Socket> {
  const { host, port } = options.addressBook.dial(address);
  const { connectTimeoutMs = 3000, tls, localAddress } = options;
  const socket = connectSocket({ host, port, localAddress, noDelay: true });
  // Once TLS is established, errors are reported on the TLS socket instead.
  socket.on('error', () => {});
  const giveUpAfter = (timeoutMs: number, what: string) =>
    setTimeout(() => socket.destroy(new Error(`${what} in ${timeoutMs} ms`)), timeoutMs);
  let step = 'Connect to';
  let deadline = giveUpAfter(connectTimeoutMs, 'not connected');
  dialling.add(socket);
  if (options.unref) socket.unref();
  try {
    await once(socket, 'connect');
    if (!tls) return socket;
    step = 'TLS with';
    clearTimeout(deadline);
    deadline = giveUpAfter(handshakeMs, 'no handshake');
    return await tls.secure(socket);
  } catch (thrown) {
    socket.destroy();
    const text = `${step} ${address} failed: ${errorText(thrown)}.`;
    throw new SwitchlabError('REMOTING_CONNECT_FAILED', text, { cause: thrown });
  } finally {
    clearTimeout(deadline);
    dialling.delete(socket);
  }
}

/**
 * Waits at most `timeoutMs` for the connection attempt `opening`. The attempt itself continues after a timeout, for
 * callers with longer timeouts.
 */
async function withConnectTimeout<T>(opening: Promise<T>, timeoutMs: number, address: string): Promise<T> {
  let deadline: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_resolve, reject) => {
    const text = `Connect to ${address} failed: not connected in ${timeoutMs} ms.`;
    deadline = setTimeout(() => reject(new SwitchlabError('REMOTING_CONNECT_FAILED', text)), timeoutMs);
  });
  try {
    return await Promise.race([opening, late]);
  } finally {
    clearTimeout(deadline);
  }
}
