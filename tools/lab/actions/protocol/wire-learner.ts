// The HA protocol of controller mode, from Apache RocketMQ's design page. All integers are big-endian.
//   replica, handshake: state=1 i32 | syncFromLastFile i16 | asyncLearner i16 | brokerId i64
//   replica, report:    state=2 i32 | maxOffset i64
//   master, handshake:  state=1 i32 | bodySize i32 | maxOffset i64 | epoch i32 | body: (epoch i32 | startOffset i64)*
//   master, transfer:   state=2 i32 | bodySize i32 | offset i64 | epoch i32 | epochStartOffset i64 |
//                       confirmOffset i64 | log
import { createHash } from 'node:crypto';
import { connect, type Socket } from 'node:net';
import { once } from 'node:events';
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import type { HaStatus } from '../../../../reference-impl/client/broker-calls.ts';
import { checkConfirmOffsetMonotone } from '../../judge/invariants/replicas.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { readSegmentsUpTo } from '../../traffic/commit-log.ts';
import { assertBrokerIdsSupported } from '../../targets/support.ts';
import type { Trial } from '../../trial/trial.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { assertNoViolations } from '../../run/violations.ts';

interface EpochStart {
  readonly epoch: number;
  readonly startOffset: number;
}

interface HandshakeResponse {
  readonly maxOffset: number;
  readonly epoch: number;
  readonly epochs: readonly EpochStart[];
}

interface Frame {
  readonly offset: number;
  readonly size: number;
  readonly epoch: number;
  readonly epochStartOffset: number;
}

const handshakeState = 1;
const transferState = 2;
const handshakeHeaderBytes = 20;
const transferHeaderBytes = 36;
const epochBytes = 12;
/**
 * The broker id that the learner sends in its handshake. No controller has assigned it, which is safe because a learner
 * is never proposed for the SyncStateSet.
 */
const brokerId = 99;

/** A minimal learner that replicates from a trial's master, using only the documented frames. */
export class WireLearner implements AsyncDisposable {
  readonly #trial: Trial;
  #master: PlannedServer | null = null;
  #endBefore = 0;
  #socket: Socket | null = null;
  #received: Buffer = Buffer.alloc(0);
  #introduction: HandshakeResponse | null = null;
  readonly #frames: Frame[] = [];
  /** The confirm offset of each frame, including frames without log data. */
  readonly #confirmed: number[] = [];
  readonly #log: Buffer[] = [];
  #failure: Error | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * Connects to the master's HA port and completes the handshake. Throws `Unsupported` for releases up to 5.1.0, whose
   * handshake has an address in place of an id.
   */
  async handshake(): Promise<void> {
    assertBrokerIdsSupported(this.#trial.options.targets, 'This learner');
    this.#master = await this.#trial.master();
    this.#endBefore = (await this.#trial.operator.brokerEpoch(plannedAddress(this.#master))).maxOffset;
    const { host, port } = parseAddress(this.#master.ports[1]!.listens);
    const socket = connect({ host, port });
    this.#socket = socket;
    socket.on('error', (error) => (this.#failure = error));
    socket.on('data', (chunk: Buffer) => this.#read(chunk));
    await once(socket, 'connect');
    const hello = Buffer.alloc(16);
    hello.writeInt32BE(handshakeState, 0);
    hello.writeInt16BE(1, 6);
    hello.writeBigInt64BE(BigInt(brokerId), 8);
    socket.write(hello);
    await this.#until('the master answers the learner', () => this.#introduction !== null);
  }

  async assertHandshakeResponse(): Promise<void> {
    const { maxOffset, epoch, epochs } = this.#introduction!;
    const listed = await this.#trial.operator.brokerEpoch(plannedAddress(this.#master!));
    const starts = nonEmptyEpochs(listed.epochList);
    const text = `handshake: log end ${maxOffset}, epoch ${epoch}, epochs ${JSON.stringify(epochs)}`;
    this.#trial.observe('handshake', maxOffset, text);
    const isEnd = maxOffset > 0 && maxOffset >= this.#endBefore && maxOffset <= listed.maxOffset;
    if (!isEnd || epoch !== starts.at(-1)?.epoch || JSON.stringify(nonEmptyEpochs(epochs)) !== JSON.stringify(starts))
      throw new ConditionFailure(`${text}; the master lists ${JSON.stringify(starts)} up to ${listed.maxOffset}.`);
  }

  /**
   * Copies the master's whole log, after reporting offset 0 once. The producers keep sending at first, and are then
   * stopped so that the copy can finish.
   */
  async copy(): Promise<void> {
    const { traffic, operator } = this.#trial;
    this.#report(0);
    await traffic.awaitAcknowledged();
    await traffic.stopProducing();
    const { maxOffset } = await operator.brokerEpoch(plannedAddress(this.#master!));
    const isAll = () => this.#end >= maxOffset && this.#confirmed.at(-1) === maxOffset;
    await this.#until(`the learner has ${maxOffset} bytes, all of them confirmed`, isAll);
  }

  assertSameLogAsMaster(): void {
    const gaps = this.#frames.filter((frame, i) => i > 0 && frame.offset !== endOf(this.#frames[i - 1]!));
    this.#trial.history.assertProbe('frame-offsets', gaps);
    const copied = createHash('sha256');
    for (const bytes of this.#log) copied.update(bytes);
    const digest = copied.digest('hex');
    const text = `${this.#frames.length} frames from ${this.#frames[0]!.offset} to ${this.#end}`;
    this.#trial.observe('copied', this.#end, text);
    const wanted = this.#digestOfMaster();
    this.#trial.history.assertProbe('frame-bytes', digest === wanted ? [] : [{ copied: text }]);
  }

  assertFramesWithinEpochs(): void {
    const { epochs } = this.#introduction!;
    const starts = epochs.map(({ startOffset }) => startOffset);
    const listed = new Set(epochs.map(({ epoch, startOffset }) => `${epoch} from ${startOffset}`));
    const isCut = (frame: Frame) => starts.some((start) => start > frame.offset && start < endOf(frame));
    this.#trial.history.assertProbe('frame-epochs', this.#frames.filter(isCut));
    for (const frame of this.#frames) {
      if (!listed.has(`${frame.epoch} from ${frame.epochStartOffset}`))
        throw new ConditionFailure(`${describe(frame)} names an epoch that the master does not list.`);
    }
    const crossed = starts.filter((start) => start > this.#frames[0]!.offset && start < this.#end);
    if (crossed.length === 0)
      throw new ConditionFailure('The copied log has only one epoch, so no frame could cross into another.');
  }

  assertValidConfirmOffsets(): void {
    const outside = this.#confirmed.filter((confirmOffset) => confirmOffset < 0 || confirmOffset > this.#end);
    this.#trial.history.assertProbe(
      'frame-confirmations',
      outside.map((confirmOffset) => ({ confirmOffset, logEnd: this.#end })),
    );
    const { epoch: masterEpoch } = this.#introduction!;
    const address = plannedAddress(this.#master!);
    const samples = this.#confirmed.map((confirmOffset) => ({ address, masterEpoch, confirmOffset }));
    assertNoViolations(checkConfirmOffsetMonotone(samples), this.#trial.options.evidenceFolder);
  }

  assertEndConfirmed(): void {
    const last = this.#confirmed.at(-1);
    if (last !== this.#end)
      throw new ConditionFailure(`The last frame has confirm offset ${last}, but the log ends at ${this.#end}.`, {
        isLate: true,
      });
  }

  async assertOffsetReportListed(): Promise<void> {
    const end = this.#end;
    this.#report(end);
    const port = this.#socket!.localPort;
    const learnerConnection = ({ haConnectionInfo }: HaStatus) =>
      haConnectionInfo.find(({ addr }) => addr.endsWith(`:${port}`));
    const look = () => this.#trial.operator.haStatus(plannedAddress(this.#master!));
    const counted = (status: HaStatus) => learnerConnection(status)?.slaveAckOffset === end;
    const status = await until(
      'the master lists the learner with its log end',
      look,
      counted,
      this.#trial.within('switch'),
    );
    this.#trial.observe('acknowledged', end, `the master lists ${JSON.stringify(learnerConnection(status))}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#socket?.destroy();
  }

  get #end(): number {
    const last = this.#frames.at(-1);
    return last === undefined ? 0 : endOf(last);
  }

  #report(maxOffset: number): void {
    const report = Buffer.alloc(12);
    report.writeInt32BE(transferState, 0);
    report.writeBigInt64BE(BigInt(maxOffset), 4);
    this.#socket!.write(report);
  }

  #digestOfMaster(): string {
    const config = this.#trial.cluster.configOf(this.#master!);
    const hash = createHash('sha256');
    for (const { bytes } of readSegmentsUpTo(String(config.storePathCommitLog), this.#end)) hash.update(bytes);
    return hash.digest('hex');
  }

  #read(chunk: Buffer): void {
    this.#received = Buffer.concat([this.#received, chunk]);
    try {
      for (let size = this.#frameSize(); size !== null && this.#received.length >= size; size = this.#frameSize()) {
        this.#take(this.#received.subarray(0, size));
        this.#received = this.#received.subarray(size);
      }
    } catch (thrown) {
      this.#failure = thrown as Error;
      this.#socket!.destroy();
    }
  }

  /** The size of the next frame, or null if its first 8 bytes have not arrived. */
  #frameSize(): number | null {
    if (this.#received.length < 8) return null;
    const state = this.#received.readInt32BE(0);
    const bodySize = this.#received.readInt32BE(4);
    if (state === handshakeState) return handshakeHeaderBytes + bodySize;
    if (state === transferState) return transferHeaderBytes + bodySize;
    throw new ConditionFailure(`The master sent a frame of state ${state}.`);
  }

  #take(bytes: Buffer): void {
    const offset = Number(bytes.readBigInt64BE(8));
    if (bytes.readInt32BE(0) === handshakeState) {
      const body = bytes.subarray(handshakeHeaderBytes);
      const epochs = Array.from({ length: body.length / epochBytes }, (_, i) => ({
        epoch: body.readInt32BE(i * epochBytes),
        startOffset: Number(body.readBigInt64BE(i * epochBytes + 4)),
      }));
      this.#introduction = { maxOffset: offset, epoch: bytes.readInt32BE(16), epochs };
      return;
    }
    const size = bytes.length - transferHeaderBytes;
    this.#confirmed.push(Number(bytes.readBigInt64BE(28)));
    // A frame without a body is a heartbeat.
    if (size === 0) return;
    this.#frames.push({
      offset,
      size,
      epoch: bytes.readInt32BE(16),
      epochStartOffset: Number(bytes.readBigInt64BE(20)),
    });
    this.#log.push(Buffer.from(bytes.subarray(transferHeaderBytes)));
  }

  async #until(what: string, condition: () => boolean): Promise<void> {
    const look = () => {
      if (this.#failure !== null) throw new ConditionFailure(`${what}: ${this.#failure.message}`, { isLate: true });
      return { frames: this.#frames.length, end: this.#end, open: this.#socket!.readyState };
    };
    await until(what, look, condition, this.#trial.within('switch'));
  }
}

/** Drops empty epochs, which start at the same offset as the next one. */
function nonEmptyEpochs(epochs: readonly EpochStart[]): EpochStart[] {
  return epochs
    .filter(({ startOffset }, i) => startOffset !== epochs[i + 1]?.startOffset)
    .map(({ epoch, startOffset }) => ({ epoch, startOffset }));
}

function endOf({ offset, size }: Frame): number {
  return offset + size;
}

function describe({ offset, size, epoch, epochStartOffset }: Frame): string {
  return `The frame of ${size} bytes at ${offset}, epoch ${epoch} from ${epochStartOffset},`;
}
