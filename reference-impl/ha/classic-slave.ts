import type { MessageStore } from '../store/types.ts';
import { type ClassicTransferHeader, classicTransferFormat, encodeClassicReport } from './classic-frames.ts';
import { FrameReader } from './frame-reader.ts';
import { LinkSocket } from './link-socket.ts';
import { SlaveDialer } from './slave-dialer.ts';
import type { HaSocket } from './network.ts';
import type { HaOptions, SlaveStatus } from './types.ts';

/**
 * The slave's side of classic replication (`HAClient`, `DefaultHAClient`): reports its offset and appends the data it
 * receives. Data at any other offset closes the connection. The log is never truncated, so a diverged slave cannot
 * catch up.
 */
export class ClassicSlave {
  readonly #options: HaOptions;
  readonly #store: MessageStore;
  readonly #dialer: SlaveDialer;
  #reported = -1;
  #nextOffset = 0;

  constructor(options: HaOptions, store: MessageStore) {
    this.#options = options;
    this.#store = store;
    this.#dialer = new SlaveDialer(options, (socket) => this.#open(socket));
    // Report only written data, because the master may acknowledge a message to its producer based on this report.
    store.onProgress(() => {
      if (store.writtenOffset > this.#reported) this.#report();
    });
  }

  get status(): SlaveStatus {
    return this.#dialer.status;
  }

  setMasterHaAddress(address: string | null): void {
    this.#dialer.setAddress(address);
  }

  stop(): void {
    this.#dialer.stop();
  }

  #report(): void {
    const link = this.#dialer.link;
    if (link === null) return;
    this.#reported = this.#store.writtenOffset;
    link.write(encodeClassicReport(this.#reported));
  }

  #open(socket: HaSocket): LinkSocket {
    const reader = new FrameReader(classicTransferFormat);
    const link: LinkSocket = new LinkSocket(socket, this.#options, {
      data: (chunk) => {
        reader.feed(chunk, {
          header: (header) => this.#expect(header),
          body: (piece) => this.#append(piece),
        });
        link.meter.add(chunk.length, link.lastReadMs);
      },
      heartbeat: () => this.#report(),
      drained() {},
      closed: () => this.#dialer.lost(),
    });
    // Report immediately so that the transfer starts without delay. Apache RocketMQ waits for its heartbeat timer.
    this.#reported = this.#store.writtenOffset;
    link.write(encodeClassicReport(this.#reported));
    return link;
  }

  #expect({ offset }: ClassicTransferHeader): void {
    const end = this.#store.maxPhyOffset;
    if (end !== 0 && end !== offset) throw new Error(`the master sends offset ${offset}, this log ends at ${end}`);
    this.#nextOffset = offset;
  }

  #append(piece: Buffer): void {
    this.#store.appendRaw(this.#nextOffset, piece);
    this.#nextOffset += piece.length;
  }
}
