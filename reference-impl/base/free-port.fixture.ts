import { createServer } from 'node:net';
import getPort from 'get-port';

// Below the ephemeral range, so that no outgoing connection takes a port before its server listens, or while it
// restarts.
const portsFrom = 30_000;
const portsCount = 2_700;

/** A broker's three ports fit in a block, so that the range does not fragment. */
const blockSize = 4;

// get-port binds a port before it checks its own reservations, and a server that starts on it just then fails. Each
// block is therefore probed once per round, in an order that differs between processes.
const blocks = Array.from({ length: portsCount / blockSize }, (_, block) => ({ block, rank: Math.random() })).sort(
  (a, b) => a.rank - b.rank,
);
let probed = 0;

const lockMs = 15_000;

/**
 * Listens on a block's spare port for a while, so that no other test process takes the block before its server has
 * started.
 */
function lock(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy()).unref();
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => {
      setTimeout(() => server.close(), lockMs).unref();
      resolve(true);
    });
  });
}

/**
 * Returns a free port whose neighbours at +1 and -2 are also free, as a broker needs. get-port reserves them for 15 to
 * 30 s; a permanent reservation would exhaust the range, because all unit tests share one process.
 */
export async function freePort(): Promise<number> {
  for (let attempt = 0; attempt < blocks.length; attempt++) {
    const wanted = portsFrom + blockSize * blocks[probed++ % blocks.length]!.block + 2;
    if (!(await lock(wanted - 1))) continue;
    const port = await getPort({ port: wanted });
    if (port !== wanted) continue;
    const neighbours = [port + 1, port - 2];
    const free = await Promise.all(neighbours.map((neighbour) => getPort({ port: neighbour, host: '127.0.0.1' })));
    if (free.every((found, i) => found === neighbours[i])) return port;
  }
  throw new Error('no three free ports');
}
