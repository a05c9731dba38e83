import { type Clock, everyConfiguredPeriod, systemClock, type Timer } from '../base/clock.ts';
import { errorText } from '../base/errors.ts';
import { FlowMeter } from './flow-meter.ts';
import type { HaSocket } from './network.ts';
import type { HaOptions } from './types.ts';

/** A sender pauses once this many bytes are buffered in the socket. */
const maxBufferedBytes = 1024 * 1024;
/**
 * The number of heartbeat and idle timeout checks within `haSendHeartbeatInterval` or `haHousekeepingInterval`,
 * whichever is shorter.
 */
const checksPerInterval = 4;

export interface LinkHandlers {
  /** Called for each received chunk. An exception closes the link. */
  data(chunk: Buffer): void;
  /** Called when nothing has been written for `haSendHeartbeatInterval`. */
  heartbeat(): void;
  /** Called when a congested socket can accept data again. */
  drained(): void;
  /** Called exactly once when the link closes, for any reason. */
  closed(): void;
}

export type LinkOptions = Pick<HaOptions, 'log' | 'clock' | 'haSendHeartbeatInterval' | 'haHousekeepingInterval'>;

/**
 * A replication connection, on either side. Sends heartbeats when idle and closes if it receives nothing for too long.
 */
export class LinkSocket {
  readonly remoteAddress: string;
  readonly meter = new FlowMeter();
  lastReadMs: number;
  lastWriteMs: number;
  readonly #socket: HaSocket;
  readonly #clock: Clock;
  readonly #options: LinkOptions;
  readonly #handlers: LinkHandlers;
  readonly #timer: Timer;
  #closed = false;

  /** @param socket must already be connected */
  constructor(socket: HaSocket, options: LinkOptions, handlers: LinkHandlers) {
    this.#socket = socket;
    this.#options = options;
    this.#handlers = handlers;
    this.#clock = options.clock ?? systemClock;
    this.lastReadMs = this.#clock.nowMs();
    this.lastWriteMs = this.lastReadMs;
    this.remoteAddress = `${socket.remoteAddress ?? ''}:${socket.remotePort ?? 0}`;
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => this.#read(chunk));
    socket.on('drain', () => handlers.drained());
    socket.on('error', (error) =>
      options.log.info({ peer: this.remoteAddress, error: error.message }, 'HA connection failed'),
    );
    socket.on('close', () => this.close('closed by the peer'));
    const interval = () => Math.min(options.haSendHeartbeatInterval, options.haHousekeepingInterval);
    const periodMs = () => Math.max(1, interval() / checksPerInterval);
    this.#timer = everyConfiguredPeriod(this.#clock, periodMs, () => this.#check());
  }

  get closed(): boolean {
    return this.#closed;
  }

  get congested(): boolean {
    return this.#closed || this.#socket.writableLength >= maxBufferedBytes;
  }

  /** Runs the `writes` callback and combines its socket writes into a single write. An exception closes the link. */
  batchWrites(writes: () => void): void {
    this.#socket.cork();
    this.#runOrClose(writes);
    this.#socket.uncork();
  }

  write(bytes: Uint8Array): void {
    if (this.#closed) return;
    this.lastWriteMs = this.#clock.nowMs();
    this.#socket.write(bytes);
  }

  close(reason: string): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#timer.cancel();
    this.#socket.destroy();
    this.#options.log.info({ peer: this.remoteAddress, reason }, 'HA connection closed');
    this.#handlers.closed();
  }

  #read(chunk: Buffer): void {
    if (this.#closed) return;
    this.lastReadMs = this.#clock.nowMs();
    this.#runOrClose(() => this.#handlers.data(chunk));
  }

  #runOrClose(act: () => void): void {
    try {
      act();
    } catch (thrown) {
      this.close(errorText(thrown));
    }
  }

  #check(): void {
    const now = this.#clock.nowMs();
    if (now - this.lastReadMs > this.#options.haHousekeepingInterval) this.close('nothing received for too long');
    else if (now - this.lastWriteMs >= this.#options.haSendHeartbeatInterval) this.#handlers.heartbeat();
  }
}
