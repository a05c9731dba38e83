import { errorText } from '../base/errors.ts';
import type { Log } from '../base/log.ts';
import { notifyBrokerRoleChanged } from '../remoting/commands/controller/notify-broker-role-changed.ts';
import { encodeHeader } from '../remoting/header.ts';
import { encodeSyncStateSet } from '../remoting/bodies/sync-state-set.ts';
import type { RemotingClient, RequestInit } from '../remoting/types.ts';
import type { BrokerGroupState } from './state/replicas.ts';

interface PendingNotification {
  readonly masterEpoch: number;
  readonly request: RequestInit;
}

const timeoutMs = 3000;

/**
 * Notifies brokers of a new master with a one-way NOTIFY_BROKER_ROLE_CHANGED (1008). A broker that misses the
 * notification learns of the change by polling. Each address has at most one notification in flight and one queued. A
 * notification with a newer master epoch replaces the queued one.
 */
export class RoleNotifier {
  readonly #client: Pick<RemotingClient, 'invokeOneway'>;
  readonly #log: Log;
  readonly #waiting = new Map<string, PendingNotification>();
  readonly #sending = new Set<string>();

  constructor(client: Pick<RemotingClient, 'invokeOneway'>, log: Log) {
    this.#client = client;
    this.#log = log;
  }

  /**
   * Sends the group's current master and SyncStateSet to its brokers.
   * @param addresses the addresses of the group's live brokers
   */
  notify(set: BrokerGroupState, addresses: readonly string[]): void {
    const { masterBrokerId, masterEpoch, syncStateSetEpoch } = set;
    const masterAddress = masterBrokerId === null ? null : set.brokers.get(masterBrokerId)?.address;
    const header = { masterAddress, masterEpoch, syncStateSetEpoch, masterBrokerId };
    const request: RequestInit = {
      code: notifyBrokerRoleChanged.code,
      extFields: encodeHeader(notifyBrokerRoleChanged.request, header),
      body: encodeSyncStateSet(set),
    };
    for (const address of addresses) {
      const waiting = this.#waiting.get(address);
      if (waiting !== undefined && waiting.masterEpoch >= masterEpoch) continue;
      this.#waiting.set(address, { masterEpoch, request });
      if (!this.#sending.has(address)) void this.#send(address);
    }
  }

  async #send(address: string): Promise<void> {
    this.#sending.add(address);
    for (let next = this.#waiting.get(address); next !== undefined; next = this.#waiting.get(address)) {
      this.#waiting.delete(address);
      try {
        await this.#client.invokeOneway(address, next.request, timeoutMs);
      } catch (thrown) {
        this.#log.warn({ address, masterEpoch: next.masterEpoch, reason: errorText(thrown) }, 'broker not notified');
      }
    }
    this.#sending.delete(address);
  }
}
