import type { MessageStore } from '../store/types.ts';
import {
  encodeMasterHandshake,
  encodeMasterTransfer,
  type SlaveFrame,
  slaveFrameFormat,
} from './auto-switch-frames.ts';
import { epochAt, type LogHistory, handshakeEpochs } from './epoch-list.ts';
import type { PersistentEpochList } from './epochs.ts';
import { FrameReader } from './frame-reader.ts';
import { LinkSocket } from './link-socket.ts';
import { LogSender, type TransferFrames } from './log-sender.ts';
import type { HaSocket } from './network.ts';
import type { HaOptions } from './types.ts';

export interface MasterLinkEvents {
  /** The replica has identified itself in a handshake. */
  joined(link: AutoSwitchMasterLink): void;
  /**
   * Returns the epochs and end offset to send in the handshake response. They determine where the replica truncates its
   * log.
   */
  history(link: AutoSwitchMasterLink): LogHistory;
  /** The replica has reported that it has the log up to `ackOffset`. */
  acknowledged(link: AutoSwitchMasterLink): void;
  closed(link: AutoSwitchMasterLink): void;
}

/**
 * The master's side of an auto-switch connection. It responds to the handshake and starts sending at the first reported
 * offset.
 */
export class AutoSwitchMasterLink {
  brokerId = -1;
  asyncLearner = false;
  ackOffset = -1;
  readonly socket: LinkSocket;
  readonly #options: HaOptions;
  readonly #store: MessageStore;
  readonly #epochs: PersistentEpochList;
  readonly #events: MasterLinkEvents;
  #syncFromLastFile = false;
  #sender: LogSender | null = null;
  #confirmSent = -1;

  constructor(
    socket: HaSocket,
    options: HaOptions,
    store: MessageStore,
    epochs: PersistentEpochList,
    events: MasterLinkEvents,
  ) {
    this.#options = options;
    this.#store = store;
    this.#epochs = epochs;
    this.#events = events;
    const reader = new FrameReader(slaveFrameFormat);
    this.socket = new LinkSocket(socket, options, {
      data: (chunk) => reader.feed(chunk, { header: (frame) => this.#received(frame), body() {} }),
      heartbeat: () => this.#sender?.heartbeat(),
      drained: () => this.pump(),
      closed: () => events.closed(this),
    });
  }

  get transferFromWhere(): number {
    return this.#sender?.nextOffset ?? -1;
  }

  pump(): void {
    this.#sender?.pump();
  }

  /**
   * Immediately sends a heartbeat, which carries the current epoch and confirm offset, unless the connection is
   * congested.
   */
  announce(): void {
    if (!this.socket.congested) this.#sender?.heartbeat();
  }

  announceConfirmed(): void {
    if (this.#confirmSent < this.#store.confirmOffset) this.announce();
  }

  #received(frame: SlaveFrame): void {
    if (frame.kind === 'report') return this.#reported(frame.maxOffset);
    this.brokerId = frame.slaveBrokerId;
    this.asyncLearner = frame.asyncLearner;
    this.#syncFromLastFile = frame.syncFromLastFile;
    this.#sender = null;
    this.ackOffset = -1;
    this.#events.joined(this);
    const { maxOffset, epochs } = this.#events.history(this);
    this.socket.write(encodeMasterHandshake(maxOffset, this.#epochs.lastEpoch, handshakeEpochs(epochs)));
  }

  #reported(maxOffset: number): void {
    if (this.brokerId === -1) return this.socket.close('a report before the handshake');
    // A replica that reports an offset beyond the end of the master's log has diverged, so its report must not count as
    // an acknowledgement.
    if (maxOffset > this.#store.writtenOffset) {
      return this.socket.close(`replica ${this.brokerId} is ahead: ${maxOffset} > ${this.#store.writtenOffset}`);
    }
    this.ackOffset = maxOffset;
    if (this.#sender === null) this.#begin(maxOffset);
    this.#events.acknowledged(this);
  }

  #begin(reported: number): void {
    const from = reported === 0 ? this.#startOffsetForEmptyReplica() : reported;
    this.#sender = new LogSender(this.#store, this.socket, this.#options, this.#frames, from);
    // Send an empty frame immediately, so that the replica learns the epoch and thus which master's log it follows. If
    // the master has already deleted the reported offset, the frame carries the offset at which the master's log
    // begins.
    this.socket.write(this.#frames.header(Math.max(from, this.#store.minPhyOffset), 0));
    this.#sender.pump();
  }

  #startOffsetForEmptyReplica(): number {
    const end = this.#store.writtenOffset;
    const lastFile = end - (end % this.#store.segmentSize);
    return this.#syncFromLastFile ? Math.max(lastFile, this.#store.minPhyOffset) : this.#store.minPhyOffset;
  }

  /**
   * Defines where data frames end and what their headers contain. Each frame stays within one epoch and carries that
   * epoch in its header. With SYNC_FLUSH only flushed bytes are sent: otherwise, after a power failure, the master
   * could write different bytes at the same offsets in the same epoch.
   */
  readonly #frames: TransferFrames = {
    endAt: (offset) => Math.min(epochAt(this.#epochs.list, offset)?.endOffset ?? Infinity, this.#store.safeOffset),
    header: (offset, bodySize) => {
      const entry = epochAt(this.#epochs.list, offset);
      this.#confirmSent = this.#store.confirmOffset;
      return encodeMasterTransfer({
        bodySize,
        offset,
        epoch: entry?.epoch ?? -1,
        epochStartOffset: entry?.startOffset ?? -1,
        confirmOffset: this.#confirmSent,
      });
    },
  };
}
