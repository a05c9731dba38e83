import { type Clock, systemClock, type Timer } from '../base/clock.ts';
import { errorText } from '../base/errors.ts';
import type { LinkSocket } from './link-socket.ts';
import { type HaSocket, systemNetwork } from './network.ts';
import type { HaOptions, SlaveStatus } from './types.ts';

type DialerOptions = Pick<HaOptions, 'addressBook' | 'reconnectMs' | 'identifyMaster' | 'log' | 'clock' | 'network'>;

/**
 * Maintains a slave's connection to its master. Reconnects `reconnectMs` after a failure, and immediately if the
 * address changes. Nothing is sent or read on a connection until the master is identified.
 */
export class SlaveDialer {
  readonly #options: DialerOptions;
  readonly #clock: Clock;
  readonly #open: (socket: HaSocket) => LinkSocket;
  #stopped = false;
  #address: string | null = null;
  #dialling: HaSocket | null = null;
  #link: LinkSocket | null = null;
  #retry: Timer | null = null;

  /** @param open wraps a connected socket in a link, which must call `lost` when it closes */
  constructor(options: DialerOptions, open: (socket: HaSocket) => LinkSocket) {
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#open = open;
  }

  get status(): SlaveStatus {
    return {
      masterHaAddress: this.#address,
      connected: this.#link !== null,
      lastReadTimestamp: this.#link?.lastReadMs ?? 0,
      lastWriteTimestamp: this.#link?.lastWriteMs ?? 0,
      transferredByteInSecond: this.#link?.meter.rate(this.#clock.nowMs()) ?? 0,
    };
  }

  get link(): LinkSocket | null {
    return this.#link;
  }

  /**
   * Sets the master's address, or disconnects if null. Setting the same address again has no effect. Throws
   * ADDRESS_ILLEGAL.
   */
  setAddress(address: string | null): void {
    // A NameServer response can arrive after `stop`. Reconnecting then would write to a store that is closing.
    if (this.#stopped || address === this.#address) return;
    if (address !== null) this.#options.addressBook.dial(address);
    this.#address = address;
    this.#drop('another master');
    if (address !== null) this.#dial(address);
  }

  stop(): void {
    this.setAddress(null);
    this.#stopped = true;
  }

  /** Reports that the link has closed, and schedules a reconnect. */
  lost(): void {
    this.#link = null;
    if (this.#address === null || this.#retry !== null) return;
    this.#retry = this.#clock.after(this.#options.reconnectMs, () => {
      this.#retry = null;
      if (this.#address !== null) this.#dial(this.#address);
    });
  }

  #drop(reason: string): void {
    if (this.#dialling !== null) this.#abandon(this.#dialling);
    this.#link?.close(reason);
    // Closing the socket or the link called `lost`, which scheduled a reconnect that is no longer wanted.
    this.#retry?.cancel();
    this.#retry = null;
  }

  #dial(address: string): void {
    const { host, port } = this.#options.addressBook.dial(address);
    const socket = (this.#options.network ?? systemNetwork).connect({ host, port });
    this.#dialling = socket;
    const failed = (error: Error) => {
      if (this.#dialling !== socket) return;
      this.#options.log.info({ address, error: error.message }, 'The HA port of the master does not answer');
      this.#abandon(socket);
    };
    socket.once('error', failed);
    socket.setTimeout(this.#options.reconnectMs, () => socket.destroy(new Error('no connection in time')));
    socket.once('connect', () => {
      socket.setTimeout(0);
      void this.#identify(socket, address);
    });
  }

  /**
   * Verifies that the broker at `address` is the master, and then opens the link. The check is made only after
   * connecting. If another broker takes over the address in between, the connection to the previous broker has already
   * closed.
   */
  async #identify(socket: HaSocket, address: string): Promise<void> {
    socket.once('close', () => this.#abandon(socket));
    try {
      await this.#options.identifyMaster(address);
    } catch (thrown) {
      if (this.#dialling !== socket) return;
      this.#options.log.warn(
        { address, reason: errorText(thrown) },
        'The master is not identified, so nothing is copied',
      );
      return this.#abandon(socket);
    }
    if (this.#dialling !== socket) return;
    this.#dialling = null;
    this.#opened(socket, address);
  }

  /** Ends an attempt to connect, unless it has succeeded or been replaced. */
  #abandon(socket: HaSocket): void {
    if (this.#dialling !== socket) return;
    this.#dialling = null;
    socket.destroy();
    this.lost();
  }

  /**
   * Wraps a connected socket in a link. The `open` callback throws if the store's disk has failed, in which case the
   * error is logged and the connection is retried.
   */
  #opened(socket: HaSocket, address: string): void {
    try {
      this.#link = this.#open(socket);
    } catch (thrown) {
      this.#options.log.warn({ address, error: errorText(thrown) }, 'Replication cannot begin');
      socket.destroy();
      this.lost();
    }
  }
}
