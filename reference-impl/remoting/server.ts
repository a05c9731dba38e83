import { createServer, type Server, type Socket } from 'node:net';
import { SwitchlabError, errorText } from '../base/errors.ts';
import { negotiateConnection } from './connection-start.ts';
import { SocketConnection } from './socket-connection.ts';
import {
  SerializeType,
  type Connection,
  type RemotingServer,
  type RemotingServerOptions,
  type RequestHandler,
} from './types.ts';

const backlog = 1024;
const stopMs = 1000;

/** Limit on server-initiated requests in flight per connection. Reply messages are pushed in bursts. */
const inFlightMax = 1024;

/**
 * Creates a remoting server. Malformed input closes only its own connection, without a response. Source:
 * `NettyRemotingServer` in 4.9.7 and 5.3.3.
 */
export function createRemotingServer(options: RemotingServerOptions): RemotingServer {
  const handlers = new Map<number, RequestHandler>();
  const openListeners: ((connection: Connection) => void)[] = [];
  const connections = new Set<SocketConnection>();

  /** Accepted sockets that have not finished the PROXY or TLS preamble. */
  const negotiatingSockets = new Set<Socket>();
  const idleMs = 1000 * (options.idleSeconds ?? 120);

  const accept = (socket: Socket) => {
    negotiatingSockets.add(socket);
    socket.once('close', () => negotiatingSockets.delete(socket));
    negotiateConnection(
      socket,
      { ...options, tls: options.tls ?? null, idleMs },
      (ready, remoteAddress, isForwarded) => {
        negotiatingSockets.delete(socket);
        open(ready, remoteAddress, isForwarded);
      },
    );
  };
  const open = (socket: Socket, remoteAddress: string, isForwarded: boolean) => {
    const connection = new SocketConnection(socket, {
      release: options.release,
      log: options.log,
      handlers,
      unknownCode: options.unknownCode ?? 'refuse',
      serializeType: SerializeType.JSON,
      inFlightMax,
      idleMs,
      remoteAddress,
      isForwarded,
      accepted: true,
      guard: options.guard ?? null,
      account: null,
    });
    connections.add(connection);
    connection.onClose(() => connections.delete(connection));
    for (const listener of openListeners) listener(connection);
  };
  const listener = createServer({ noDelay: true }, accept);

  return {
    handle: (code, handler) => handlers.set(code, handler),
    onConnection: (listener) => openListeners.push(listener),
    start: () => listen(listener, options),
    stop: () => stop(listener, connections, negotiatingSockets),
    get port() {
      const address = listener.address();
      return typeof address === 'object' && address !== null ? address.port : options.port;
    },
    get connectionCount() {
      return connections.size;
    },
  };
}

function listen(listener: Server, { bindAddress: host, port, log }: RemotingServerOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    const refuse = (error: NodeJS.ErrnoException) => {
      const code = error.code === 'EADDRINUSE' ? 'PORT_IN_USE' : 'ADDRESS_ILLEGAL';
      reject(new SwitchlabError(code, `Cannot listen on ${host}:${port}: ${errorText(error)}.`, { cause: error }));
    };
    listener.once('error', refuse);
    listener.listen({ host, port, backlog }, () => {
      listener.off('error', refuse);
      listener.on('error', (error) => log.error({ port, error: error.message }, 'a connection cannot be opened'));
      resolve();
    });
  });
}

/** Stops the server. Connections get `stopMs` to flush their output before they are destroyed. */
function stop(
  listener: Server,
  connections: ReadonlySet<SocketConnection>,
  negotiating: ReadonlySet<Socket>,
): Promise<void> {
  if (!listener.listening) return Promise.resolve();
  return new Promise((resolve) => {
    const open = [...connections];
    const deadline = setTimeout(() => {
      for (const connection of open) connection.destroy();
    }, stopMs);
    listener.close(() => {
      clearTimeout(deadline);
      resolve();
    });
    for (const connection of open) connection.close();
    // Destroy the sockets that are still in their PROXY or TLS preamble. They have sent no frame, so they have no
    // responses to flush.
    for (const socket of negotiating) socket.destroy();
  });
}
