import { SwitchlabError } from '../base/errors.ts';
import { type HaServer, type HaSocket, systemNetwork } from './network.ts';
import type { HaOptions } from './types.ts';

type ListenerOptions = Pick<HaOptions, 'bindAddress' | 'haListenPort' | 'network'>;

/** Limit on connections from replicas and health probes. Further connections are refused. */
const connectionsMax = 64;

export class HaListener {
  readonly #options: ListenerOptions;
  readonly #server: HaServer;

  constructor(options: ListenerOptions, accept: (socket: HaSocket) => void) {
    this.#options = options;
    this.#server = (options.network ?? systemNetwork).createServer(accept);
    this.#server.maxConnections = connectionsMax;
  }

  /** The port that was actually bound. */
  get port(): number {
    const address = this.#server.address();
    return typeof address === 'object' && address !== null ? address.port : this.#options.haListenPort;
  }

  /** Rejects with PORT_IN_USE. */
  async start(): Promise<void> {
    const { bindAddress: host, haListenPort: port } = this.#options;
    try {
      await new Promise<void>((resolve, reject) => {
        // This error handler stays installed after startup, so that a later accept error does not crash the process.
        this.#server.on('error', reject);
        this.#server.once('listening', resolve);
        this.#server.listen({ host, port });
      });
    } catch (thrown) {
      throw new SwitchlabError('PORT_IN_USE', `HA port ${host}:${port} cannot be opened.`, { cause: thrown });
    }
  }

  /** Stops accepting connections. The caller must close the existing ones. */
  stop(): void {
    this.#server.close();
  }
}
