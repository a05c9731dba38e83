import { failpoint } from '../base/failpoints.ts';
import type { MessageStore } from '../store/types.ts';
import {
  decodeEpochs,
  encodeSlaveHandshake,
  encodeSlaveReport,
  type MasterFrame,
  type MasterHandshake,
  type MasterTransferHeader,
  masterFrameFormat,
} from './auto-switch-frames.ts';
import { commonPrefixEnd, type EpochStart } from './epoch-list.ts';
import type { PersistentEpochList } from './epochs.ts';
import { FrameReader } from './frame-reader.ts';
import { LinkSocket } from './link-socket.ts';
import { SlaveDialer } from './slave-dialer.ts';
import type { HaSocket } from './network.ts';
import type { HaOptions, SlaveStatus } from './types.ts';
import { WriteBoundaryAligner } from './write-boundaries.ts';

/** The state of one connection to the master, which goes through handshake, truncation and transfer. */
interface Session {
  readonly link: LinkSocket;
  readonly reader: FrameReader<MasterFrame>;
  state: 'HANDSHAKE' | 'TRANSFER';
  /** Accumulates the epoch list while a handshake is being received. */
  handshake: { readonly header: MasterHandshake; readonly pieces: Buffer[] } | null;
  boundaries: WriteBoundaryAligner;
  nextOffset: number;
  reported: number;
  /**
   * A tentative truncation offset. The slave reports it in place of the end of its log, until the master's first data
   * frame shows where to truncate.
   */
  proposedCut?: number;
  /**
   * The end offset of the master's log at the handshake. It is at least as high as any offset that this replica
   * reported before a restart.
   */
  masterEnd?: number;
}

/** The slave's side of auto-switch replication (`AutoSwitchHAClient`). */
export class AutoSwitchSlave {
  brokerId = -1;
  readonly #options: HaOptions;
  readonly #store: MessageStore;
  readonly #epochs: PersistentEpochList;
  readonly #dialer: SlaveDialer;
  #session: Session | null = null;
  #confirmOffset = 0;
  /** An epoch from a frame header whose start offset the local log has not reached yet. */
  #pendingEpoch: EpochStart | null = null;

  constructor(options: HaOptions, store: MessageStore, epochs: PersistentEpochList) {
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
      boundaries: new WriteBoundaryAligner(),
      nextOffset: 0,
      reported: -1,
    };
    this.#session = session;
    this.#confirmOffset = 0;
    this.#pendingEpoch = null;
    this.#store.writeNow();
    this.#store.truncateIncompleteTail();
    const { asyncLearner } = this.#options;
    // Ignore `syncFromLastFile` if a power loss may have emptied the log. Such a replica is not new: it has already
    // acknowledged the older segments, so it must copy them again.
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
      session.boundaries = new WriteBoundaryAligner();
      session.handshake = { header: frame, pieces: [] };
      if (frame.bodySize === 0) this.#completeHandshake(session);
      return;
    }
    if (session.state !== 'TRANSFER') throw new Error('the master sends bytes before the handshake');
    this.#onTransferHeader(session, frame);
  }

  #onTransferHeader(session: Session, frame: MasterTransferHeader): void {
    if (session.proposedCut !== undefined && frame.offset <= this.#store.maxPhyOffset) this.#truncateTo(frame.offset);
    session.proposedCut = undefined;
    const end = session.boundaries.heldBytes > 0 ? session.nextOffset : this.#store.maxPhyOffset;
    if (end !== 0 && end !== frame.offset)
      throw new Error(`the master sends offset ${frame.offset}, this log ends at ${end}`);
    session.nextOffset = frame.offset;
    this.#confirmOffset = frame.confirmOffset;
    if (frame.epoch === this.#epochs.lastEpoch) return;
    this.#pendingEpoch = { epoch: frame.epoch, startOffset: frame.epochStartOffset };
    this.#enterEpoch(end);
  }

  /** Records the pending epoch once the log reaches its start. The epoch must be on disk before its first byte is. */
  #enterEpoch(end: number): void {
    const pendingEpoch = this.#pendingEpoch;
    if (pendingEpoch === null || pendingEpoch.startOffset > end) return;
    this.#pendingEpoch = null;
    if (pendingEpoch.epoch > this.#epochs.lastEpoch && !this.#epochs.append(pendingEpoch)) {
      this.#options.log.warn(
        { coming: pendingEpoch, epochs: this.#epochs.list },
        'The epoch of the master does not continue this list',
      );
    }
  }

  #body(session: Session, piece: Buffer, remaining: number): void {
    if (session.handshake !== null) {
      session.handshake.pieces.push(Buffer.from(piece));
      if (remaining === 0) this.#completeHandshake(session);
      return;
    }
    // A frame from Apache's master can span both data from before controller mode and the start of the first epoch.
    if (this.#pendingEpoch !== null && this.#pendingEpoch.startOffset < session.nextOffset + piece.length) {
      this.#enterEpoch(session.nextOffset + piece.length);
    }
    failpoint('append-copied');
    session.boundaries.take(session.nextOffset, piece, (offset, bytes) => this.#store.appendRaw(offset, bytes));
    session.nextOffset += piece.length;
  }

  /** Truncates the log to the prefix shared with the master and sends the first report, which starts the transfer. */
  #completeHandshake(session: Session): void {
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
    // A slave that has no epochs copies the log again, from the earliest possible offset. The master may have deleted
    // the start of its oldest epoch, so in that case the slave only proposes a truncation offset and waits for the
    // master's first data frame.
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
   * Reports the slave's offset to the master. The report never goes beyond `safeOffset`, because the master may
   * acknowledge a message to its producer based on it. Apache RocketMQ reports the written offset even with SYNC_FLUSH,
   * so there a power failure on one replica can lose the message.
   */
  #report(session: Session): void {
    if (session.state !== 'TRANSFER') return;
    // The first report determines where the transfer starts, so flush and wait until `safeOffset` has reached the end
    // of the log.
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
