// The part of `node:net` that the lab uses, on the simulated network. `java/engine/LabSockets.java` is the other side.
import { EventEmitter } from 'node:events';
import net from 'node:net';
import { Duplex } from 'node:stream';
import type { SimulatedProxies } from './proxies.ts';
import { replaceProperties } from './replace.ts';
import type { Simulation } from './simulation.ts';

type Place = number | { readonly port: number };
type Accept = (socket: SimulatedSocket) => void;

const loopback = '127.0.0.1';
const portOf = (place: Place) => (typeof place === 'number' ? place : place.port);

/**
 * Returns the function that restores real sockets.
 * @param refuse is called for a socket that would lock a folder or port of the real machine
 */
export function installSockets(
  simulation: Simulation,
  proxies: SimulatedProxies,
  freePort: () => number,
  refuse: () => never,
): () => void {
  const sockets = new Map<number, SimulatedSocket>();
  const listeners = new Map<number, EventEmitter>();
  let lastId = 0;

  function create(id: number): SimulatedSocket {
    sockets.set(
      id,
      new SimulatedSocket(simulation, id).once('close', () => sockets.delete(id)),
    );
    return sockets.get(id)!;
  }

  function connect(place: Place): SimulatedSocket {
    simulation.tell({ do: 'dial', socket: ++lastId, ...proxies.routeOf(portOf(place)) });
    return create(lastId);
  }

  function createServer(...args: (object | Accept)[]): EventEmitter {
    const server = Object.assign(new EventEmitter(), { listening: false });
    let port = 0;
    const setOpen = (isOpen: boolean, then: unknown) => {
      const event = isOpen ? 'listening' : 'close';
      server.listening = isOpen;
      simulation.tell({ do: 'listen', port, isOpen });
      if (typeof then === 'function') server.once(event, then as () => void);
      process.nextTick(() => server.emit(event));
      return server;
    };
    for (const accept of args) if (typeof accept === 'function') server.on('connection', accept as Accept);
    return Object.assign(server, {
      address: () => ({ address: loopback, family: 'IPv4', port }),
      unref: refuse,
      listen(place: Place | string, ...rest: unknown[]) {
        if (typeof place === 'string' || portOf(place) === undefined) refuse();
        port = portOf(place) || freePort();
        listeners.set(port, server);
        return setOpen(true, rest.at(-1));
      },
      close: (then?: () => void) => setOpen(false, then),
    });
  }

  simulation.on('connected', ({ socket: id, localPort, remotePort }) => {
    const isAccepted = id < 0;
    const socket = isAccepted ? create(id) : sockets.get(id);
    socket?.open(localPort, remotePort);
    if (isAccepted) listeners.get(localPort)!.emit('connection', socket);
  });
  simulation.on('received', ({ socket, data }) => sockets.get(socket)?.receive(Buffer.from(data, 'base64')));
  simulation.on('closed', ({ socket }) => sockets.get(socket)?.receiveEnd());
  return replaceProperties(net, { connect, createConnection: connect, createServer });
}

class SimulatedSocket extends Duplex {
  readonly remoteAddress = loopback;
  localPort: number | undefined;
  remotePort: number | undefined;
  readonly #simulation: Simulation;
  readonly #id: number;
  #idleTimer: NodeJS.Timeout | undefined;
  #isFull = false;

  constructor(simulation: Simulation, id: number) {
    super({ allowHalfOpen: false });
    this.#simulation = simulation;
    this.#id = id;
  }

  get readyState(): string {
    return this.destroyed ? 'closed' : this.localPort === undefined ? 'opening' : 'open';
  }

  open(localPort: number, remotePort: number): void {
    this.localPort = localPort;
    this.remotePort = remotePort;
    this.emit('connect');
  }

  receive(bytes: Buffer): void {
    this.#idleTimer?.refresh();
    if (!this.push(bytes)) this.#setFull(true);
  }

  receiveEnd(): void {
    if (this.readyState === 'opening')
      return void this.destroy(Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' }));
    this.push(null);
    // Trigger the `end` event even if nobody is reading the socket.
    this.read(0);
  }

  setTimeout(ms: number, onTimeout?: () => void): this {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = ms > 0 ? setTimeout(() => this.emit('timeout'), ms) : undefined;
    return onTimeout === undefined ? this : this.once('timeout', onTimeout);
  }

  destroySoon(): void {
    this.end(() => this.destroy());
  }

  unref(): this {
    return this;
  }

  override _read(): void {
    this.#setFull(false);
  }

  override _writev(writes: { chunk: Buffer }[], done: () => void): void {
    this.#idleTimer?.refresh();
    this.#simulation.tell({
      do: 'write',
      socket: this.#id,
      data: Buffer.concat(writes.map(({ chunk }) => chunk)).toString('base64'),
    });
    done();
  }

  override _final(done: () => void): void {
    this.#simulation.tell({ do: 'finish', socket: this.#id });
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.setTimeout(0);
    this.#simulation.tell({ do: 'close', socket: this.#id });
    done(error);
  }

  #setFull(isFull: boolean): void {
    if (isFull !== this.#isFull) this.#simulation.tell({ do: 'throttle', socket: this.#id, isFull });
    this.#isFull = isFull;
  }
}
