import { splitAddressesUntrimmed } from '../../base/address.ts';
import { errorText } from '../../base/errors.ts';
import type { Log } from '../../base/log.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import type { RemotingClient } from '../../remoting/types.ts';
import { groupMembersAt } from '../registration/group-members.ts';
import { queueLockKey, type LockRequest, type MessageQueue, type QueueLocks, readLockedQueues } from './queue-locks.ts';

const memberTimeoutMs = 1000;

export interface QuorumQueueLocksOptions {
  readonly config: () => BrokerConfig;
  readonly locks: QueueLocks;
  readonly brokerAddress: string;
  readonly remotingClient: RemotingClient;
  readonly log: Log;
}

/**
 * Queue locks with `lockInStrictMode`. A lock needs a majority of `totalReplicas`, so that two clients cannot hold the
 * same queue during a network partition. Without that setting, a master in controller mode passes each request on to
 * its slaves and does not wait for them, so that a successor knows the owners.
 */
export class QuorumQueueLocks {
  readonly #options: QuorumQueueLocksOptions;
  /** The other replicas' addresses, as last reported by a NameServer. */
  #others: readonly string[] = [];
  /** By the time this resolves, the other replicas have been sent every request that is passed on. */
  #passedOn: Promise<void> = Promise.resolve();

  constructor(options: QuorumQueueLocksOptions) {
    this.#options = options;
  }

  /** Locks or renews the queues on every reachable replica, and returns the queues that a majority granted. */
  async lock(request: LockRequest): Promise<readonly MessageQueue[]> {
    const { config, locks } = this.#options;
    const lockedHere = locks.lock(request);
    this.#passOn(RequestCode.LOCK_BATCH_MQ, { ...request, mqSet: lockedHere });
    const majority = Math.floor(config().totalReplicas / 2) + 1;
    if (request.onlyThisBroker || !config().lockInStrictMode || majority <= 1 || lockedHere.length === 0)
      return lockedHere;
    const body = bodyOf({ ...request, mqSet: lockedHere });
    const granted = await Promise.all((await this.#members()).map((address) => this.#lockAt(address, body)));
    return lockedHere.filter((queue) => {
      const key = queueLockKey(queue);
      return 1 + granted.filter((keys) => keys.has(key)).length >= majority;
    });
  }

  async unlock(request: LockRequest): Promise<void> {
    const { config, locks, remotingClient } = this.#options;
    locks.unlock(request);
    this.#passOn(RequestCode.UNLOCK_BATCH_MQ, request);
    if (request.onlyThisBroker || !config().lockInStrictMode || config().totalReplicas <= 1) return;
    const unlock = { code: RequestCode.UNLOCK_BATCH_MQ, body: bodyOf(request) };
    // Ignore failures: the lock expires after a minute anyway.
    const unlockRequests = (await this.#members()).map((address) =>
      remotingClient.invoke(address, unlock, memberTimeoutMs),
    );
    await Promise.allSettled(unlockRequests);
  }

  #passOn(code: number, request: LockRequest): void {
    const { config, remotingClient } = this.#options;
    const { enableControllerMode, lockInStrictMode } = config();
    if (!enableControllerMode || lockInStrictMode || request.onlyThisBroker || request.mqSet.length === 0) return;
    const copy = { code, body: bodyOf(request) };
    // Keep the order, because a lock that overtook its release would block the queue for a minute after a failover.
    this.#passedOn = Promise.all([this.#members(), this.#passedOn]).then(([members]) => {
      for (const address of members) remotingClient.invoke(address, copy, memberTimeoutMs).catch(() => undefined);
    });
  }

  /** Returns the keys of the queues that one replica grants, or none if it fails. */
  async #lockAt(address: string, body: Buffer): Promise<ReadonlySet<string>> {
    const { remotingClient, log } = this.#options;
    try {
      const answer = await remotingClient.invoke(address, { code: RequestCode.LOCK_BATCH_MQ, body }, memberTimeoutMs);
      if (answer.code === ResponseCode.SUCCESS) return new Set(readLockedQueues(answer.body).map(queueLockKey));
      log.warn({ member: address, code: answer.code, remark: answer.remark }, 'member refused to lock queues');
    } catch (thrown) {
      log.warn({ member: address, reason: errorText(thrown) }, 'member did not lock queues');
    }
    return new Set();
  }

  /** The other replicas' addresses. Falls back to the last known ones if no NameServer responds. */
  async #members(): Promise<readonly string[]> {
    const { config, brokerAddress } = this.#options;
    const asked = splitAddressesUntrimmed(config().namesrvAddr).map(async (address) => {
      const listed = await groupMembersAt(this.#options, address, memberTimeoutMs);
      const members = Array.from(listed?.values() ?? []);
      // Reject a response that does not list this broker, and wait for another NameServer: one that has just started
      // knows no brokers yet.
      if (!members.includes(brokerAddress)) throw new Error(`${address} does not know this broker`);
      return members;
    });
    const known = await Promise.any(asked).catch(() => null);
    if (known !== null) this.#others = known.filter((address) => address !== brokerAddress);
    return this.#others;
  }
}

function bodyOf({ clientId, consumerGroup, mqSet }: LockRequest): Buffer {
  return Buffer.from(writeFastjson({ clientId, consumerGroup, mqSet, onlyThisBroker: true }));
}
