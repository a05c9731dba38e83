import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';

/** A port on 127.0.0.1, or the path of a Unix socket. */
export type PortOrSocketPath = number | string;

const optionsOf = (end: PortOrSocketPath) =>
  typeof end === 'number' ? { host: '127.0.0.1', port: end } : { path: end };

/** Forwards each connection on `from` to `to`. Disposal closes all connections. */
export async function forwardConnections(from: PortOrSocketPath, to: PortOrSocketPath): Promise<AsyncDisposable> {
  const open = new Set<Socket>();
  const join = (first: Socket, second: Socket) => {
    open.add(first.setNoDelay());
    first.pipe(second);
    first.on('error', () => second.destroy()).on('close', () => open.delete(first));
  };
  const server = createServer((client) => {
    const upstream = connect(optionsOf(to));
    join(client, upstream);
    join(upstream, client);
  });
  await once(server.listen(optionsOf(from)), 'listening');
  return {
    async [Symbol.asyncDispose]() {
      for (const socket of open) socket.destroy();
      await once(server.close(), 'close');
    },
  };
}
