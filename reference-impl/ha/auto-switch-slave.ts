import { failpoint } from '../base/failpoints.ts';
import type { MessageStore } from '../store/types.ts';
import {
  decodeEpochs,
  encodeSlaveHandshake,
  encodeSlaveReport,
  type MasterFrame,
  type MasterHandshake,
  type MasterTransfer,
  masterFrameFormat,
} from './auto-switch-frames.ts';
import { commonPrefixEnd, type EpochStart } from './epoch-list.ts';
import type { Epochs } from './epochs.ts';
import { FrameReader } from './frame-reader.ts';
import { LinkSocket } from './link-socket.ts';
import { SlaveDialer } from './slave-dialer.ts';
import type { HaSocket } from './network.ts';
import type { HaOptions, SlaveStatus } from './types.ts';
import { WriteBoundaries } from './write-boundaries.ts';

/** The state of one connection to the master, which goes through handshake, truncation and transfer. */
interface Session {
  readonly link: LinkSocket;
  readonly reader: FrameReader<MasterFrame>;
  state: 'HANDSHAKE' | 'TRANSFER';
  /** Accumulates the epoch list while a handshake is being received. */
  handshake: { readonly header: MasterHandshake; readonly pieces: Buffer[] } | null;
  boundaries: WriteBoundaries;
  nextOffset: number;
  reported: number;
  /** The offset to report until the master's first frame says where to truncate. */
  proposedCut?: number;
  /** The end of the master's log at the handshake. It includes all that an earlier process of this replica reported. */
  masterEnd?: number;
}

/** The slave's side of auto-switch replication (`AutoSwitchHAClient`). */
export class AutoSwitchSlave {
  brokerId = -1;
  readonly #options: HaOptions;
  readonly #store: MessageStore;
  readonly #epochs: Epochs;
  readonly #dialer: SlaveDialer;
  #session: Session | null = null;
  #confirmOffset = 0;
  /** An epoch from a frame header whose start offset the local log has not reached yet. */
  #coming: EpochStart | null = null;

  constructor(options: HaOptions, store: MessageStore, epochs: Epochs) {
    this.#options = options;
    this.#store = store;
    this.#epochs = epochs;
    this.#dialer = new SlaveDialer(options, (socket) => this.#open(socket));
    store.onProgress(() => this.#progress());
  }

  get status(): SlaveStatus {
    return { ...this.#dialer.status, connected: this.#session?.state === 'TRANSFER' };
  }

  setMasterHaAddress(address: string | null): void {
    this.#dialer.setAddress(address);
  }

  stop(): void {
    this.#dialer.stop();
  }

  #open(socket: HaSocket): LinkSocket {
    const link: LinkSocket = new LinkSocket(socket, this.#options, {
      data: (chunk) => this.#read(session, chunk),
      heartbeat: () => this.#report(session),
      drained() {},
      closed: () => {
        this.#session = null;
        this.#dialer.lost();
      },
    });
    const reader = new FrameReader(masterFrameFormat);
    const session: Session = {
      link,
      reader,
      state: 'HANDSHAKE',
      handshake: null,
      boundaries: new WriteBoundaries(),
      nextOffset: 0,
      reported: -1,
    };
    this.#session = session;
    this.#confirmOffset = 0;
    this.#coming = null;
    this.#store.writeNow();
    this.#store.truncateIncompleteTail();
    const { asyncLearner } = this.#options;
    // A replica that a power loss has emptied is not new: it has acknowledged the older segments.
    const syncFromLastFile = this.#options.syncFromLastFile && !this.#store.tail.mayBeLost;
    link.write(encodeSlaveHandshake({ syncFromLastFile, asyncLearner, slaveBrokerId: this.brokerId }));
    return link;
  }

  #read(session: Session, chunk: Buffer): void {
    session.reader.feed(chunk, {
      header: (frame) => this.#received(session, frame),
      body: (piece, remaining) => this.#body(session, piece, remaining),
    });
    session.link.meter.add(chunk.length, session.link.lastReadMs);
    this.#confirm();
  }

  #received(session: Session, frame: MasterFrame): void {
    if (frame.kind === 'handshake') {
      session.state = 'HANDSHAKE';
      session.boundaries = new WriteBoundaries();
      session.handshake = { header: frame, pieces: [] };
      if (frame.bodySize === 0) this.#agree(session);
      return;
    }
    if (session.state !== 'TRANSFER') throw new Error('the master sends bytes before the handshake');
    this.#expect(session, frame);
  }

  #expect(session: Session, frame: MasterTransfer): void {
    if (session.proposedCut !== undefined && frame.offset <= this.#store.maxPhyOffset) this.#truncateTo(frame.offset);
    session.proposedCut = undefined;
    const end = session.boundaries.heldBytes > 0 ? session.nextOffset : this.#store.maxPhyOffset;
    if (end !== 0 && end !== frame.offset)
      throw new Error(`the master sends offset ${frame.offset}, this log ends at ${end}`);
    session.nextOffset = frame.offset;
    this.#confirmOffset = frame.confirmOffset;
    if (frame.epoch === this.#epochs.lastEpoch) return;
    this.#coming = { epoch: frame.epoch, startOffset: frame.epochStartOffset };
    this.#enterEpoch(end);
  }

  /** Records the pending epoch once the log reaches its start. The epoch must be on disk before its first byte is. */
  #enterEpoch(end: number): void {
    const coming = this.#coming;
    if (coming === null || coming.startOffset > end) return;
    this.#coming = null;
    if (coming.epoch > this.#epochs.lastEpoch && !this.#epochs.append(coming)) {
      this.#options.log.warn(
        { coming, epochs: this.#epochs.list },
        'The epoch of the master does not continue this list',
      );
    }
  }

  #body(session: Session, piece: Buffer, remaining: number): void {
    if (session.handshake !== null) {
      session.handshake.pieces.push(Buffer.from(piece));
      if (remaining === 0) this.#agree(session);
      return;
    }
    // A frame from Apache's master can span both data from before controller mode and the start of the first epoch.
    if (this.#coming !== null && this.#coming.startOffset < session.nextOffset + piece.length) {
      this.#enterEpoch(session.nextOffset + piece.length);
    }
    failpoint('append-copied');
    session.boundaries.take(session.nextOffset, piece, (offset, bytes) => this.#store.appendRaw(offset, bytes));
    session.nextOffset += piece.length;
  }

  /** Truncates the log to the prefix shared with the master and sends the first report, which starts the transfer. */
  #agree(session: Session): void {
    failpoint('compare-epochs');
    const { header, pieces } = session.handshake!;
    session.handshake = null;
    const epochs = decodeEpochs(Buffer.concat(pieces));
    const maxOffset = this.#store.maxPhyOffset;
    const slaveLog = { epochs: maxOffset === 0 ? [] : this.#epochs.list, maxOffset };
    const cut = commonPrefixEnd(slaveLog, { epochs, maxOffset: header.masterMaxOffset });
    if (cut === null) {
      this.#options.log.error(
        { own: slaveLog.epochs, master: epochs, epochFile: this.#options.storePathEpochFile },
        'No epoch in common with the master: if that has all messages, see resync-replica in docs/reference/procedures.md',
      );
      return session.link.close('no epoch in common');
    }
    const { minPhyOffset } = this.#store;
    // A slave that has lost its epochs copies all that it can again. The start of the master's oldest epoch may be
    // deleted, though.
    if (
      slaveLog.epochs.length === 0 &&
      cut < maxOffset &&
      Math.max(cut, minPhyOffset) > 0 &&
      (minPhyOffset > 0 || (epochs[0]?.epoch ?? 1) > 1)
    )
      session.proposedCut = Math.max(cut, minPhyOffset);
    else if (cut < minPhyOffset) {
      this.#options.log.error(
        { cut, minPhyOffset },
        'The log began behind what it has in common with the master: see resync-replica in docs/reference/procedures.md',
      );
      return session.link.close('the log begins too late');
    } else this.#truncateTo(cut);
    session.state = 'TRANSFER';
    session.masterEnd = header.masterMaxOffset;
    this.#report(session);
  }

  #truncateTo(cut: number): void {
    const { maxPhyOffset } = this.#store;
    if (cut < maxPhyOffset) {
      this.#options.log.warn({ from: cut, to: maxPhyOffset }, 'The log is cut to what the master has');
      this.#store.truncateTo(cut);
    }
    this.#epochs.truncateTo(cut);
  }

  /**
   * Reports only `safeOffset`, because the master may acknowledge a message to its producer based on this report.
   * Apache RocketMQ reports the written offset even with SYNC_FLUSH, so a power failure on one replica can lose the
   * message.
   */
  #report(session: Session): void {
    if (session.state !== 'TRANSFER') return;
    // The first report sets where the transfer starts, so it waits until the whole log is safe.
    if (session.reported === -1 && this.#store.safeOffset < this.#store.maxPhyOffset) {
      void this.#store.flush();
      return;
    }
    session.reported = session.proposedCut ?? this.#store.safeOffset;
    if (session.reported >= session.masterEnd!) this.#store.tail.restored();
    session.link.write(encodeSlaveReport(session.reported));
  }

  #progress(): void {
    const session = this.#session;
    if (session === null) return;
    this.#confirm();
    if (this.#store.safeOffset > session.reported) this.#report(session);
  }

  #confirm(): void {
    const confirmOffset = Math.min(this.#confirmOffset, this.#store.safeOffset);
    if (confirmOffset > this.#store.confirmOffset) this.#store.setConfirmOffset(confirmOffset);
  }
}
