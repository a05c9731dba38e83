// A user's program keeps the machine's network, because it may need a database. An address in its code could thus lead
// it to a production cluster. Only the port identifies such a connection: a probe would send bytes to that database.
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { isLoopbackHost } from '../../machine/listening.ts';
import { socketFiles, tcpSockets } from '../../machine/sockets.ts';

/** The default ports of a NameServer and of a broker. */
const remotingPorts = [9_876, 10_909, 10_911];
/** The Proxy's default port. HTTP services use it too, so it counts only for a gRPC client. */
const grpcPort = 8_081;

const pollMs = 50;
/** Reading the sockets' addresses is expensive, so it is done this rarely unless the program has new sockets. */
const quietPollMs = 500;

/**
 * Watches a process group until disposal.
 * @param stop receives the error for the first RocketMQ connection that leaves loopback, or for unreadable sockets
 */
export function watchOutsideConnections(group: number, usesGrpc: boolean, stop: (thrown: unknown) => void): Disposable {
  const owner = { pid: group, isGroup: true };
  const ports = usesGrpc ? [...remotingPorts, grpcPort] : remotingPorts;
  const isOutside = (address: string) => {
    const { host, port } = parseAddress(address);
    return ports.includes(port) && !isLoopbackHost(host);
  };
  let known = new Set<string>();
  let readMs = 0;

  function check(): void {
    const files = socketFiles(owner);
    const hasNew = !files.isSubsetOf(known);
    known = files;
    if (!hasNew && performance.now() - readMs < quietPollMs) return;
    readMs = performance.now();
    const outside = tcpSockets(owner).find(({ remote }) => remote !== null && isOutside(remote));
    if (outside === undefined) return;
    throw new Error(
      `it connected to ${outside.remote}, which is a RocketMQ port outside the lab. It must take its address from ${usesGrpc ? 'SWITCHLAB_ENDPOINT' : 'NAMESRV_ADDR'}.`,
    );
  }

  const timer = setInterval(() => {
    try {
      check();
    } catch (thrown) {
      clearInterval(timer);
      stop(thrown);
    }
  }, pollMs);
  return { [Symbol.dispose]: () => clearInterval(timer) };
}
