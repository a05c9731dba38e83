import getPort from 'get-port';

// Below the ephemeral range, so that no outgoing connection takes a port before its server listens, or while it restarts.
const portsFrom = 30_000;
const portsCount = 2_700;

/** A broker's three ports fit in a block, so that the range does not fragment. */
const blockSize = 4;

/**
 * A free port for a test's server. The one above and the one two below it are free too, as a broker needs. get-port withholds them for
 * 15 to 30 s. Reserving them for good would exhaust the range, because all unit tests share one process.
 */
export async function freePort(): Promise<number> {
  for (let attempt = 0; attempt < 50; attempt++) {
    const wanted = portsFrom + blockSize * Math.floor((Math.random() * portsCount) / blockSize) + 2;
    const port = await getPort({ port: wanted });
    if (port !== wanted) continue;
    const neighbours = [port + 1, port - 2];
    const free = await Promise.all(neighbours.map((neighbour) => getPort({ port: neighbour, host: '127.0.0.1' })));
    if (free.every((found, i) => found === neighbours[i])) return port;
  }
  throw new Error('no three free ports');
}
