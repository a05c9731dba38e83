import { createBrokerCalls } from '../../../reference-impl/client/broker-calls.ts';
import { createConfigCalls } from '../../../reference-impl/client/config-calls.ts';
import { createOffsetCalls } from '../../../reference-impl/client/offset-calls.ts';
import { fetchReplicationStatus, fetchBrokerRuntimeInfo, fetchSendRate } from './broker-state.ts';
import { fetchReplicatedTables, entriesInBothPolls } from './copied-tables.ts';
import { fetchPendingMessages } from './pending-messages.ts';
import type { ReadOnlyClient } from './read-only-client.ts';
import type { ServerPoll } from './server-poll.ts';
import {
  type BrokerSnapshot,
  isBeingDrained,
  isSettingEnabled,
  nextLogEnd,
  noBrokerState,
  isResponding,
} from './snapshot.ts';
import { fetchConsumerLag } from './unread-messages.ts';

/**
 * How much a poll requests.
 * - `status`: roles, replication and send rates; cheap enough for every second. Settings are requested once per
 * connection.
 * - `progress`: the settings and log ends of brokers in every poll, and their start times.
 * - `full`: everything, including tables and consumer lag. Nothing is carried over from earlier polls.
 */
export type PollDetail = 'status' | 'progress' | 'full';

export type ListedBroker = Pick<BrokerSnapshot, 'address' | 'cluster' | 'brokerName' | 'brokerId'>;

/** How long a send rate is reused before it is requested again. A broker updates its counters only every 10 s. */
const sendRateEveryMs = 5000;
/**
 * The maximum number of queue offsets that a broker may have for its consumer lag to be requested. The broker reads one
 * message from disk for each offset.
 */
const offsetsMax = 1000;

/** Polls one broker repeatedly, and caches the data that need not be requested again. */
export class BrokerReader {
  readonly #client: ReadOnlyClient;
  readonly #detail: PollDetail;
  #previous: BrokerSnapshot | null = null;
  /** The ids of the connections on which the cached data arrived. A broker restart always changes the connection. */
  readonly #receivedOn: { settings?: number; runtime?: number } = {};
  #sendRate: { readonly value: number; readonly atMs: number } | null = null;

  constructor(client: ReadOnlyClient, detail: PollDetail) {
    this.#client = client;
    this.#detail = detail;
  }

  /**
   * Reads the broker's settings. This is the first phase of a poll, because the settings name the other servers of the
   * cluster.
   */
  async readSettings(poll: ServerPoll, listed: ListedBroker): Promise<BrokerSnapshot> {
    const known = this.#detail === 'full' ? null : (this.#previous?.settings ?? null);
    // Always reread the settings of a broker that no NameServer lists: its `brokerId` may be needed to find the master,
    // and changes with its role.
    const isCurrent =
      this.#detail === 'status' &&
      listed.brokerId !== null &&
      isResponding(this.#previous ?? undefined) &&
      this.#isCurrent(poll, 'settings');
    const calls = createConfigCalls(this.#client.remoting);
    const received = isCurrent ? null : await poll.request('its settings', () => calls.config('broker', poll.address));
    if (received !== null) this.#receivedOn.settings = this.#client.connectionIdOf(poll.address);
    return { ...noBrokerState, ...listed, ...poll.server, settings: received ?? known };
  }

  async readState(poll: ServerPoll, broker: BrokerSnapshot, isMaster: boolean, atMs: number): Promise<BrokerSnapshot> {
    const { remoting } = this.#client;
    const { address, release, settings } = broker;
    const isNew = release?.startsWith('5.') === true || settings?.has('enableControllerMode') === true;
    const hasHa = isNew && !isSettingEnabled(broker, 'enableDLegerCommitLog');
    const ha = hasHa ? await poll.request('its replication', () => fetchReplicationStatus(remoting, address)) : null;
    const runtime = await this.#runtime(poll, ha !== null);
    // Request the send rate from masters, and from brokers without a replication status. For the latter, this request
    // also shows that the broker responds.
    const needsSendRate = this.#detail === 'status' && (isMaster || !hasHa);
    const sendsPerSecond = needsSendRate ? await this.#sendsPerSecond(poll, broker, hasHa, atMs) : null;
    const figure = (key: string) => (runtime?.[key] === undefined ? null : Number(runtime[key]));
    const replicated = ha?.master ? ha.masterCommitLogMaxOffset : ha?.haClientRuntimeInfo.maxOffset;
    const logEnd = nextLogEnd(this.#previous?.logEnd ?? null, figure('commitLogMaxOffset') ?? replicated ?? null, atMs);
    const bootMs = figure('bootTimestamp') ?? this.#previous?.bootMs ?? null;
    const tables = this.#detail === 'full' ? await this.#tables(poll, broker) : {};
    const pending = isMaster ? await this.#pending(poll, broker, runtime) : null;
    const state = { ha, runtime, sendsPerSecond, logEnd, bootMs, pending, ...tables };
    return (this.#previous = { ...broker, ...poll.server, ...state });
  }

  async #pending(
    poll: ServerPoll,
    broker: BrokerSnapshot,
    runtime: BrokerSnapshot['runtime'],
  ): Promise<BrokerSnapshot['pending']> {
    if (this.#detail !== 'progress' || runtime === null || !isBeingDrained(broker)) return null;
    const { remoting } = this.#client;
    const calls = { ...createBrokerCalls(remoting), ...createOffsetCalls(remoting) };
    const fetch = () => fetchPendingMessages(calls, broker.address, broker.settings!, runtime);
    return await poll.request('its pending messages', fetch);
  }

  #isCurrent({ address }: ServerPoll, what: 'settings' | 'runtime'): boolean {
    return this.#receivedOn[what] !== undefined && this.#receivedOn[what] === this.#client.connectionIdOf(address);
  }

  /**
   * Requests the broker's runtime information, unless the poll can do without it. The request costs a 5.x broker up to
   * a second of CPU time. 4.x and DLedger brokers have nothing cheaper, so `follow` sends it to them in every poll.
   */
  async #runtime(poll: ServerPoll, hasLogEnd: boolean): Promise<BrokerSnapshot['runtime']> {
    if (this.#detail === 'status') return null;
    if (this.#detail === 'progress' && hasLogEnd && this.#isCurrent(poll, 'runtime')) return null;
    const runtime = await poll.request('its state', () => fetchBrokerRuntimeInfo(this.#client.remoting, poll.address));
    if (runtime !== null) this.#receivedOn.runtime = this.#client.connectionIdOf(poll.address);
    return runtime;
  }

  async #sendsPerSecond(
    poll: ServerPoll,
    { cluster }: BrokerSnapshot,
    mayReuse: boolean,
    atMs: number,
  ): Promise<number | null> {
    if (mayReuse && this.#sendRate !== null && atMs - this.#sendRate.atMs < sendRateEveryMs)
      return poll.server.unreachable === null ? this.#sendRate.value : null;
    const value = await poll.request('its send rate', () =>
      fetchSendRate(this.#client.remoting, poll.address, cluster),
    );
    this.#sendRate = value === null ? null : { value, atMs };
    return value;
  }

  async #tables(
    poll: ServerPoll,
    broker: BrokerSnapshot,
  ): Promise<Pick<BrokerSnapshot, 'tables' | 'settled' | 'unread'>> {
    const { remoting } = this.#client;
    const copied = await poll.request('its tables', () => fetchReplicatedTables(remoting, broker.address));
    const tables = copied?.tables ?? null;
    const settled = entriesInBothPolls(tables, this.#previous?.tables ?? tables);
    if (broker.brokerId !== 0) return { tables, settled, unread: null };
    const what = 'the lag of its consumer groups';
    const cost = whyLagIsTooCostly(broker, copied?.queueOffsets);
    const unread =
      cost === null
        ? await poll.request(what, () => fetchConsumerLag(remoting, broker.address))
        : poll.skip(what, `not requested, because ${cost}`);
    return { tables, settled, unread };
  }
}

/**
 * Returns the reason why computing the lag of all consumer groups may be too expensive for the broker, or null if it is
 * not.
 */
function whyLagIsTooCostly({ settings }: BrokerSnapshot, queueOffsets: number | undefined): string | null {
  if (settings?.get('messageStorePlugIn')) return 'the broker may have to read from a tiered store';
  if (queueOffsets === undefined) return 'the number of its offsets is unknown';
  return queueOffsets > offsetsMax ? `the broker has more than ${offsetsMax} offsets` : null;
}
