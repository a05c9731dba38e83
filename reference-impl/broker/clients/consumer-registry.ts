import type { Connection } from '../../remoting/types.ts';
import { type ClientChannel, type ClientIdentity, renewChannel } from './channel.ts';
import type { ConsumerData } from './heartbeat.ts';
import type { SubscriptionData } from './subscription.ts';

export interface ConsumerGroup {
  readonly groupName: string;
  consumeType: string;
  messageModel: string;
  consumeFromWhere: string;
  readonly channels: Map<Connection, ClientChannel>;
  readonly subscriptions: Map<string, SubscriptionData>;
}

/** Online consumers, by group. A group exists only while it has a member. */
export class ConsumerRegistry {
  readonly #groups = new Map<string, ConsumerGroup>();

  get(group: string): ConsumerGroup | undefined {
    return this.#groups.get(group);
  }

  all(): IterableIterator<ConsumerGroup> {
    return this.#groups.values();
  }

  /**
   * Registers one group of a heartbeat. Returns true if its members or topics changed.
   * @param withoutSub the heartbeat omits the subscriptions, so keep the known ones
   */
  register(data: ConsumerData, identity: ClientIdentity, withoutSub: boolean, nowMs: number): boolean {
    const group = this.#open(data);
    group.consumeType = data.consumeType;
    group.messageModel = data.messageModel;
    group.consumeFromWhere = data.consumeFromWhere;
    const joined = renewChannel(group.channels, identity, nowMs);
    const resubscribed = !withoutSub && replaceSubscriptions(group.subscriptions, data.subscriptions);
    return joined || resubscribed;
  }

  /** Removes a client from a group. Returns true if the client was a member. */
  unregister(group: string, connection: Connection): boolean {
    const known = this.#groups.get(group);
    if (known === undefined || !known.channels.delete(connection)) return false;
    if (known.channels.size === 0) this.#groups.delete(group);
    return true;
  }

  /** Removes a closed connection from all groups, and returns those groups. */
  drop(connection: Connection): string[] {
    const left = [...this.#groups.keys()].filter((group) => this.#groups.get(group)!.channels.has(connection));
    for (const group of left) this.unregister(group, connection);
    return left;
  }

  expired(sinceMs: number): Connection[] {
    return expiredConnections(this.#groups.values(), sinceMs);
  }

  #open(data: ConsumerData): ConsumerGroup {
    const known = this.#groups.get(data.groupName);
    if (known !== undefined) return known;
    const { groupName, consumeType, messageModel, consumeFromWhere } = data;
    const group = {
      groupName,
      consumeType,
      messageModel,
      consumeFromWhere,
      channels: new Map(),
      subscriptions: new Map(),
    };
    this.#groups.set(groupName, group);
    return group;
  }
}

export function expiredConnections(
  groups: Iterable<{ channels: Map<Connection, ClientChannel> }>,
  sinceMs: number,
): Connection[] {
  return Array.from(groups, ({ channels }) => [...channels.values()])
    .flat()
    .filter((channel) => channel.lastUpdateMs < sinceMs)
    .map((channel) => channel.connection);
}

/**
 * Keeps the higher `subVersion` per topic, and drops topics not in `given`. Returns true if the set of topics changed.
 */
function replaceSubscriptions(known: Map<string, SubscriptionData>, given: readonly SubscriptionData[]): boolean {
  let changed = false;
  for (const subscription of given) {
    const old = known.get(subscription.topic);
    if (old !== undefined && old.subVersion >= subscription.subVersion) continue;
    if (old === undefined) changed = true;
    known.set(subscription.topic, subscription);
  }
  const topics = new Set(given.map((subscription) => subscription.topic));
  for (const topic of known.keys()) {
    if (topics.has(topic)) continue;
    known.delete(topic);
    changed = true;
  }
  return changed;
}
