import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { ConnectionDirection } from './direction.ts';
import type { ToxicRule } from './stage.ts';
import { type ToxicAttributes, toxics } from './toxics.ts';

export type StreamName = 'upstream' | 'downstream';

/** A toxic as it appears in the API. */
export interface Toxic {
  attributes: ToxicAttributes;
  readonly name: string;
  readonly type: string;
  readonly stream: string;
  /** The fraction of connections that the toxic affects. */
  toxicity: number;
}

interface Connection {
  readonly sockets: readonly Socket[];
  readonly upstream: ConnectionDirection;
  readonly downstream: ConnectionDirection;
}

export const toxicStreamName = ({ stream }: Pick<Toxic, 'stream'>) => stream.toLowerCase() as StreamName;

/** Creates the rule for one connection, and decides at random whether the toxic affects it. */
function ruleFor({ type, attributes, toxicity }: Toxic): ToxicRule {
  const rule = toxics[type]!.rule(attributes);
  if (Math.random() < toxicity) return rule;
  return rule.endsWhenRemoved ? { endsWhenRemoved: true } : {};
}

export function parseProxyEndpoint(address: string): { host: string; port: number } {
  const [, host, port] = /^(.*):(\d+)$/.exec(address) ?? [];
  if (host === undefined || Number(port) > 65_535) throw new Error(`address ${address}: no host:port`);
  return { host: host.replace(/^\[(.*)\]$/, '$1'), port: Number(port) };
}

/** Forwards the connections of one port to `upstream`. Toxics affect both open and new connections. */
export class ToxicProxy {
  readonly name: string;
  listen: string;
  upstream: string;
  readonly #toxics: Record<StreamName, Toxic[]> = { upstream: [], downstream: [] };
  readonly #sockets = new Set<Socket>();
  readonly #connections = new Set<Connection>();
  #server: Server | null = null;

  constructor(name: string, listen: string, upstream: string) {
    this.name = name;
    this.listen = listen;
    this.upstream = upstream;
  }

  get enabled(): boolean {
    return this.#server !== null;
  }

  get toxics(): readonly Toxic[] {
    return [...this.#toxics.upstream, ...this.#toxics.downstream];
  }

  async start(): Promise<void> {
    const server = createServer({ allowHalfOpen: true, noDelay: true, pauseOnConnect: true });
    server.on('connection', (client) => this.#join(client));
    server.listen(parseProxyEndpoint(this.listen));
    await once(server, 'listening');
    server.on('error', (thrown) => console.error(`${this.name} on ${this.listen}:`, thrown));
    const { address, port } = server.address() as AddressInfo;
    this.listen = `${address.includes(':') ? `[${address}]` : address}:${port}`;
    this.#server = server;
  }

  /** Closes all connections and refuses new ones. */
  stop(): void {
    this.#server?.close();
    this.#server = null;
    for (const socket of this.#sockets) socket.destroy();
  }

  add(toxic: Toxic): void {
    const stream = toxicStreamName(toxic);
    this.#toxics[stream].push(toxic);
    for (const connection of this.#connections) connection[stream].append(ruleFor(toxic));
  }

  /** Applies a toxic's changed attributes or toxicity to the open connections. */
  renew(toxic: Toxic): void {
    const stream = toxicStreamName(toxic);
    const index = this.#toxics[stream].indexOf(toxic);
    for (const connection of this.#connections) connection[stream].replace(index, ruleFor(toxic));
  }

  remove(toxic: Toxic): void {
    const stream = toxicStreamName(toxic);
    const index = this.#toxics[stream].indexOf(toxic);
    this.#toxics[stream].splice(index, 1);
    for (const connection of this.#connections) connection[stream].remove(index);
  }

  #join(client: Socket): void {
    let server: Socket;
    try {
      server = connect({ ...parseProxyEndpoint(this.upstream), allowHalfOpen: true, noDelay: true });
    } catch {
      client.destroy(); // invalid upstream address, which Toxiproxy also detects only at this point
      return;
    }
    for (const socket of [client, server]) {
      this.#sockets.add(socket);
      socket.on('error', () => undefined); // a close event follows, and only the close is passed to the other side
      socket.on('close', () => this.#sockets.delete(socket));
    }
    const giveUp = () => client.destroy();
    server.once('close', giveUp);
    server.once('connect', () => {
      server.off('close', giveUp);
      this.#open(client, server);
    });
  }

  #open(client: Socket, server: Socket): void {
    const { upstream, downstream } = this.#toxics;
    const connection: Connection = {
      sockets: [client, server],
      upstream: new ConnectionDirection(client, server, upstream.map(ruleFor)),
      downstream: new ConnectionDirection(server, client, downstream.map(ruleFor)),
    };
    this.#connections.add(connection);
    const leave = () => {
      if (connection.sockets.some((socket) => !socket.closed)) return;
      connection.upstream.cancel();
      connection.downstream.cancel();
      this.#connections.delete(connection);
    };
    for (const socket of connection.sockets) socket.on('close', leave);
  }
}
