import { dataViewOf } from '../../base/bytes.ts';
import type { Timer } from '../../base/clock.ts';
import { physicalOffsetOf } from '../../message/record.ts';
import type { Connection } from '../../remoting/types.ts';
import { type Broker, isSlave } from '../broker.ts';
import type { BrokerService } from '../service.ts';
import { isAssumedInMemory } from './pull-answer.ts';
import type { PullRequest } from './pull-request.ts';

/** The `RequestSource` of a pull that a Proxy sends for a broadcasting consumer. */
const PROXY_FOR_BROADCAST = 1;
const commitMs = 5000;

/** One broadcasting consumer's offsets in one topic. */
interface ConsumerPosition {
  readonly topic: string;
  readonly group: string;
  readonly clientId: string;
  fromProxy: boolean;
  readonly offsets: Map<number, number>;
  /** The time of the last pull, in ms since the epoch. */
  atMs: number;
}

/**
 * Remembers each broadcasting consumer's offsets, so that the consumer can resume after switching between a Proxy and a
 * direct connection. A direct consumer stores its offsets itself; a consumer behind a Proxy does not. A new consumer
 * behind a Proxy starts at the offset of the group's slowest consumer, which is committed under the group
 * `<group>@broadcast`.
 */
export class BroadcastOffsets implements BrokerService {
  readonly handlers = {};
  readonly #broker: Broker;
  /** The consumers' positions, keyed by `<topic>@<group>` and then by client id. */
  readonly #positions = new Map<string, Map<string, ConsumerPosition>>();
  #timer: Timer | undefined;

  constructor(broker: Broker) {
    this.#broker = broker;
  }

  start(): void {
    this.#timer = this.#broker.clock.every(commitMs, () => this.#commit());
  }

  stop(): void {
    this.#timer?.cancel();
  }

  persist(): void {}

  /** The offset to redirect a broadcasting consumer to, or null if the pull needs no redirection. */
  startOf(pull: PullRequest, connection: Connection): number | null {
    const clientId = this.#broadcaster(pull, connection);
    if (clientId === null) return null;
    const fromProxy = pull.requestSource === PROXY_FOR_BROADCAST;
    const known = this.#positions.get(keyOf(pull))?.get(clientId);
    const knowsPlace = (known?.fromProxy ?? fromProxy) === fromProxy;
    if (knowsPlace && (!fromProxy || pull.queueOffset >= 0)) return null;
    return known?.offsets.get(pull.queueId) ?? this.#firstOffset(pull);
  }

  pulled(pull: PullRequest, connection: Connection, offset: number): void {
    const clientId = this.#broadcaster(pull, connection);
    if (clientId === null) return;
    const { topic, consumerGroup: group, queueId } = pull;
    const places = this.#positions.get(keyOf(pull)) ?? new Map<string, ConsumerPosition>();
    const fromProxy = pull.requestSource === PROXY_FOR_BROADCAST;
    const place = places.get(clientId) ?? { topic, group, clientId, fromProxy, offsets: new Map(), atMs: 0 };
    place.fromProxy = fromProxy;
    place.atMs = this.#broker.clock.nowMs();
    place.offsets.set(queueId, Math.max(offset, place.offsets.get(queueId) ?? 0));
    places.set(clientId, place);
    this.#positions.set(keyOf(pull), places);
  }

  /** The client id of a broadcasting pull, or null for other pulls. */
  #broadcaster(pull: PullRequest, connection: Connection): string | null {
    if (this.#broker.release === 'old' || !this.#broker.config.enableBroadcastOffsetStore) return null;
    if (pull.requestSource === PROXY_FOR_BROADCAST) return pull.proxyFrowardClientId;
    const group = this.#broker.clients.consumers.get(pull.consumerGroup);
    if (group?.messageModel !== 'BROADCASTING' || group.consumeType !== 'CONSUME_PASSIVELY') return null;
    return group.channels.get(connection)?.clientId ?? null;
  }

  /**
   * Returns the offset at which a new consumer starts: the group's committed offset if there is one, else 0 if the
   * first message is still in memory, else the end of the queue.
   */
  #firstOffset({ topic, consumerGroup, queueId }: PullRequest): number {
    const { offsets, store } = this.#broker;
    const committed = offsets.query(broadcastGroup(consumerGroup), topic, queueId);
    if (committed >= 0) return committed;
    const [first] =
      store.minOffsetInQueue(topic, queueId) > 0 ? [] : store.getMessages(topic, queueId, 0, 1, null).records;
    const isYoung = first !== undefined && isAssumedInMemory(this.#broker, physicalOffsetOf(dataViewOf(first), 0));
    return isYoung ? 0 : store.maxOffsetInQueue(topic, queueId);
  }

  /** Commits each group's slowest offsets, and drops expired consumers. */
  #commit(): void {
    const { offsets, config, clock } = this.#broker;
    const slowest = new Map<string, ConsumerPosition>();
    for (const [key, places] of this.#positions) {
      for (const [clientId, place] of places) {
        const silentMs = clock.nowMs() - place.atMs;
        const isOnline = this.#isOnline(place);
        const keptSeconds = isOnline ? config.broadcastOffsetExpireMaxSecond : config.broadcastOffsetExpireSecond;
        if (isOnline || silentMs < keptSeconds * 1000) takeSlowest(slowest, key, place);
        if (silentMs >= keptSeconds * 1000) places.delete(clientId);
      }
      if (places.size === 0) this.#positions.delete(key);
    }
    // A slave commits nothing, because it copies these offsets from its master.
    if (isSlave(this.#broker)) return;
    for (const { topic, group, offsets: queues } of slowest.values()) {
      for (const [queueId, offset] of queues) offsets.commit(broadcastGroup(group), topic, queueId, offset);
    }
  }

  #isOnline({ group, clientId }: ConsumerPosition): boolean {
    const channels = this.#broker.clients.consumers.get(group)?.channels ?? new Map();
    return [...channels.values()].some((channel) => channel.clientId === clientId);
  }
}

function takeSlowest(slowest: Map<string, ConsumerPosition>, key: string, place: ConsumerPosition): void {
  const known = slowest.get(key) ?? { ...place, offsets: new Map(place.offsets) };
  for (const [queueId, offset] of place.offsets) {
    known.offsets.set(queueId, Math.min(offset, known.offsets.get(queueId) ?? offset));
  }
  slowest.set(key, known);
}

const keyOf = ({ topic, consumerGroup }: PullRequest) => `${topic}@${consumerGroup}`;
const broadcastGroup = (group: string) => `${group}@broadcast`;
