import { setTimeout as delay } from 'node:timers/promises';
import { type AddressBook, directAddressBook } from '../../../reference-impl/base/address.ts';
import { assert, AssertionFailure } from '../../../reference-impl/base/assert.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { createRemotingClient } from '../../../reference-impl/remoting/client.ts';
import type { Account, ClientTls, RemotingClient } from '../../../reference-impl/remoting/types.ts';
import { isReadOnlyRequest } from './requests.ts';
import { withHandshakeTimeout } from './tls-deadline.ts';

export interface ReadOnlyClientOptions {
  /** The account that signs requests, or null to leave them unsigned. */
  readonly account: Account | null;
  readonly tls: ClientTls | null;
  /** The maximum number of requests per second, across all servers. Default: 50. */
  readonly perSecond?: number;
  /** Response timeout. Default 5000. */
  readonly answerMs?: number;
  readonly addressBook?: AddressBook;
  /** Source address of connections. Default: chosen by the operating system. */
  readonly localAddress?: string;
}

/**
 * The client through which all requests to a user's servers go. It sends only the requests listed in `requests.ts`,
 * only to addresses passed to `admit`, one at a time to each server, and at a limited rate.
 */
export class ReadOnlyClient implements AsyncDisposable {
  /** The restricted client to pass to the calls in `reference-impl/client`. */
  readonly remoting: RemotingClient;
  readonly #client: RemotingClient;
  readonly #admitted = new Set<string>();
  /** For each server address, a promise that settles when its last queued request completes. */
  readonly #requestQueues = new Map<string, Promise<unknown>>();
  /** The `MQVersion` in each server's responses. */
  readonly #versions = new Map<string, number>();
  readonly #connectionIds = new Map<string, number>();
  readonly #gapMs: number;
  #nextMs = 0;

  constructor({
    account,
    tls,
    perSecond = 50,
    answerMs = 5000,
    addressBook = directAddressBook,
    localAddress,
  }: ReadOnlyClientOptions) {
    this.#gapMs = 1000 / perSecond;
    const connectTimeoutMs = Math.min(3000, answerMs);
    const clientOptions = { release: 'new', log: silentLog, addressBook, account, localAddress } as const;
    this.#client = createRemotingClient({
      ...clientOptions,
      connectTimeoutMs,
      tls: tls && withHandshakeTimeout(tls, connectTimeoutMs),
    });
    const refuse = () => Promise.reject(new AssertionFailure('one-way requests are not allowed'));
    this.remoting = {
      ...this.#client,
      connect: refuse,
      invokeOneway: refuse,
      invoke: async (address, request, timeoutMs) => {
        assert(isReadOnlyRequest(request.code), `request ${request.code} is not a read-only request`);
        assert(this.#admitted.has(address), `neither the user nor the cluster named ${address}`);
        return await this.#enqueueRequest(address, async () => {
          const limitMs = Math.min(timeoutMs, answerMs);
          const { id } = await this.#client.connect(address, limitMs);
          const answer = await this.#client.invoke(address, request, limitMs);
          this.#connectionIds.set(address, id);
          this.#versions.set(address, answer.version);
          return answer;
        });
      },
    };
  }

  /** Allows requests to addresses that the user typed or that a server of the cluster reported. */
  admit(addresses: Iterable<string>): void {
    for (const address of addresses) this.#admitted.add(address);
  }

  /** The server's `MQVersion`; undefined before its first response. */
  versionOf(address: string): number | undefined {
    return this.#versions.get(address);
  }

  /** The id of the connection that carried the last response. While it is unchanged, the server has not restarted. */
  connectionIdOf(address: string): number | undefined {
    return this.#connectionIds.get(address);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
  }

  #enqueueRequest<T>(address: string, ask: () => Promise<T>): Promise<T> {
    const before = this.#requestQueues.get(address) ?? Promise.resolve();
    const turn = before.then(async () => {
      const atMs = Math.max(performance.now(), this.#nextMs);
      this.#nextMs = atMs + this.#gapMs;
      // A timer can expire a few ms early.
      while (performance.now() < atMs) await delay(atMs - performance.now());
      return await ask();
    });
    this.#requestQueues.set(
      address,
      turn.catch(() => undefined),
    );
    return turn;
  }
}
