import { assert } from '../../base/assert.ts';
import { steadyClock } from '../../base/clock.ts';
import { followerBrokerId } from '../../config/broker.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { DLedgerMember } from './dledger-member.ts';
import { roleIntervals } from './ha-options.ts';
import { MasterSearch } from './master-search.ts';
import type { BrokerRole, BrokerRoleName, MajorityFailureResponses, RoleDependencies, RoleHost } from './types.ts';

/**
 * After a leader change, the registration responses may keep naming the previous master. After this many such
 * responses, it is accepted as the current master.
 */
const oldMasterAnswersMax = 8;

/**
 * A role decided by the DLedger group (`DLedgerRoleChangeHandler` in 4.9.7). The leader becomes master once its whole
 * log is committed and dispatched. All other members are slaves. That includes a member that has no role yet, which
 * 4.9.7 registers as broker -1.
 */
export class DLedgerRole implements BrokerRole {
  readonly controllerBrokerId = null;
  readonly masterEpoch = 0;
  readonly fenced = false;
  readonly ha = null;
  readonly replicas = [];
  /**
   * The timeout and the responses for a send that does not reach a majority. DLedger has a timeout of its own for this,
   * and ignores `slaveTimeout`.
   */
  readonly majority: MajorityFailureResponses = {
    timeoutMs: 2500,
    // Do not respond with FLUSH_SLAVE_TIMEOUT, because clients treat that as a success.
    late: { code: ResponseCode.SYSTEM_ERROR, remark: '[PC_SYNCHRONIZED]broker busy, start flow control for a while' },
    roleChanged: { code: ResponseCode.SYSTEM_ERROR, remark: 'UNKNOWN_ERROR' },
  };
  readonly #dependencies: RoleDependencies;
  readonly #member: DLedgerMember;
  readonly #followerId: number;
  readonly #changed: (() => void)[] = [];
  #name: BrokerRoleName = 'SLAVE';
  /** The term in which this broker is master. */
  #term = -1;
  #leaderId: string | null = null;
  #masterAddress: string | null = null;
  #host: RoleHost | null = null;
  #search: MasterSearch | null = null;

  /** Creates the role and its DLedger member. Throws DLEDGER_PEERS_ILLEGAL or DLEDGER_SELF_ID_ILLEGAL. */
  constructor(dependencies: RoleDependencies) {
    const { store, config } = dependencies;
    assert(store.dledger !== null, 'a DLedger role needs a DLedger log');
    this.#dependencies = dependencies;
    this.#followerId = followerBrokerId(config());
    this.#member = new DLedgerMember(dependencies, store.dledger);
    this.#member.onStatus(() => this.#statusChanged());
  }

  get name(): BrokerRoleName {
    return this.#name;
  }

  get brokerId(): number {
    return this.#name === 'SLAVE' ? this.#followerId : 0;
  }

  get masterAddress(): string | null {
    return this.#name === 'SLAVE' ? this.#masterAddress : null;
  }

  get term(): number {
    return this.#member.status.currTerm;
  }

  /** The HA address that is registered with NameServers, although nothing listens on it in DLedger mode. */
  get haServerAddress(): string {
    const { brokerIP2, haListenPort } = this.#dependencies.config();
    return `${brokerIP2}:${haListenPort}`;
  }

  refusal(): null {
    return null;
  }

  get replicatedOffset(): number {
    return this.#dependencies.store.confirmOffset;
  }

  /** Nothing to do: progress is reported by the store, whose confirm offset is the committed offset. */
  onProgress(): void {}

  onChange(listener: () => void): void {
    this.#changed.push(listener);
  }

  masterFromNamesrv(masterAddress: string | null): void {
    if (this.#name !== 'SLAVE' || masterAddress === null || masterAddress === this.#masterAddress) return;
    if (masterAddress === this.#host?.brokerAddress) return;
    this.#masterAddress = masterAddress;
    this.#notifyListeners();
  }

  async start(host: RoleHost): Promise<void> {
    this.#host = host;
    await this.#member.start();
  }

  async stop(): Promise<void> {
    this.#search?.stop();
    await this.#member.stop();
  }

  #statusChanged(): void {
    const { role, leaderId, currTerm, serving } = this.#member.status;
    const leads = role === 'LEADER' && serving;
    if (this.#name !== 'SLAVE' && !(leads && currTerm === this.#term)) this.#changeTo('SLAVE');
    if (leads && this.#name === 'SLAVE') this.#lead(currTerm);
    if (role === 'FOLLOWER' && leaderId !== this.#leaderId) this.#searchForNewMaster();
    this.#leaderId = leaderId;
  }

  /**
   * Makes this broker the master. Its whole log is committed and dispatched by now, so the next queue offsets can be
   * recomputed (`recoverTopicQueueTable`).
   */
  #lead(term: number): void {
    this.#search?.stop();
    this.#dependencies.store.countQueues();
    this.#term = term;
    this.#changeTo('SYNC_MASTER');
  }

  /**
   * Polls the NameServers for the new master's address, because the new master may register slightly after it is
   * elected.
   */
  #searchForNewMaster(): void {
    if (this.#host === null) return;
    this.#search?.stop();
    const before = this.#masterAddress;
    let answers = 0;
    const found = () =>
      this.#masterAddress !== null && (this.#masterAddress !== before || ++answers > oldMasterAnswersMax);
    this.#search = new MasterSearch(this.#host, found, steadyClock, roleIntervals(this.#dependencies.config()).retryMs);
    this.#search.start();
  }

  #changeTo(name: BrokerRoleName): void {
    this.#name = name;
    this.#notifyListeners();
    if (name !== 'SLAVE') this.#host?.roleTaken(this.masterEpoch);
    void this.#host?.registerToNamesrv();
  }

  #notifyListeners(): void {
    for (const listener of this.#changed) listener();
  }
}
