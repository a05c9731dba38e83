import type { Clock, Timer } from '../../base/clock.ts';
import type { Release } from '../../base/release.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { notifyConsumerIdsChanged } from '../../remoting/commands/consume/notify-consumer-ids-changed.ts';
import { encodeHeader } from '../../remoting/header.ts';
import type { Connection } from '../../remoting/types.ts';
import { channelScanIntervalMs, type ClientIdentity } from './channel.ts';
import { type ConsumerGroup, ConsumerRegistry } from './consumer-registry.ts';
import type { ConsumerData, ClientHeartbeat } from './heartbeat.ts';
import { ProducerRegistry } from './producer-registry.ts';
import { RequestedSubscriptions } from './requested-subscriptions.ts';
import type { SubscriptionData } from './subscription.ts';

type ClientsConfig = Pick<
  BrokerConfig,
  | 'channelExpiredTimeout'
  | 'enableRegisterProducer'
  | 'notifyConsumerIdsChangedEnable'
  | 'realTimeNotifyConsumerChange'
  | 'rejectTransactionMessage'
  | 'subscriptionExpiredTimeout'
>;

/** Interval of batched change notifications, with `realTimeNotifyConsumerChange=false`. */
const batchedNotificationIntervalMs = 15_000;

/** The fields of a V2 heartbeat that apply to all subscriptions in it. */
type HeartbeatV2Fields = Pick<ClientHeartbeat, 'fingerprint' | 'withoutSub'>;

/** Tracks online clients, and notifies consumers when their group changes. */
export class Clients {
  readonly consumers = new ConsumerRegistry();
  readonly producers: ProducerRegistry;
  readonly requested = new RequestedSubscriptions();
  readonly #release: Release;
  readonly #clock: Clock;
  /**
   * Returns whether a group's members are notified when a consumer joins or unregisters. They are always notified of a
   * lost connection.
   */
  readonly #notifies: (group: string) => boolean;
  readonly #config: () => ClientsConfig;
  readonly #watched = new WeakSet<Connection>();
  /** The subscription fingerprint of each group's last heartbeat. */
  readonly #fingerprints = new Map<string, number>();
  /** Groups with a pending batched notification. */
  readonly #changed = new Set<string>();
  #groupLeft: (group: string) => void = () => {};
  #timers: readonly Timer[] = [];

  constructor(release: Release, clock: Clock, notifies: (group: string) => boolean, config: () => ClientsConfig) {
    this.#config = config;
    this.#release = release;
    this.#clock = clock;
    this.#notifies = notifies;
    this.producers = new ProducerRegistry(release);
  }

  onGroupLeft(listener: (group: string) => void): void {
    this.#groupLeft = listener;
  }

  start(): void {
    this.#timers = [
      this.#clock.every(channelScanIntervalMs, () => this.#closeExpired()),
      this.#clock.every(batchedNotificationIntervalMs, () => this.#sendBatchedNotifications()),
    ];
  }

  stop(): void {
    for (const timer of this.#timers) timer.cancel();
  }

  /** A group's subscription to a topic, from its heartbeats or else from its recent requests. */
  subscriptionOf(group: string, topic: string): SubscriptionData | undefined {
    return this.consumers.get(group)?.subscriptions.get(topic) ?? this.requested.get(group, topic);
  }

  isUnsubscribed(group: string, topic: string): boolean {
    const count = this.consumers.get(group)?.subscriptions.size ?? 0;
    return count > 0 && this.subscriptionOf(group, topic) === undefined;
  }

  /**
   * Registers one consumer group of a heartbeat. Returns whether the client must send its subscriptions in its next
   * heartbeat. Unlike Apache RocketMQ, this also returns true if the broker does not have the subscriptions, as after a
   * restart.
   */
  registerConsumer(
    data: ConsumerData,
    identity: ClientIdentity,
    { withoutSub, fingerprint }: HeartbeatV2Fields,
  ): boolean {
    const { groupName } = data;
    const known = this.#fingerprints.get(groupName) ?? fingerprint;
    this.#fingerprints.set(groupName, fingerprint);
    const isMissing = withoutSub && this.consumers.get(groupName) === undefined;
    this.#watch(identity.connection);
    const changed = this.consumers.register(data, identity, withoutSub, this.#clock.nowMs());
    if (changed && this.#notifies(groupName)) this.#notify(groupName);
    return fingerprint === 0 || known !== fingerprint || isMissing;
  }

  /**
   * Registers or renews a producer. In release 5, a new producer is not added if `enableRegisterProducer` is off and
   * `rejectTransactionMessage` is on.
   */
  registerProducer(group: string, identity: ClientIdentity): void {
    const { enableRegisterProducer, rejectTransactionMessage } = this.#config();
    const mayJoin = this.#release === 'old' || enableRegisterProducer || !rejectTransactionMessage;
    this.#watch(identity.connection);
    this.producers.register(group, identity, this.#clock.nowMs(), mayJoin);
  }

  /** Removes a consumer from a group. The remaining members are notified even if the client was not a member. */
  unregisterConsumer(group: string, connection: Connection): void {
    const wasMember = this.consumers.unregister(group, connection);
    if (this.consumers.get(group) === undefined) {
      if (wasMember) this.#groupLeft(group);
    } else if (this.#notifies(group)) this.#notify(group);
  }

  #watch(connection: Connection): void {
    if (this.#watched.has(connection)) return;
    this.#watched.add(connection);
    connection.onClose(() => {
      this.producers.drop(connection);
      for (const group of this.consumers.drop(connection)) {
        if (this.consumers.get(group) === undefined) this.#groupLeft(group);
        else this.#notify(group);
      }
    });
  }

  /**
   * Notifies all members of a group that it has changed, including the member that caused the change. Release 5 does
   * not notify broadcasting groups.
   */
  #notify(name: string): void {
    const group = this.consumers.get(name)!;
    if (this.#release === 'new' && !this.#config().realTimeNotifyConsumerChange) this.#changed.add(name);
    else this.#sendChangeNotification(group);
  }

  #sendBatchedNotifications(): void {
    const groups = [...this.#changed].map((name) => this.consumers.get(name));
    this.#changed.clear();
    for (const group of groups) if (group !== undefined) this.#sendChangeNotification(group);
  }

  #sendChangeNotification(group: ConsumerGroup): void {
    if (!this.#config().notifyConsumerIdsChangedEnable) return;
    if (this.#release === 'new' && group.messageModel === 'BROADCASTING') return;
    const { code, request } = notifyConsumerIdsChanged;
    const extFields = encodeHeader(request, { consumerGroup: group.groupName });
    for (const connection of group.channels.keys()) connection.oneway({ code, extFields });
  }

  #closeExpired(): void {
    const { channelExpiredTimeout, subscriptionExpiredTimeout } = this.#config();
    this.requested.expire(this.#clock.nowMs() - subscriptionExpiredTimeout);
    const sinceMs = this.#clock.nowMs() - channelExpiredTimeout;
    for (const connection of [...this.consumers.expired(sinceMs), ...this.producers.expired(sinceMs)])
      connection.close();
  }
}
