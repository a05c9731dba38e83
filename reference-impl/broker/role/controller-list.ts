import { promises as dns } from 'node:dns';
import { directAddressBook, splitAddressesUntrimmed } from '../../base/address.ts';
import type { Clock } from '../../base/clock.ts';
import { errorText } from '../../base/errors.ts';
import { failpointAsync } from '../../base/failpoints.ts';
import type { Log } from '../../base/log.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { controllerGetMetadataInfo } from '../../remoting/commands/controller/controller-get-metadata-info.ts';
import { decodeHeader } from '../../remoting/header.ts';
import type { RemotingClient, RemotingCommand, RequestInit } from '../../remoting/types.ts';

/**
 * How often the controller addresses are read again: every 2 minutes as in `ReplicasManager`, or every 12 ×
 * `syncControllerMetadataPeriod` if that is shorter.
 */
const addressRefreshMs = ({ syncControllerMetadataPeriod }: BrokerConfig) =>
  Math.min(120_000, 12 * syncControllerMetadataPeriod);

/**
 * A broker's controllers and their current leader. Every address in `controllerAddr` is always tried, whereas Apache
 * RocketMQ drops those that were unreachable.
 */
export class ControllerList {
  readonly #config: () => Readonly<BrokerConfig>;
  readonly #client: Pick<RemotingClient, 'invoke' | 'invokeOneway'>;
  readonly #clock: Clock;
  readonly #lookup: DnsLookup;
  readonly #log: Log;
  readonly #timeoutMs: number;
  #addresses: readonly string[] = [];
  #readMs = -Infinity;
  #reading: Promise<void> | null = null;
  #leader: string | null = null;

  constructor(
    config: () => Readonly<BrokerConfig>,
    client: Pick<RemotingClient, 'invoke' | 'invokeOneway'>,
    clock: Clock,
    log: Log,
    timeoutMs: number,
    lookup: DnsLookup = everyAddressOf,
  ) {
    this.#lookup = lookup;
    this.#config = config;
    this.#client = client;
    this.#clock = clock;
    this.#log = log;
    this.#timeoutMs = timeoutMs;
  }

  get leader(): string | null {
    return this.#leader;
  }

  /** Asks all controllers for the leader. Returns null if there is none or none responds. */
  async findLeader(): Promise<string | null> {
    const addresses = await this.#read();
    this.#leader = await mostFrequentAnswer(addresses.map((address) => this.#askWhoLeads(address)));
    return this.#leader;
  }

  /**
   * Sends a request to the leader, finding the leader first if necessary. Returns null if there is no leader or it has
   * stepped down; the request then had no effect. Rejects like `RemotingClient.invoke`. After either kind of failure,
   * the next request looks up the leader again.
   */
  async ask(request: RequestInit): Promise<RemotingCommand | null> {
    const leader = this.#leader ?? (await this.findLeader());
    if (leader === null) return null;
    try {
      const answer = await this.#client.invoke(leader, request, this.#timeoutMs);
      if (answer.code !== ResponseCode.CONTROLLER_NOT_LEADER) return answer;
    } catch (thrown) {
      this.#forget(leader);
      throw thrown;
    }
    this.#forget(leader);
    return null;
  }

  /**
   * Sends a oneway request to every controller, ignoring failures. Resolves once the request to the leader has been
   * sent.
   */
  async broadcast(request: RequestInit, timeoutMs: number): Promise<void> {
    const tell = (address: string) => this.#client.invokeOneway(address, request, timeoutMs).catch(() => {});
    const addresses = new Set(await this.#read());
    const leader = this.#leader;
    if (leader !== null) addresses.add(leader);
    const sends = new Map(Array.from(addresses, (address) => [address, tell(address)]));
    if (leader !== null) await sends.get(leader);
  }

  #forget(leader: string): void {
    if (this.#leader === leader) this.#leader = null;
  }

  async #askWhoLeads(address: string): Promise<string | null> {
    const answer = await this.#client.invoke(address, { code: controllerGetMetadataInfo.code }, this.#timeoutMs);
    return decodeHeader(controllerGetMetadataInfo.response, answer.extFields).controllerLeaderAddress;
  }

  /** Returns the cached addresses, refreshing them in the background. Waits for DNS only while there are none. */
  async #read(): Promise<readonly string[]> {
    const { controllerAddr, fetchControllerAddrByDnsLookup } = this.#config();
    if (this.#clock.nowMs() - this.#readMs >= addressRefreshMs(this.#config()) || this.#addresses.length === 0) {
      if (!fetchControllerAddrByDnsLookup) this.#keep(splitAddressesUntrimmed(controllerAddr));
      else this.#reading ??= this.#lookUp(controllerAddr).finally(() => (this.#reading = null));
    }
    if (this.#addresses.length === 0) await this.#reading;
    return this.#addresses;
  }

  #keep(addresses: readonly string[]): void {
    this.#addresses = addresses;
    this.#readMs = this.#clock.nowMs();
  }

  /**
   * Looks up the controllers' addresses in DNS. As in Apache RocketMQ, `name` must be a single `host:port`; a list
   * fails to resolve.
   */
  async #lookUp(name: string): Promise<void> {
    try {
      await failpointAsync('look-up-controllers');
      this.#keep(await this.#resolve(name));
    } catch (thrown) {
      // Keep the previous list: a DNS failure must not cut the broker off from its controllers.
      this.#log.warn({ controllers: name, error: errorText(thrown) }, 'The controllers cannot be looked up');
    }
  }

  async #resolve(name: string): Promise<string[]> {
    const { host, port } = directAddressBook.dial(name);
    return (await this.#lookup(host)).map((address) => `${address}:${port}`);
  }
}

/** Resolves a host name to all its IPv4 addresses. Rejects on failure. */
export type DnsLookup = (host: string) => Promise<readonly string[]>;

async function everyAddressOf(host: string): Promise<string[]> {
  return (await dns.lookup(host, { all: true, family: 4 })).map(({ address }) => address);
}

/**
 * Returns the most frequent answer. Resolves as soon as a majority agrees, so that an unresponsive controller causes no
 * delay. Otherwise waits for all answers, and even a single vote suffices.
 */
export function mostFrequentAnswer(answers: readonly Promise<string | null>[]): Promise<string | null> {
  const votes = new Map<string, number>();
  let open = answers.length;
  return new Promise((done) => {
    const counted = (name: string | null) => {
      open--;
      const count = name === null ? 0 : (votes.get(name) ?? 0) + 1;
      if (name !== null) votes.set(name, count);
      if (count * 2 > answers.length) done(name);
      else if (open === 0) done([...votes].sort(([, a], [, b]) => b - a)[0]?.[0] ?? null);
    };
    if (open === 0) done(null);
    for (const answer of answers) answer.then(counted, () => counted(null));
  });
}
