// Tracks which replicas are in sync and the offset that all of them have. Does no I/O: the caller passes in events and
// times.
//
// The `agreed` set is the one that the controller has confirmed. Replicas in a proposal with an unknown outcome also
// count, as do replicas that are about to be proposed ("joining"). The controller could elect any of them next, so with
// `allAckInSyncStateSet` a record is acknowledged only when all of them have it.
import type { ProposalResult, SyncStateSet } from './types.ts';

/**
 * The settings and initial offsets of a `SyncStateTracker`. `allAckInSyncStateSet` and `haMaxTimeSlaveNotCatchup` can
 * change at run time, so they are read on each use.
 */
export interface SyncStateOptions {
  readonly selfBrokerId: number;
  readonly allAckInSyncStateSet: boolean;
  readonly haMaxTimeSlaveNotCatchup: number;
  /** The offset at which this master's epoch starts. A replica must reach it to join. */
  readonly epochStartOffset: number;
  /** The offset that all members are already known to have. */
  readonly confirmOffset: number;
}

/**
 * The lag allowed for a replica that is joining the SyncStateSet is `haMaxTimeSlaveNotCatchup` divided by this number.
 */
const joinLagDivisor = 10;
/**
 * The longest delay before a failed proposal is retried. The delay is the lag allowed for a joining replica, if that is
 * shorter. Apache RocketMQ does not wait.
 */
const retryMaxMs = 1500;

interface Replica {
  readonly asyncLearner: boolean;
  /** The replica's last reported offset, or -1 before its first report. */
  ackOffset: number;
  /**
   * The latest time T such that the replica has everything that the master had at T. -Infinity if the replica has never
   * caught up.
   */
  caughtUpMs: number;
  /**
   * The master's end offset at `markMs`. When the replica reaches it, `caughtUpMs` advances to `markMs` and a new mark
   * is set.
   */
  markOffset: number;
  markMs: number;
  lagging: boolean;
  /**
   * The time at which acknowledgements began to wait for this replica while it joins the SyncStateSet, or null if it is
   * not joining.
   */
  joiningSinceMs: number | null;
  /** Whether the replica has all acknowledged data and can be proposed. */
  ready: boolean;
}

/**
 * Maintains the SyncStateSet for one period in which this broker is master. Only `install` and `answered` change the
 * set that the controller has confirmed.
 */
export class SyncStateTracker {
  readonly #options: SyncStateOptions;
  readonly #replicas = new Map<number, Replica>();
  /** Members that are disconnected or lack acknowledged data. */
  readonly #missing = new Set<number>();
  /** Proposals with an unknown outcome. */
  #unanswered: ReadonlySet<number>[] = [];
  #inFlight: ReadonlySet<number> | null = null;
  /**
   * The time before which no new proposal is sent, after a failed proposal. A replica's disconnection or a newer set
   * ends this back-off early.
   */
  #heldUntilMs = -Infinity;
  #counted: readonly number[] | null = null;
  #epochStartOffset: number;
  #agreed: SyncStateSet;
  #writtenOffset: number;
  #flushedOffset: number;
  #allAckOffset: number;

  /** @param writtenOffset the end of the master's log, which it has flushed */
  constructor(options: SyncStateOptions, agreed: SyncStateSet, writtenOffset: number) {
    this.#options = options;
    this.#agreed = agreed;
    this.#writtenOffset = writtenOffset;
    this.#flushedOffset = writtenOffset;
    this.#epochStartOffset = options.epochStartOffset;
    this.#allAckOffset = Math.min(options.confirmOffset, writtenOffset);
    this.#advance();
  }

  get agreed(): SyncStateSet {
    return this.#agreed;
  }

  /** The ids of the replicas whose acknowledgement is required, excluding this broker. */
  get counted(): readonly number[] {
    if (this.#counted === null) {
      const joining = [...this.#replicas].filter(([, replica]) => replica.joiningSinceMs !== null).map(([id]) => id);
      const all = new Set([...this.#agreed.members, ...this.#unanswered.flatMap((set) => [...set]), ...joining]);
      all.delete(this.#options.selfBrokerId);
      this.#counted = [...all];
    }
    return this.#counted;
  }

  /** The offset that all counted replicas have reached. It never decreases. */
  get allAckOffset(): number {
    return this.#allAckOffset;
  }

  /** The offset visible to consumers: `allAckOffset` with `allAckInSyncStateSet`, otherwise the written offset. */
  get confirmOffset(): number {
    return this.#options.allAckInSyncStateSet ? this.#allAckOffset : this.#writtenOffset;
  }

  /**
   * True if the master is the only member of the SyncStateSet and `allAckInSyncStateSet` is on. A record must then be
   * flushed before it is acknowledged, because no second replica has a copy.
   */
  get isOnlyCopy(): boolean {
    return this.#agreed.members.size === 1 && this.#options.allAckInSyncStateSet;
  }

  written(writtenOffset: number, flushedOffset = writtenOffset): void {
    this.#flushedOffset = flushedOffset;
    this.#writtenOffset = writtenOffset;
    this.#advance();
  }

  connected(brokerId: number, asyncLearner: boolean, nowMs: number): void {
    this.#replicas.set(brokerId, {
      asyncLearner,
      ackOffset: -1,
      caughtUpMs: -Infinity,
      markOffset: this.#writtenOffset,
      markMs: nowMs,
      lagging: false,
      joiningSinceMs: null,
      ready: false,
    });
    this.#recount();
  }

  /** Records that a replica's last connection has closed. The next proposal excludes it. */
  disconnected(brokerId: number): void {
    this.#replicas.delete(brokerId);
    this.#missing.add(brokerId);
    this.#heldUntilMs = -Infinity;
    this.#recount();
  }

  acknowledged(brokerId: number, ackOffset: number, nowMs: number): void {
    const replica = this.#replicas.get(brokerId);
    if (replica === undefined) return;
    replica.ackOffset = ackOffset;
    // A replica that reports less than `allAckOffset` has lost data, for example in a disk swap or power failure. Mark
    // it for removal from the set, because electing it would lose acknowledged messages.
    if (ackOffset < this.#allAckOffset) this.#missing.add(brokerId);
    else this.#missing.delete(brokerId);
    if (ackOffset >= replica.markOffset) {
      replica.caughtUpMs = ackOffset >= this.#writtenOffset ? nowMs : replica.markMs;
      replica.markOffset = this.#writtenOffset;
      replica.markMs = nowMs;
      replica.lagging = false;
    }
    this.#advance();
    this.#considerJoin(brokerId, replica, nowMs);
  }

  /** Periodic check: marks members that lag too long or never connected for removal. */
  check(nowMs: number): void {
    for (const member of this.#agreed.members) {
      const replica = this.#replicas.get(member);
      if (replica === undefined) this.#missing.add(member);
      else replica.lagging = nowMs - this.#lastCaughtUp(replica, nowMs) > this.#options.haMaxTimeSlaveNotCatchup;
    }
    this.#missing.delete(this.#options.selfBrokerId);
  }

  /**
   * Stops waiting for joining replicas that have fallen behind. Called frequently, because they block acknowledgements.
   */
  expireJoins(nowMs: number): void {
    for (const [brokerId, replica] of this.#replicas) {
      const slow = replica.joiningSinceMs !== null && nowMs - this.#lastCaughtUp(replica, nowMs) > this.#joinLagMs;
      if (slow && nowMs - replica.joiningSinceMs! > this.#joinLagMs && !this.#isProposed(brokerId)) {
        replica.joiningSinceMs = null;
        replica.ready = false;
        this.#recount();
      }
    }
  }

  /** Starts a new epoch of the same master. The new set arrives separately, through `install`. */
  beginEpoch(epochStartOffset: number): void {
    this.#epochStartOffset = epochStartOffset;
  }

  /**
   * Adopts a SyncStateSet from the controller if its epoch is newer, and returns whether it did. Earlier proposals are
   * dropped, because their epoch can no longer match the controller's.
   */
  install(set: SyncStateSet, nowMs: number): boolean {
    if (set.epoch <= this.#agreed.epoch) return false;
    this.#agreed = set;
    this.#heldUntilMs = -Infinity;
    this.#unanswered = this.#inFlight === null ? [] : [this.#inFlight];
    for (const replica of this.#replicas.values()) {
      replica.joiningSinceMs = null;
      replica.ready = false;
    }
    this.#recount();
    for (const [brokerId, replica] of this.#replicas) this.#considerJoin(brokerId, replica, nowMs);
    return true;
  }

  /**
   * Returns the set to propose next, or null if a proposal is in flight or no change is needed. The caller must send it
   * and pass the result to `answered`.
   */
  nextProposal(nowMs: number): ReadonlySet<number> | null {
    if (this.#inFlight !== null || nowMs < this.#heldUntilMs) return null;
    const wanted = this.#wanted();
    // Acknowledgements wait for the members of an unanswered proposal until the set gets a new epoch. To withdraw such
    // a proposal, send a new one even if its members equal the agreed set.
    const withdraws = this.#unanswered.some((set) => !set.isSubsetOf(wanted));
    if (!withdraws && sameMembers(wanted, this.#agreed.members)) return null;
    this.#inFlight = wanted;
    if (!this.#unanswered.some((set) => sameMembers(set, wanted))) this.#unanswered.push(wanted);
    this.#recount();
    return wanted;
  }

  answered(answer: ProposalResult, nowMs: number): void {
    const asked = this.#inFlight;
    this.#inFlight = null;
    if (typeof answer === 'string') this.#heldUntilMs = nowMs + Math.min(this.#joinLagMs, retryMaxMs);
    if (answer === 'UNKNOWN') return;
    if (answer === 'REFUSED' || !this.install(answer, nowMs)) {
      // The proposal was rejected, or a newer set arrived while it was in flight.
      this.#unanswered = this.#unanswered.filter((set) => set !== asked);
      this.#recount();
    }
  }

  get #joinLagMs(): number {
    return this.#options.haMaxTimeSlaveNotCatchup / joinLagDivisor;
  }

  #isProposed(brokerId: number): boolean {
    return this.#unanswered.some((set) => set.has(brokerId));
  }

  #lastCaughtUp(replica: Replica, nowMs: number): number {
    if (replica.ackOffset >= this.#writtenOffset) return nowMs;
    // For a replica that has never caught up, lag is measured from the time it connected.
    return replica.caughtUpMs === -Infinity ? replica.markMs : replica.caughtUpMs;
  }

  #wanted(): ReadonlySet<number> {
    const wanted = new Set([this.#options.selfBrokerId]);
    for (const member of this.#agreed.members) {
      if (!this.#missing.has(member) && !this.#replicas.get(member)?.lagging) wanted.add(member);
    }
    for (const [brokerId, replica] of this.#replicas) if (replica.ready) wanted.add(brokerId);
    return wanted;
  }

  /**
   * Advances a replica toward membership of the SyncStateSet. Joining has two steps, so that it works under load. Once
   * the replica has nearly caught up, acknowledgements also wait for it, which stops `allAckOffset` from moving ahead.
   * When the replica reaches the confirm offset, it is proposed.
   */
  #considerJoin(brokerId: number, replica: Replica, nowMs: number): void {
    if (replica.ready || replica.asyncLearner || this.#agreed.members.has(brokerId)) return;
    if (replica.ackOffset < this.#epochStartOffset) return;
    const close = nowMs - this.#lastCaughtUp(replica, nowMs) <= this.#joinLagMs && replica.caughtUpMs !== -Infinity;
    if (replica.joiningSinceMs === null && close) {
      replica.joiningSinceMs = nowMs;
      this.#recount();
    }
    if (replica.joiningSinceMs === null) return;
    replica.ready = replica.ackOffset >= this.confirmOffset;
  }

  #recount(): void {
    this.#counted = null;
    this.#advance();
  }

  #advance(): void {
    let all = this.isOnlyCopy ? this.#flushedOffset : this.#writtenOffset;
    for (const brokerId of this.counted) {
      all = Math.min(all, this.#replicas.get(brokerId)?.ackOffset ?? -1);
    }
    this.#allAckOffset = Math.max(this.#allAckOffset, all);
  }
}

export function sameMembers(a: ReadonlySet<number>, b: ReadonlySet<number>): boolean {
  return a.size === b.size && [...a].every((member) => b.has(member));
}
