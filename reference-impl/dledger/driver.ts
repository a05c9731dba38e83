import { SwitchlabError, errorText } from '../base/errors.ts';
import type { Clock, Timer } from '../base/clock.ts';
import type { Log } from '../base/log.ts';
import { type RaftEntry, entryHeaderBytes, segmentFillerBytes } from '../raft/entry.ts';
import type { OutgoingRequest, RaftInput, RaftRequest, RaftResponse } from '../raft/messages.ts';
import { type ProposalRefusal, RaftNode, type RaftStatus, type RaftReady } from '../raft/node.ts';
import type { RaftOptions } from '../raft/options.ts';
import type { DurableLog } from './durable-log.ts';
import { LeadershipTransfer, preferredTransferee, type TransferRequest, type TransferResponse } from './transfer.ts';

export interface RaftDriverOptions {
  readonly raft: RaftOptions;
  readonly store: DurableLog;
  readonly clock: Clock;
  readonly log: Log;
  /** Sends a request to a peer. Resolves with null if there is no response. */
  readonly send: (to: string, request: RaftRequest) => Promise<RaftResponse | null>;
  /**
   * Called once for each committed entry, in order, starting at the first entry of the log. It is not called if the
   * Raft log is a broker's commit log.
   */
  readonly apply: (entry: RaftEntry) => void;
  /**
   * Called when all entries up to `index` are committed and stored, if the Raft log is a broker's commit log. The index
   * can decrease (see `LogKind`).
   */
  readonly applied?: (index: number) => void;
  /**
   * Defers the processing of the Raft node's output, which by default is immediate. A broker's commit log uses this to
   * batch the work of one event loop turn.
   */
  readonly schedule?: (work: () => void) => void;
  /** Sends a leadership transfer request to the intended leader. Without it, leadership is never transferred. */
  readonly sendTransfer?: (to: string, request: TransferRequest) => Promise<TransferResponse | null>;
  /** The members that should preferably be leader (`preferredLeaderId`). */
  readonly preferredLeaderIds?: readonly string[];
}

interface PendingProposal {
  readonly lastIndex: number;
  readonly term: number;
  readonly resolve: () => void;
  readonly reject: (error: SwitchlabError) => void;
}

const tickMaxMs = 50;
const checkpointMs = 3000;
const preferredLeaderCheckMs = 1000;
/** The maximum size of an entry, which is the size of DLedger's entry buffers. */
const entryBytesMax = 4194304;

/**
 * Connects a `RaftNode` to a clock, a disk and a network. State is always persisted before the messages that depend on
 * it are sent.
 */
export class RaftDriver {
  readonly #options: RaftDriverOptions;
  readonly #node: RaftNode;
  readonly #timers: Timer[] = [];
  readonly #schedule: ((work: () => void) => void) | null;
  readonly #transfer: LeadershipTransfer;
  readonly #waitingPeers = new Map<number, (response: RaftResponse) => void>();
  #proposed: PendingProposal[] = [];
  #token = 0;
  #draining = false;
  #scheduled = false;
  #drained: Promise<void> = Promise.resolve();
  #stopped = false;
  /** The index last passed to the `applied` callback. */
  #lastReportedIndex = -1;
  #lastStatus: RaftStatus;
  #statusListeners: (() => void)[] = [];

  constructor(options: RaftDriverOptions) {
    const { raft, store } = options;
    this.#options = options;
    this.#schedule = options.schedule ?? null;
    this.#node = new RaftNode(raft, store.hardState, store, store.appliedAtStart);
    this.#lastReportedIndex = store.appliedAtStart;
    this.#transfer = new LeadershipTransfer({
      node: this.#node,
      ...raft,
      clock: options.clock,
      voteMs: raft.timings.requestTimeoutMs,
      send: options.sendTransfer ?? (() => Promise.resolve(null)),
    });
    this.#lastStatus = this.#node.status;
  }

  start(): void {
    const { clock, raft } = this.#options;
    // A single member has no election timeouts to watch, so it can tick less often.
    const heartbeatMs = raft.timings.heartBeatTimeIntervalMs;
    const periodMs = raft.peerIds.length === 1 ? heartbeatMs / 2 : Math.min(tickMaxMs, heartbeatMs / 4);
    this.#timers.push(
      clock.every(periodMs, () => this.#tick()),
      // The checkpoint records the applied index, because committed entries may not be on the local disk yet.
      clock.every(checkpointMs, () => this.#writeCheckpoint()),
      clock.every(preferredLeaderCheckMs, () => this.#preferLeader()),
    );
    this.#tick();
  }

  #writeCheckpoint(): void {
    this.#runOrFail(() => this.#options.store.writeCheckpoint(this.#node.status.appliedIndex));
  }

  get status(): RaftStatus {
    // A stopped or failed member reports itself as a candidate that does not serve.
    return this.#stopped
      ? { ...this.#node.status, role: 'CANDIDATE', leaderId: null, serving: false }
      : this.#node.status;
  }

  /** Registers a listener for changes of role, term, leader or serving state. */
  onStatus(listener: () => void): void {
    this.#statusListeners.push(listener);
  }

  /** Whether any proposal is still waiting to be committed or rejected. */
  get undecided(): boolean {
    return this.#proposed.length > 0;
  }

  /** Handles a request from a peer. Resolves after the state that the response depends on is durable. */
  request(request: RaftRequest): Promise<RaftResponse> {
    if (this.#stopped) return Promise.reject(failed('this member is stopped'));
    return new Promise((resolve) => {
      const token = ++this.#token;
      this.#waitingPeers.set(token, resolve);
      this.#step({ kind: 'request', token, request });
    });
  }

  /**
   * Appends the bodies as one batch and resolves when all are applied locally. Throws CONTROLLER_APPEND_FAILED if this
   * member is not the leader or loses leadership. In the latter case the next leader may still commit the entries.
   */
  propose(bodies: readonly Uint8Array[]): Promise<void> {
    const bytesMax = Math.min(entryBytesMax, this.#options.raft.segmentBytes - segmentFillerBytes) - entryHeaderBytes;
    const tooLarge = bodies.find((body) => body.length > bytesMax);
    if (tooLarge !== undefined)
      return Promise.reject(failed(`an event of ${tooLarge.length} bytes exceeds ${bytesMax}`));
    if (this.#stopped) return Promise.reject(failed('this member is stopped'));
    const proposal = this.#node.propose(bodies, this.#options.clock.nowMs());
    if (typeof proposal === 'string') return Promise.reject(failed(proposal));
    const term = this.#node.status.currTerm;
    const applied = new Promise<void>((resolve, reject) => {
      this.#proposed.push({ lastIndex: proposal.lastIndex, term, resolve, reject });
    });
    this.#pump();
    return applied;
  }

  /** Handles a leadership transfer request from an admin tool or the current leader. */
  transfer(request: TransferRequest): Promise<TransferResponse> | TransferResponse {
    return this.#transfer.handle(request);
  }

  #preferLeader(): void {
    const { raft, preferredLeaderIds: preferred = [] } = this.#options;
    const transferee = preferredTransferee(this.#node, raft.selfId, preferred);
    if (transferee !== null) void this.#transfer.transferTo(transferee, this.#node.status.currTerm);
  }

  /** Returns the index and term of the next entry, or the reason why `count` entries cannot be appended now. */
  next(count: number): { readonly index: number; readonly term: number } | ProposalRefusal {
    if (this.#stopped) return 'NOT_LEADER';
    const index = this.#node.nextIndex(count);
    return typeof index === 'string' ? index : { index, term: this.#node.status.currTerm };
  }

  /**
   * Appends an entry that has the index and term returned by `next`. The entry is sent to the peers in the same event
   * loop turn, and the `applied` callback reports when it is committed.
   */
  append(entry: RaftEntry): void {
    this.#node.append(entry);
    this.#pump();
  }

  async stop(): Promise<void> {
    for (const timer of this.#timers) timer.cancel();
    const { store } = this.#options;
    const failed = this.#stopped;
    this.#stopped = true;
    await this.#drained;
    this.#failProposals('this member is stopped');
    if (!failed) store.writeCheckpoint(this.#node.status.appliedIndex);
    store.close();
  }

  #tick(): void {
    if (!this.#runOrFail((nowMs) => this.#node.tick(nowMs))) return;
    this.#pump();
    this.#reportStatusChange();
  }

  #pump(): void {
    if (this.#schedule === null) return this.#work();
    if (this.#scheduled) return;
    this.#scheduled = true;
    this.#schedule(() => {
      this.#scheduled = false;
      if (this.#runOrFail((nowMs) => this.#node.push(nowMs))) this.#work();
    });
  }

  #work(): void {
    if (this.#draining || this.#stopped) return;
    try {
      const ready = this.#node.ready();
      if (ready === null) return;
      this.#draining = true;
      this.#drained = this.#drain(ready).catch((thrown: unknown) => this.#fail(thrown));
    } catch (thrown) {
      this.#fail(thrown);
    }
  }

  async #drain(first: RaftReady): Promise<void> {
    try {
      for (let ready: RaftReady | null = first; ready !== null && !this.#stopped; ready = this.#node.ready()) {
        const stored = ready.hardState === null && ready.entries.length === 0 ? undefined : this.#persist(ready);
        if (stored !== undefined) await stored;
        this.#act(ready);
        this.#node.advance();
        this.#reportStatusChange();
      }
    } finally {
      this.#draining = false;
    }
  }

  #persist(ready: RaftReady): Promise<void> | void {
    return this.#options.store.persist(ready);
  }

  #act({ requests, answers, committed, appliedIndex }: RaftReady): void {
    for (const outgoing of requests) void this.#send(outgoing);
    for (const { token, response } of answers) {
      this.#waitingPeers.get(token)?.(response);
      this.#waitingPeers.delete(token);
    }
    for (const entry of committed) {
      this.#options.apply(entry);
      for (const { lastIndex, term, resolve, reject } of this.#proposed) {
        if (lastIndex !== entry.index) continue;
        if (term === entry.term) resolve();
        else reject(failed('another leader replaced the event'));
      }
      this.#proposed = this.#proposed.filter(({ lastIndex }) => lastIndex > entry.index);
    }
    if (this.#options.raft.kind === 'STATE_MACHINE' || appliedIndex === this.#lastReportedIndex) return;
    this.#lastReportedIndex = appliedIndex;
    this.#options.applied?.(appliedIndex);
  }

  async #send({ to, seq, request }: OutgoingRequest): Promise<void> {
    const response = await this.#options.send(to, request);
    this.#step({ kind: 'answer', from: to, seq, response });
  }

  #step(input: RaftInput): void {
    if (this.#runOrFail((nowMs) => this.#node.step(input, nowMs))) this.#pump();
  }

  /** Runs `act` and disables the member if it throws. Returns false on failure or if the member is already stopped. */
  #runOrFail(act: (nowMs: number) => void): boolean {
    if (this.#stopped) return false;
    try {
      act(this.#options.clock.nowMs());
      return true;
    } catch (thrown) {
      this.#fail(thrown);
      return false;
    }
  }

  // Stops this member after a disk error or a broken invariant, because continuing could violate Raft's guarantees. The
  // process keeps running because it may host other roles.
  #fail(thrown: unknown): void {
    this.#options.log.error({ err: thrown }, 'the DLedger log failed: this member takes no part until it starts again');
    this.#stopped = true;
    this.#failProposals(errorText(thrown));
    for (const listener of this.#statusListeners) listener();
  }

  #failProposals(why: string): void {
    for (const { reject } of this.#proposed) reject(failed(why));
    this.#proposed = [];
  }

  #reportStatusChange(): void {
    const status = this.#node.status;
    if (status.role !== 'LEADER') this.#failProposals('this member is no longer the leader');
    const last = this.#lastStatus;
    const same = status.role === last.role && status.leaderId === last.leaderId && status.serving === last.serving;
    if (same && status.currTerm === last.currTerm) return;
    this.#lastStatus = status;
    this.#options.log.info({ ...status }, 'DLedger role');
    for (const listener of this.#statusListeners) listener();
  }
}

function failed(why: string): SwitchlabError {
  return new SwitchlabError('CONTROLLER_APPEND_FAILED', `Controller event: ${why}.`);
}
