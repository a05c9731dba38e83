import { AssertionFailure } from '../base/assert.ts';
import { errorText, SwitchlabError } from '../base/errors.ts';
import type { Random } from '../base/random.ts';
import type { SimulatedProcess, VirtualTime } from './virtual-time.ts';
import { ResponseCode } from '../remoting/codes.ts';
import type {
  Connection,
  RemotingClient,
  RemotingCommand,
  RemotingServer,
  RequestHandler,
  RequestInit,
  ResponseInit,
} from '../remoting/types.ts';

/** A process's presence on the network: it listens at an address and can send requests. */
export interface SimulatedEndpoint {
  readonly address: string;
  readonly process: SimulatedProcess;
  readonly handlers: Map<number, RequestHandler>;
  /** Incoming connections, keyed by the process that opened them. */
  readonly accepted: Map<SimulatedProcess, SimulatedConnection>;
  /**
   * A number that increases with every process start. It is the id of this process's connections, so connections from
   * before a restart have lower ids.
   */
  readonly life: number;
}

export type SimulatedClient = Pick<RemotingClient, 'invoke' | 'invokeOneway'>;

/** What happens to a frame. Repeated and late frames are still delivered. */
export type FrameFate = 'Sent' | 'Cut' | 'Lost' | 'Repeated' | 'Late';

export interface NetworkOptions {
  /** Upper limit on every request's timeout. */
  readonly timeoutMaxMs?: number;
  /** Maximum delay of a frame that is not deliberately late. Default: 40. */
  readonly delayMaxMs?: number;
  readonly onFrame?: (fate: FrameFate) => void;
}

const repeatedEvery = 20;
const lateEvery = 30;
const lateMaxMs = 1500;

/** A simulated network that loses, delays, reorders and duplicates frames, and supports one-way partitions. */
export class SimulatedNetwork {
  readonly #time: VirtualTime;
  readonly #random: Random;
  readonly #timeoutMaxMs: number;
  readonly #delayMaxMs: number;
  readonly #onFrame: (fate: FrameFate) => void;
  readonly #endpoints = new Map<string, SimulatedEndpoint>();
  readonly #cut = new Set<string>();
  #lives = 0;
  /** The fraction of frames that are lost. At 0, no frames are late or duplicated either. */
  lossRate = 0;

  constructor(time: VirtualTime, random: Random, options: NetworkOptions = {}) {
    this.#time = time;
    this.#random = random;
    this.#timeoutMaxMs = options.timeoutMaxMs ?? Infinity;
    this.#delayMaxMs = options.delayMaxMs ?? 40;
    this.#onFrame = options.onFrame ?? (() => {});
  }

  listen(address: string, process: SimulatedProcess): SimulatedEndpoint & Pick<RemotingServer, 'handle'> {
    const handlers = new Map<number, RequestHandler>();
    const accepted = new Map<SimulatedProcess, SimulatedConnection>();
    const endpoint = { address, process, handlers, accepted, life: ++this.#lives };
    this.#endpoints.set(address, endpoint);
    return { ...endpoint, handle: (code, handler) => handlers.set(code, handler) };
  }

  /**
   * Returns a remoting client that sends requests from the endpoint `from`.
   * @param repeats whether the network may duplicate requests. Replicas and controllers tolerate duplicates, but
   * applications rely on TCP not producing any.
   */
  client(from: SimulatedEndpoint, repeats = true): SimulatedClient {
    return {
      invoke: (to, request, timeoutMs) =>
        this.#invoke(from, to, request, Math.min(timeoutMs, this.#timeoutMaxMs), repeats),
      invokeOneway: (to, request) => {
        const serve = () => void this.#serve(from, to, request);
        if (from.process.alive) this.#transmit(from.address, to, repeats ? serve : once(serve));
        return Promise.resolve();
      },
    };
  }

  #invoke(
    from: SimulatedEndpoint,
    to: string,
    request: RequestInit,
    timeoutMs: number,
    repeats: boolean,
  ): Promise<RemotingCommand> {
    return new Promise((resolve, reject) => {
      const late = this.#time.after(timeoutMs, from.process, () => {
        reject(new SwitchlabError('REMOTING_TIMEOUT', `${to} did not answer.`));
      });
      const serve = async () => {
        const response = await this.#serve(from, to, request);
        if (response === undefined) return;
        const arrive = () => {
          late.cancel();
          if (response === null) reject(new SwitchlabError('REMOTING_CONNECT_FAILED', `${to} is down.`));
          else resolve(frame(response));
        };
        this.#transmit(to, from.address, arrive, from.process);
      };
      const arrived = () => void serve();
      if (from.process.alive) this.#transmit(from.address, to, repeats ? arrived : once(arrived));
    });
  }

  /**
   * Delivers a request and returns the response. Returns null if no process listens at `to`, and undefined if that
   * process dies before responding.
   */
  async #serve(from: SimulatedEndpoint, to: string, request: RequestInit): Promise<ResponseInit | null | undefined> {
    const target = this.#endpoints.get(to);
    if (target === undefined || !target.process.alive) return null;
    const handler = target.handlers.get(request.code);
    if (handler === undefined) return { code: 3, remark: `request type ${request.code} not supported` };
    try {
      const received = frame(request);
      const connection = this.#connection(from, target);
      const response =
        (await handler(received, connection as unknown as Connection)) ?? (await connection.late(received));
      return target.process.alive ? response : undefined;
    } catch (thrown) {
      if (thrown instanceof AssertionFailure) throw thrown;
      return { code: ResponseCode.SYSTEM_ERROR, remark: errorText(thrown) };
    }
  }

  #connection(from: SimulatedEndpoint, target: SimulatedEndpoint): SimulatedConnection {
    let connection = target.accepted.get(from.process);
    if (connection === undefined || connection.closed) {
      const ask = (request: RequestInit) => void this.client(target).invokeOneway(from.address, request, 0);
      connection = new SimulatedConnection(from, ask);
      target.accepted.set(from.process, connection);
    }
    return connection;
  }

  /** Closes the connections of a dead process at its peers, except for peers that are partitioned from it. */
  hangUp(dead: SimulatedEndpoint): void {
    for (const target of this.#endpoints.values()) {
      const connection = target.accepted.get(dead.process);
      if (connection === undefined || this.isCut(dead.address, target.address)) continue;
      this.#time.after(this.#random.int(this.#delayMaxMs), target.process, () => connection.close());
    }
  }

  /** Drops all frames from the addresses in `from` to those in `to`, until `heal`. */
  cut(from: readonly string[], to: readonly string[]): void {
    for (const a of from) for (const b of to) if (a !== b) this.#cut.add(`${a}>${b}`);
  }

  isCut(a: string, b: string): boolean {
    return this.#cut.size > 0 && this.#cut.has(`${a}>${b}`);
  }

  heal(): void {
    this.#cut.clear();
  }

  #transmit(from: string, to: string, deliver: () => void, life?: SimulatedProcess): void {
    const calm = this.lossRate === 0;
    this.#onFrame('Sent');
    if (this.isCut(from, to)) return this.#onFrame('Cut');
    if (!calm && this.#random.next() < this.lossRate) return this.#onFrame('Lost');
    const copies = !calm && this.#random.int(repeatedEvery) === 0 ? 2 : 1;
    if (copies === 2) this.#onFrame('Repeated');
    for (let copy = 0; copy < copies; copy++) {
      const late = !calm && this.#random.int(lateEvery) === 0;
      if (late) this.#onFrame('Late');
      const delayMs = this.#random.int(late ? lateMaxMs : this.#delayMaxMs);
      // A request reaches whichever process is at the address on arrival. A response reaches only the process that sent
      // the request.
      this.#time.after(delayMs, life ?? (() => this.#living(to)), deliver);
    }
  }

  #living(address: string): SimulatedProcess | null {
    const process = this.#endpoints.get(address)?.process;
    return process?.alive ? process : null;
  }
}

/** The server side of a simulated connection. It can send only one-way requests. */
class SimulatedConnection implements Omit<Connection, 'request' | 'requestWith'> {
  readonly id: number;
  readonly remoteAddress: string;
  readonly oneway: (request: RequestInit) => void;
  closed = false;
  readonly #listeners: (() => void)[] = [];
  readonly #late = new Map<RemotingCommand, (response: ResponseInit) => void>();

  constructor({ life, address }: SimulatedEndpoint, oneway: (request: RequestInit) => void) {
    this.id = life;
    this.remoteAddress = address;
    this.oneway = oneway;
  }

  /** Resolves when the handler calls `reply` for `request` after returning, which may never happen. */
  late(request: RemotingCommand): Promise<ResponseInit> {
    return new Promise((resolve) => this.#late.set(request, resolve));
  }

  reply(request: RemotingCommand, response: ResponseInit): void {
    this.#late.get(request)?.(response);
    this.#late.delete(request);
  }

  onClose(listener: () => void): void {
    if (this.closed) listener();
    else this.#listeners.push(listener);
  }

  close(): void {
    if (this.closed) return;
    this.closed = true;
    for (const listener of this.#listeners) listener();
  }
}

function once(run: () => void): () => void {
  let ran = false;
  return () => {
    if (!ran) run();
    ran = true;
  };
}

function frame({ code, extFields, body, remark }: RequestInit & ResponseInit): RemotingCommand {
  return {
    code,
    language: 0,
    version: 0,
    opaque: 0,
    flag: 0,
    remark: remark ?? null,
    extFields: extFields ?? null,
    body: body === null || body === undefined || body.length === 0 ? null : Buffer.from(body),
    serializeType: 0,
  };
}
