import type { MessageStore } from '../store/types.ts';
import { type Clock, systemClock } from '../base/clock.ts';
import { errorText } from '../base/errors.ts';
import { failpointAsync, failpointIsActive } from '../base/failpoints.ts';
import type { LinkSocket } from './link-socket.ts';
import type { HaOptions } from './types.ts';

/** The protocol-specific framing of log data. */
export interface TransferFrames {
  /** Returns the offset that a frame starting at `offset` must not cross. Frames also end at segment boundaries. */
  endAt(offset: number): number;
  header(offset: number, size: number): Buffer;
}

export type TransferLimits = Pick<HaOptions, 'haTransferBatchSize' | 'maxHaTransferByteInSecond' | 'clock'>;

/**
 * Sends written log data over one link until the socket is congested or the rate limit is reached. Sending resumes when
 * the socket drains or the next second starts.
 */
export class LogSender {
  nextOffset: number;
  readonly #store: MessageStore;
  readonly #link: LinkSocket;
  readonly #limits: TransferLimits;
  readonly #frames: TransferFrames;
  readonly #clock: Clock;
  /** Whether sending is paused by the rate limit. */
  #paused = false;
  #isAtFailpoint = false;

  constructor(
    store: MessageStore,
    link: LinkSocket,
    limits: TransferLimits,
    frames: TransferFrames,
    nextOffset: number,
  ) {
    this.#store = store;
    this.#link = link;
    this.#limits = limits;
    this.#frames = frames;
    this.#clock = limits.clock ?? systemClock;
    this.nextOffset = nextOffset;
  }

  /** Sends the available data. Disconnects a replica that needs segments which have been deleted. */
  pump(): void {
    if (this.nextOffset >= this.#store.writtenOffset || this.#link.congested) return;
    if (failpointIsActive('send-log')) void this.#sendAfterFailpoint();
    else this.#send();
  }

  heartbeat(): void {
    this.#link.write(this.#frames.header(this.nextOffset, 0));
  }

  async #sendAfterFailpoint(): Promise<void> {
    if (this.#isAtFailpoint) return;
    this.#isAtFailpoint = true;
    try {
      await failpointAsync('send-log');
      this.#send();
    } catch (thrown) {
      this.#link.close(errorText(thrown));
    } finally {
      this.#isAtFailpoint = false;
    }
  }

  #send(): void {
    if (this.nextOffset < this.#store.minPhyOffset)
      return this.#link.close(
        `offset ${this.nextOffset} is deleted here: see resync-replica in docs/reference/procedures.md`,
      );
    this.#link.batchWrites(() => {
      while (!this.#link.congested && this.#sendFrame());
    });
  }

  #sendFrame(): boolean {
    const { haTransferBatchSize, maxHaTransferByteInSecond } = this.#limits;
    const nowMs = this.#clock.nowMs();
    const left = maxHaTransferByteInSecond - this.#link.meter.bytesThisSecond(nowMs);
    if (left <= 0) {
      this.#resumeAfter(this.#link.meter.untilNextSecond(nowMs));
      return false;
    }
    const size = Math.min(haTransferBatchSize, left, this.#frames.endAt(this.nextOffset) - this.nextOffset);
    if (size <= 0) return false;
    const data = this.#store.readRaw(this.nextOffset, size);
    if (data === null || data.length === 0) return false;
    this.#link.write(this.#frames.header(this.nextOffset, data.length));
    this.#link.write(data);
    this.#link.meter.add(data.length, this.#link.lastWriteMs);
    this.nextOffset += data.length;
    return true;
  }

  #resumeAfter(waitMs: number): void {
    if (this.#paused) return;
    this.#paused = true;
    this.#clock.after(waitMs, () => {
      this.#paused = false;
      this.pump();
    });
  }
}
