// The invariants that must hold after every step, under any network, disk or process fault:
//   history    bytes that were acknowledged or exposed to consumers never change or move
//   members    every member of the controller's SyncStateSet has the whole history, unless it is recovering from a
//              power loss; every elected master has it
//   masters    each epoch has one master and one start offset; a master's confirm offset never decreases
//   epochs     every epoch list ascends and lies within its log; no frame spans two epochs
//   learners   a learner is never in the SyncStateSet and never master
//
// The first two invariants are checked only with allAckInSyncStateSet, and only until two replicas are recovering from
// power losses at the same time.
import type { BrokerGroupState } from '../../controller/state/replicas.ts';
import type { ControlledRole } from '../../broker/role/controlled.ts';
import type { AppendResult, MessageStore } from '../../store/types.ts';
import { type MasterFrame, masterFrameFormat } from '../../ha/auto-switch-frames.ts';
import { FrameReader } from '../../ha/frame-reader.ts';

/** One send: its key, the offsets that its messages got, and the epoch of the master that stored them. */
export interface SimulatedSend {
  readonly key: string;
  readonly results: readonly AppendResult[];
  readonly queueId: number;
  readonly masterEpoch: number;
}

/** The view of a replica that the checker needs. `store` and `role` are null while it is down. */
export interface WatchedReplica {
  readonly number: number;
  readonly learner: boolean;
  readonly address: string;
  readonly store: MessageStore | null;
  readonly role: ControlledRole | null;
  readonly isMaster: boolean;
  readonly leads: boolean;
  readonly isRecovering: boolean;
  readonly epochFile: string | null;
  logBytes(from: number, to: number, durable: boolean): Buffer | null;
}

/** The last observed state of a replica's store since its start. */
interface ObservedStoreState {
  maxPhyOffset: number;
  confirmOffset: number;
  /** The end of the last complete record before `confirmOffset`, which is what consumers can see. */
  shownOffset: number;
  wasMaster: boolean;
}

interface Master {
  readonly number: number;
  readonly startOffset: number;
}

export interface InvariantCheckerOptions {
  readonly replicas: readonly WatchedReplica[];
  readonly set: () => BrokerGroupState | undefined;
  /** If true, a member of the SyncStateSet counts as having data only once that data is flushed to its disk. */
  readonly needsFlush: boolean;
  readonly allAckInSyncStateSet: boolean;
  /** The offset up to which some replica has deleted the log. */
  readonly expiredOffset: () => number;
}

export class ReplicaInvariantChecker {
  violation: string | null = null;
  /**
   * True if the settings or the faults so far permit the loss of acknowledged messages. The replicas must still
   * converge.
   */
  mayLose = false;
  readonly acknowledgedSends: SimulatedSend[] = [];
  #options: InvariantCheckerOptions = {
    replicas: [],
    set: () => undefined,
    needsFlush: false,
    allAckInSyncStateSet: true,
    expiredOffset: () => 0,
  };
  /** The log up to the last byte that was acknowledged or exposed to consumers. */
  #history = Buffer.alloc(0);
  #historySpace = Buffer.alloc(0);
  readonly #masters = new Map<number, Master>();
  readonly #seen = new WeakMap<object, ObservedStoreState>();

  watch(options: InvariantCheckerOptions): void {
    this.#options = options;
    this.mayLose = !options.allAckInSyncStateSet;
  }

  get historyBytes(): number {
    return this.#history.length;
  }

  require(condition: boolean, broken: string): void {
    if (!condition) this.violation ??= broken;
  }

  crashed(): void {
    this.mayLose ||= this.#options.replicas.filter(({ isRecovering }) => isRecovering).length > 1;
  }

  /**
   * Returns true if the group cannot elect a master until the replica `absent` returns, because that replica may have
   * the only copy of a message.
   */
  dependsOn(absent: WatchedReplica): boolean {
    const members = this.#members();
    const hasCandidate = members.some((member) => member !== absent && !member.isRecovering);
    return !hasCandidate && (members.includes(absent) || members.length === 1);
  }

  /** Called when the controllers have committed an event. */
  agreed(): void {
    const set = this.#options.set();
    if (set === undefined) return;
    for (const replica of this.#options.replicas.filter(({ learner }) => learner)) {
      const id = idOf(set, replica);
      const apart = id === null || (id !== set.masterBrokerId && !set.syncStateSet.includes(id));
      this.require(apart, `learners: ${replica.address} is in ${JSON.stringify(set.syncStateSet)}`);
    }
    this.#membersHaveAll('after the SyncStateSet changed');
  }

  /** Called when a replica has recovered its store. */
  booted(replica: WatchedReplica): void {
    this.#observe(replica);
    if (this.#intactMembers().includes(replica)) this.#hasAll(replica, 'after its start');
  }

  /** Called when a replica starts serving as master. */
  serves(replica: WatchedReplica): void {
    const { role, store } = replica;
    if (role === null || store === null) return;
    const { masterEpoch } = role;
    const startOffset = role.ha.epochs.findLast(({ epoch }) => epoch === masterEpoch)?.startOffset ?? -1;
    const known = this.#masters.get(masterEpoch);
    const isOnlyMaster = known === undefined || known.number === replica.number;
    this.require(
      isOnlyMaster,
      `masters: replica-${known?.number} and ${replica.address} are masters of epoch ${masterEpoch}`,
    );
    const same = startOffset !== -1 && startOffset === (known?.startOffset ?? startOffset);
    this.require(
      same,
      `masters: epoch ${masterEpoch} of ${replica.address} starts at ${startOffset}, not ${known?.startOffset}`,
    );
    this.#masters.set(masterEpoch, { number: replica.number, startOffset });
    this.#observe(replica);
    // A stale response can make a broker master of an old epoch. That is harmless, because none of its writes get
    // acknowledged.
    if (this.mayLose || masterEpoch !== this.#options.set()?.masterEpoch) return;
    this.#hasAll(replica, `as master of epoch ${masterEpoch}`);
    // A new master must expose the whole history to consumers, unless it has restarted in its own epoch. As in Apache
    // RocketMQ, such a master uses the checkpointed confirm offset until replicas connect.
    const shown = known !== undefined || store.confirmOffset >= this.#history.length;
    this.require(shown, `history: ${replica.address} shows ${store.confirmOffset} of ${this.#history.length}`);
  }

  /** Called when a replica's written, flushed or confirm offset changes, or its log is truncated. */
  moved(replica: WatchedReplica): void {
    const { store } = replica;
    if (store === null) return;
    const before = this.#seen.get(store);
    const seen = this.#observe(replica);
    if (before === undefined || seen === null) return;
    if (seen.maxPhyOffset < before.maxPhyOffset && this.#intactMembers().includes(replica)) {
      this.#hasAll(replica, 'after its log was cut');
    }
    const shownBefore = Math.min(before.shownOffset, seen.shownOffset);
    if (!this.mayLose && seen.shownOffset > shownBefore)
      this.#checkExposedBytes(replica, shownBefore, seen.shownOffset);
    const grows = !before.wasMaster || !seen.wasMaster || seen.confirmOffset >= before.confirmOffset;
    this.require(grows, `masters: confirm offset of ${replica.address} fell to ${seen.confirmOffset}`);
  }

  #observe(replica: WatchedReplica): ObservedStoreState | null {
    const { store, role } = replica;
    if (store === null || role === null) return null;
    const { maxPhyOffset, confirmOffset } = store;
    const before = this.#seen.get(store)?.shownOffset ?? 0;
    const shownOffset = endOfCompleteRecords(replica, before > confirmOffset ? 0 : before, confirmOffset);
    const seen = { maxPhyOffset, confirmOffset, shownOffset, wasMaster: replica.leads };
    this.#seen.set(store, seen);
    let last = { epoch: -1, startOffset: -1 };
    for (const entry of role.ha.epochs) {
      const ascends = entry.epoch > last.epoch && entry.startOffset > last.startOffset;
      if (!ascends)
        this.require(
          false,
          `epochs: the list of ${replica.address} does not ascend: ${JSON.stringify(role.ha.epochs)}`,
        );
      last = entry;
    }
    return seen;
  }

  /**
   * Checks the bytes that a replica newly exposes to consumers against `#history`, the log that has been acknowledged
   * or exposed so far. A master may extend the history, but a slave must stay within it.
   */
  #checkExposedBytes(replica: WatchedReplica, from: number, to: number): void {
    if (replica.leads && to > this.#history.length) this.#extendHistory(replica, to, `shown by ${replica.address}`);
    const known = Math.min(to, this.#history.length);
    const bytes = replica.logBytes(from, known, false);
    const same = from >= known || (bytes !== null && bytes.equals(this.#history.subarray(from, known)));
    this.require(same, `history: ${replica.address} shows other bytes in ${from} to ${known}`);
    this.require(to <= known, `history: ${replica.address} shows ${to}, no master showed more than ${known}`);
  }

  /** Called when a send is acknowledged to its producer. */
  acknowledged(replica: WatchedReplica, sent: SimulatedSend): void {
    this.acknowledgedSends.push(sent);
    const { endOffset } = sent.results.at(-1)!;
    const master = this.#masters.get(sent.masterEpoch);
    const isOnlyMaster = master === undefined || master.number === replica.number;
    this.require(isOnlyMaster, `masters: ${replica.address} acknowledges ${sent.key} of epoch ${sent.masterEpoch}`);
    if (this.mayLose) return;
    const from = sent.results[0]!.physicalOffset;
    const common = this.#history.subarray(from, endOffset);
    const same = replica.logBytes(from, from + common.length, false)?.equals(common) === true;
    this.require(same, `history: ${replica.address} acknowledges ${sent.key} in another log`);
    if (endOffset > this.#history.length) this.#extendHistory(replica, endOffset, `acknowledged by ${replica.address}`);
  }

  /** Extends the history with the log of `replica` up to `end`, and checks that all members have those bytes. */
  #extendHistory(replica: WatchedReplica, end: number, how: string): void {
    const from = this.#history.length;
    const bytes = replica.logBytes(from, end, false);
    this.require(bytes !== null, `history: ${replica.address} has no bytes up to ${end}, ${how}`);
    if (bytes === null) return;
    if (end > this.#historySpace.length) this.#historySpace = Buffer.concat([this.#history], 2 * end);
    bytes.copy(this.#historySpace, from);
    this.#history = this.#historySpace.subarray(0, end);
    for (const member of this.#intactMembers()) {
      const has = member.logBytes(from, end, this.#options.needsFlush)?.equals(bytes) === true;
      this.require(has, `members: ${member.address} is in the SyncStateSet and lacks ${from} to ${end}, ${how}`);
    }
  }

  /** The broker ids of the replicas that are not learners. */
  get fullBrokerIds(): number[] {
    const set = this.#options.set();
    if (set === undefined) return [];
    const full = this.#options.replicas.filter(({ learner }) => !learner);
    return full.map((replica) => idOf(set, replica)).filter((id) => id !== null);
  }

  #members(): WatchedReplica[] {
    const set = this.#options.set();
    if (set === undefined) return [];
    return this.#options.replicas.filter((replica) => set.syncStateSet.includes(idOf(set, replica) ?? -1));
  }

  #intactMembers(): WatchedReplica[] {
    return this.#members().filter(({ isRecovering }) => !isRecovering);
  }

  #membersHaveAll(when: string): void {
    for (const member of this.#intactMembers()) this.#hasAll(member, when);
  }

  #hasAll(replica: WatchedReplica, when: string): void {
    if (this.mayLose) return;
    const end = this.#history.length;
    const has = replica.logBytes(0, end, this.#options.needsFlush)?.equals(this.#history) === true;
    this.require(has, `members: ${replica.address} lacks a part of the history of ${end} bytes ${when}`);
  }

  /** Returns a function that checks the frames which `replica` sends as master on one connection. */
  frames(replica: WatchedReplica): (chunk: Uint8Array) => void {
    const reader = new FrameReader(masterFrameFormat);
    const sink = { header: (frame: MasterFrame) => this.#sends(replica, frame), body() {} };
    return (chunk) => reader.feed(Buffer.from(chunk), sink);
  }

  #sends(replica: WatchedReplica, frame: MasterFrame): void {
    if (frame.kind === 'handshake' || frame.bodySize === 0) return;
    const end = frame.offset + frame.bodySize;
    const epochs = replica.role?.ha.epochs ?? [];
    const entry = epochs.find(({ startOffset, endOffset }) => startOffset <= frame.offset && end <= endOffset);
    const named = entry?.epoch === frame.epoch && entry.startOffset === frame.epochStartOffset;
    if (named) return;
    const what = `${frame.offset} to ${end} as epoch ${frame.epoch}`;
    this.require(false, `epochs: ${replica.address} sends ${what}, its list is ${JSON.stringify(epochs)}`);
  }

  /** Describes how the replicas still differ after healing, or returns null if they have converged. */
  difference(): string | null {
    const set = this.#options.set();
    const { replicas } = this.#options;
    const master = replicas.find(
      (replica) => set !== undefined && replica.isMaster && idOf(set, replica) === set.masterBrokerId,
    );
    if (set === undefined || master === undefined || master.role === null || master.store === null) return 'no master';
    const full = replicas.filter(({ learner }) => !learner);
    if (set.syncStateSet.length !== full.length) return `SyncStateSet ${set.syncStateSet.join()} of ${full.length}`;
    const { maxPhyOffset: end } = master.store;
    const log = master.logBytes(0, end, false);
    const expiredOffset = this.#options.expiredOffset();
    const epochsOf = ({ ha }: ControlledRole) =>
      JSON.stringify(ha.epochs.filter(({ endOffset }) => expiredOffset === 0 || endOffset > expiredOffset));
    const epochs = epochsOf(master.role);
    for (const replica of replicas) {
      const { store, role } = replica;
      if (store === null || role === null) return `${replica.address} is down`;
      if (store.maxPhyOffset !== end) return `${replica.address} has ${store.maxPhyOffset} of ${end} bytes`;
      if (!replica.logBytes(0, end, false)?.equals(log!)) return `${replica.address} has other bytes`;
      if (store.confirmOffset !== end) return `${replica.address} shows ${store.confirmOffset} of ${end} bytes`;
      const replicaEpochs = epochsOf(role);
      if (replicaEpochs !== epochs) return `${replica.address} has the epochs ${replicaEpochs}, its master ${epochs}`;
      if (expiredOffset === 0 && replica.epochFile !== master.epochFile)
        return `${replica.address} has another epoch file`;
      for (const { topic, queueId, maxOffset } of [...master.store.queues(), ...store.queues()]) {
        const isSame = [store, master.store].every(
          (replicaStore) => replicaStore.maxOffsetInQueue(topic, queueId) === maxOffset,
        );
        if (!isSame) return `${replica.address} has another end of queue ${queueId} of ${topic}`;
      }
    }
    return null;
  }

  /** Checks after healing that every acknowledged message is readable exactly once on every replica. */
  requireReadable(topic: string, queueCount: number): void {
    for (const replica of this.#options.replicas) {
      const { store, role } = replica;
      if (store === null || role === null) continue;
      this.#hasAll(replica, 'in the end');
      const readable = new Map<string, string[]>();
      for (let queueId = 0; queueId < queueCount; queueId++) {
        const end = store.maxOffsetInQueue(topic, queueId);
        for (let offset = store.minOffsetInQueue(topic, queueId); offset < end; offset++) {
          const [record] = store.getMessages(topic, queueId, offset, 1, null).records;
          const key = /p\d+-\d+\.\d+/.exec(record?.toString('latin1') ?? '')?.[0] ?? 'nothing';
          readable.set(key, [...(readable.get(key) ?? []), `${queueId}/${offset}`]);
        }
      }
      for (const { key, queueId, results, masterEpoch } of this.acknowledgedSends) {
        results.forEach(({ queueOffset, physicalOffset }, i) => {
          if (this.mayLose || physicalOffset < Math.min(store.minPhyOffset, this.#options.expiredOffset())) return;
          const places = readable.get(`${key}.${i}`) ?? [];
          const there = places.length === 1 && places[0] === `${queueId}/${queueOffset}`;
          this.require(
            there,
            `history: ${key}.${i} was ${queueId}/${queueOffset}, ${replica.address} has ${places.join()}`,
          );
          const { epoch } = role.ha.epochs.findLast(({ startOffset }) => startOffset <= physicalOffset) ?? {};
          const at = `at ${physicalOffset}, is in ${JSON.stringify(role.ha.epochs)} of ${replica.address}`;
          this.require(epoch === masterEpoch, `epochs: ${key} of epoch ${masterEpoch}, ${at}`);
        });
      }
      for (const [key, places] of readable) {
        this.require(places.length === 1, `history: ${replica.address} has ${key} at ${places.join()}`);
      }
      for (const { epoch, startOffset } of role.ha.epochs) {
        const known = this.#masters.get(epoch)?.startOffset ?? startOffset;
        this.require(known === startOffset, `epochs: ${epoch} starts at ${startOffset}, not at ${known}`);
      }
    }
  }
}

/**
 * Returns the end of the last complete record between `from` (a record boundary) and `to`. Records and end-of-segment
 * markers both start with their size.
 */
function endOfCompleteRecords(replica: WatchedReplica, from: number, to: number): number {
  let end = from;
  for (;;) {
    const size = end + 4 > to ? 0 : (replica.logBytes(end, end + 4, false)?.readInt32BE(0) ?? 0);
    if (size <= 0 || end + size > to) return end;
    end += size;
  }
}

function idOf(set: BrokerGroupState, replica: WatchedReplica): number | null {
  for (const [id, { address }] of set.brokers) if (address === replica.address) return id;
  return null;
}
