import { systemClock } from '../base/clock.ts';
import { createUniqKeyGenerator } from '../message/ids.ts';
import { MASTER_ID } from '../remoting/bodies/broker-data.ts';
import { createRemotingClient } from '../remoting/client.ts';
import type { Connection, RemotingClient, RequestInit, SerializeType } from '../remoting/types.ts';
import { createNamesrvCalls } from './namesrv-calls.ts';
import type { BaseClientOptions } from './operator.ts';
import { brokerAddressInRoute, type MessageQueue, writableQueues } from './queues.ts';
import { createRouteCache, type RouteCache } from './route-cache.ts';
import {
  ClientErrorCode,
  outcomeOfResponse,
  outcomeOfFailure,
  refusedSendOutcome,
  type SendOutcome,
  type SendTarget,
} from './send-outcome.ts';
import { type MessageInit, buildSendBatchRequest, buildSendRequest } from './send-request.ts';

export interface ProducerOptions extends BaseClientOptions {
  readonly producerGroup: string;
  /** The timeout of one send in ms. Apache RocketMQ's default is 3000. */
  readonly sendMsgTimeout: number;
  /** How often routes are refreshed, in ms. Apache RocketMQ's default is 30000. */
  readonly pollNameServerInterval: number;
  /** Header encoding of requests. Default JSON. */
  readonly serializeType?: SerializeType;
}

/** The queue to send to. If `address` is given, the message goes to that broker, whatever the route says. */
export type SendDestination = MessageQueue & { readonly address?: string };

/** Called once with a send's outcome. */
export type SendListener = (outcome: SendOutcome) => void;

/**
 * Sends messages to the masters in the route. Each call is exactly one attempt, without retries. A send never rejects:
 * failures are reported in its outcome.
 */
export interface Producer extends AsyncDisposable {
  /** The topic's writable queues, according to the cached route. Empty if no master is known. */
  publishQueues(topic: string): Promise<readonly MessageQueue[]>;
  /** Fetches the route immediately instead of at the next poll. */
  refreshRoute(topic: string): Promise<void>;
  send(queue: SendDestination, message: MessageInit): Promise<SendOutcome>;
  /** Like `send`, but with a callback, for high concurrency. The caller must limit the number of pending sends. */
  sendWith(queue: SendDestination, message: MessageInit, onOutcome: SendListener): void;
  /**
   * Sends a batch. Either all messages are stored, at consecutive offsets from the outcome's `queueOffset`, or none is
   * stored.
   */
  sendBatch(queue: SendDestination, messages: readonly MessageInit[]): Promise<SendOutcome>;
  /** Closes the producer. Pending sends get the outcome `unknown`. */
  close(): Promise<void>;
}

export interface ProducerTransport {
  readonly remoting: RemotingClient;
  readonly routes: RouteCache;
}

export function createProducerTransport(options: ProducerOptions): ProducerTransport {
  const { log, pollNameServerInterval } = options;
  const remoting = createRemotingClient(options);
  const namesrv = createNamesrvCalls(remoting, options.namesrvAddrs);
  return { remoting, routes: createRouteCache(namesrv, { log, clock: systemClock, pollNameServerInterval }) };
}

/**
 * Creates a producer.
 * @param transport the client and route cache to use, if they are shared with other code. They are closed with the
 * producer.
 */
export function createProducer(options: ProducerOptions, transport = createProducerTransport(options)): Producer {
  const { release, producerGroup, sendMsgTimeout } = options;
  const { remoting, routes } = transport;
  const uniqKey = createUniqKeyGenerator(Uint8Array.of(127, 0, 0, 1), systemClock);
  const connections = new Map<string, Connection>();
  /** The time of the last response on each connection. */
  const answeredMs = new WeakMap<Connection, number>();

  function context() {
    return { release, producerGroup, bornTimestamp: Date.now(), uniqKey };
  }

  function submit(queue: SendDestination, request: RequestInit, onOutcome: SendListener): void {
    const route = routes.cached(queue.topic);
    const address = queue.address ?? (route && brokerAddressInRoute(route, queue.brokerName, MASTER_ID));
    const target: SendTarget = { brokerName: queue.brokerName, address, queueId: queue.queueId };
    if (address === null) return process.nextTick(onOutcome, withoutMaster(target, queue.topic, route === null));
    const open = connections.get(address);
    if (open !== undefined && !open.closed) return submitOn(open, target, request, onOutcome);
    void connectAndSubmit(address, target, request, onOutcome);
  }

  /**
   * Opens a connection and then submits the request. This slow path is used until the address has an open connection.
   * Never rejects.
   */
  async function connectAndSubmit(
    address: string,
    target: SendTarget,
    request: RequestInit,
    onOutcome: SendListener,
  ): Promise<void> {
    let connection: Connection;
    try {
      connection = await remoting.connect(address, sendMsgTimeout);
    } catch (thrown) {
      return onOutcome(outcomeOfFailure(target, thrown));
    }
    connections.set(address, connection);
    submitOn(connection, target, request, onOutcome);
  }

  function submitOn(connection: Connection, target: SendTarget, request: RequestInit, onOutcome: SendListener): void {
    const sentMs = performance.now();
    connection.requestWith(request, sendMsgTimeout, (error, answer) => {
      const nowMs = performance.now();
      if (answer !== null) {
        answeredMs.set(connection, nowMs);
        return onOutcome(outcomeOfResponse(target, answer, nowMs - sentMs));
      }
      // Close a connection that was silent for the whole timeout, since it may be dead without any error.
      if (error!.code === 'REMOTING_TIMEOUT' && (answeredMs.get(connection) ?? 0) < sentMs) connection.close();
      onOutcome(outcomeOfFailure(target, error));
    });
  }

  /** Loads the topic's route and then submits the request, because `submit` only reads the route cache. */
  async function submitRouted(queue: SendDestination, request: RequestInit): Promise<SendOutcome> {
    if (queue.address === undefined) await routes.route(queue.topic);
    return new Promise((resolve) => submit(queue, request, resolve));
  }

  async function close(): Promise<void> {
    routes.stop();
    await remoting.close();
  }

  return {
    async publishQueues(topic) {
      const route = await routes.route(topic);
      return route === null ? [] : writableQueues(topic, route);
    },
    async refreshRoute(topic) {
      await routes.refresh(topic);
    },
    send: (queue, message) => submitRouted(queue, buildSendRequest(queue, message, context())),
    sendWith: (queue, message, onOutcome) => submit(queue, buildSendRequest(queue, message, context()), onOutcome),
    sendBatch: (queue, messages) => submitRouted(queue, buildSendBatchRequest(queue, messages, context())),
    close,
    [Symbol.asyncDispose]: close,
  };
}

/**
 * Returns the outcome of a send that has no master to go to, with the error that Apache's client gives for a missing
 * route or for a route without a master.
 */
function withoutMaster(target: SendTarget, topic: string, noRoute: boolean): SendOutcome {
  return noRoute
    ? refusedSendOutcome(target, ClientErrorCode.NOT_FOUND_TOPIC_EXCEPTION, `No route info of this topic: ${topic}`)
    : refusedSendOutcome(
        target,
        ClientErrorCode.BROKER_NOT_EXIST_EXCEPTION,
        `The broker[${target.brokerName}] not exist`,
      );
}
