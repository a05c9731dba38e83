// HAProxy v1:  PROXY TCP4|TCP6|UNKNOWN <source> <destination> <source port> <destination port>\r\n   at most 107 bytes
import { SwitchlabError } from '../base/errors.ts';

const awaitedBytes = 12;
const proxyLineBytesMax = 107;

/**
 * Handles the start of a connection like a release 5 server: waits for 12 bytes and strips a PROXY protocol v1 line.
 * The binary v2 is not implemented, and fails as an invalid frame length. Source: `HandshakeHandler` and
 * `HAProxyMessageForwarder` in 5.3.3.
 */
export class ProxyPreamble {
  /** The source `ip:port` from the PROXY line, or null if there was none. */
  sourceAddress: string | null = null;
  #bytes: Buffer = Buffer.alloc(0);

  /** Consumes a chunk. Returns the bytes after the preamble, or null if more are needed. Throws FRAME_MALFORMED. */
  take(chunk: Buffer): Buffer | null {
    this.#bytes = this.#bytes.length === 0 ? chunk : Buffer.concat([this.#bytes, chunk]);
    if (this.#bytes.length < awaitedBytes) return null;
    if (this.#bytes.toString('latin1', 0, 6) !== 'PROXY ') return this.#bytes;
    const lineEnd = this.#bytes.subarray(0, proxyLineBytesMax).indexOf('\r\n');
    if (lineEnd < 0 && this.#bytes.length < proxyLineBytesMax) return null;
    if (lineEnd < 0) throw new SwitchlabError('FRAME_MALFORMED', 'A PROXY line has no end.');
    this.#readLine(this.#bytes.toString('latin1', 0, lineEnd));
    return this.#bytes.subarray(lineEnd + 2);
  }

  #readLine(line: string): void {
    const [, family, source, , sourcePort] = line.split(' ');
    if (family === 'UNKNOWN') return;
    if ((family !== 'TCP4' && family !== 'TCP6') || source === undefined || sourcePort === undefined) {
      throw new SwitchlabError('FRAME_MALFORMED', `"${line}" is not a PROXY line.`);
    }
    this.sourceAddress = `${source}:${sourcePort}`;
  }
}
