import { type Clock, systemClock } from '../base/clock.ts';
import { SwitchlabError } from '../base/errors.ts';
import type { StoredMessage } from '../message/types.ts';
import { MASTER_ID } from '../remoting/bodies/broker-data.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { ResponseCode } from '../remoting/codes.ts';
import { queryConsumerOffset } from '../remoting/commands/offsets/query-consumer-offset.ts';
import { updateConsumerOffset } from '../remoting/commands/offsets/update-consumer-offset.ts';
import { required } from '../remoting/header.ts';
import { callCommand } from './call.ts';
import { consumerHeartbeat } from './heartbeat.ts';
import { joinGroup } from './membership.ts';
import { createNamesrvCalls } from './namesrv-calls.ts';
import type { BaseClientOptions } from './operator.ts';
import { pullMessages, type PullResult } from './pull.ts';
import { brokerAddressInRoute, type MessageQueue, readableQueues } from './queues.ts';
import { refusalCode } from './refused.ts';
import { createRouteCache } from './route-cache.ts';

export interface ConsumerOptions extends BaseClientOptions {
  readonly consumerGroup: string;
  readonly topic: string;
  /** How often the route is refreshed, in ms. Apache RocketMQ's default is 30000. */
  readonly pollNameServerInterval: number;
  /**
   * How often heartbeats are sent, in ms. Apache RocketMQ's default is 30000, and brokers expire a client after 120000.
   */
  readonly heartbeatBrokerInterval: number;
  /** The broker to read from in each group. Defaults to the master. */
  readonly brokerId?: number;
  readonly clock?: Clock;
}

export interface PollResult {
  readonly address: string;
  readonly messages: readonly StoredMessage[];
  /** The consumer's new position, which moves backwards if the broker has lost messages. */
  readonly nextBeginOffset: number;
  readonly pullStatus: PullResult['pullStatus'];
}

/** A pull consumer without rebalancing, whose caller assigns the queues. */
export interface Consumer extends AsyncDisposable {
  /** The topic's readable queues, according to the cached route. */
  queues(): Promise<readonly MessageQueue[]>;
  seek(queue: MessageQueue, queueOffset: number): void;
  /**
   * Pulls once and advances the position. The first poll starts at the committed offset, or else at 0. Throws
   * CONSUMER_NO_BROKER if the route lacks the broker, and `RefusedError`.
   * @param suspendTimeoutMillis how long the broker may wait for a message
   */
  poll(queue: MessageQueue, suspendTimeoutMillis: number): Promise<PollResult>;
  /** Discards the position, so that the next poll starts at the committed offset. */
  forget(queue: MessageQueue): void;
  /**
   * Commits the queue's position.
   * @param address defaults to the broker in the route
   */
  commit(queue: MessageQueue, address?: string): Promise<void>;
  /**
   * The committed offset, or null if there is none.
   * @param address defaults to the broker in the route
   */
  committed(queue: MessageQueue, address?: string): Promise<number | null>;
  /** Unregisters from every broker that received a heartbeat. */
  close(): Promise<void>;
}

let clients = 0;

/**
 * Creates a consumer. Resolves after sending a heartbeat to every broker of the topic; an unreachable broker is only
 * logged.
 */
export async function createConsumer(options: ConsumerOptions): Promise<Consumer> {
  const { release, log, consumerGroup, topic, brokerId = MASTER_ID, clock = systemClock } = options;
  const remoting = createRemotingClient(options);
  const namesrv = createNamesrvCalls(remoting, options.namesrvAddrs);
  const { pollNameServerInterval } = options;
  const routes = createRouteCache(namesrv, { log, clock, pollNameServerInterval });
  const clientId = `127.0.0.1@${process.pid}#${clients++}`;
  const beat = consumerHeartbeat({ clientId, consumerGroup, topic, subVersion: clock.nowMs() }, release);
  const positions = new Map<string, number>();

  async function brokers(): Promise<string[]> {
    const route = await routes.route(topic);
    return (route?.brokerDatas ?? []).flatMap((data) => Array.from(data.brokerAddrs.values()));
  }

  async function addressOf(queue: MessageQueue): Promise<string> {
    const asks = [() => routes.route(topic), () => routes.refresh(topic)];
    for (const ask of asks) {
      const route = await ask();
      const address = route === null ? null : brokerAddressInRoute(route, queue.brokerName, brokerId);
      if (address !== null) return address;
    }
    const text = `Topic ${topic} has no broker ${brokerId} of ${queue.brokerName} in its route.`;
    throw new SwitchlabError('CONSUMER_NO_BROKER', text);
  }

  async function committed(queue: MessageQueue, address?: string): Promise<number | null> {
    const request = { consumerGroup, topic, queueId: queue.queueId };
    try {
      const { header } = await callCommand(remoting, address ?? (await addressOf(queue)), queryConsumerOffset, request);
      return required(header.offset, 'offset');
    } catch (thrown) {
      if (refusalCode(thrown) === ResponseCode.QUERY_NOT_FOUND) return null;
      throw thrown;
    }
  }

  async function poll(queue: MessageQueue, suspendTimeoutMillis: number): Promise<PollResult> {
    const name = nameOf(queue);
    const queueOffset = positions.get(name) ?? (await committed(queue)) ?? 0;
    const address = await addressOf(queue);
    const request = { consumerGroup, topic, queueId: queue.queueId, queueOffset, maxMsgNums: 32, suspendTimeoutMillis };
    const { messages, nextBeginOffset, pullStatus } = await pullMessages(remoting, address, request);
    positions.set(name, nextBeginOffset);
    return { address, messages, nextBeginOffset, pullStatus };
  }

  async function close(): Promise<void> {
    routes.stop();
    await membership.leave();
    await remoting.close();
  }

  const { heartbeatBrokerInterval } = options;
  const member = { clientID: clientId, consumerGroup };
  const membership = await joinGroup({ remoting, log, clock, beat, heartbeatBrokerInterval, brokers, member });

  return {
    async queues() {
      const route = await routes.route(topic);
      return route === null ? [] : readableQueues(topic, route);
    },
    seek: (queue, queueOffset) => positions.set(nameOf(queue), queueOffset),
    forget: (queue) => positions.delete(nameOf(queue)),
    poll,
    async commit(queue, address) {
      const commitOffset = positions.get(nameOf(queue));
      if (commitOffset === undefined) return;
      const request = { consumerGroup, topic, queueId: queue.queueId, commitOffset };
      await callCommand(remoting, address ?? (await addressOf(queue)), updateConsumerOffset, request);
    },
    committed,
    close,
    [Symbol.asyncDispose]: close,
  };
}

function nameOf(queue: MessageQueue): string {
  return `${queue.brokerName}/${queue.queueId}`;
}
