import { errorText } from '../../../reference-impl/base/errors.ts';
import type { NamesrvCalls } from '../../../reference-impl/client/namesrv-calls.ts';
import {
  brokerAddressInRoute,
  type MessageQueue,
  writableQueues,
  readableQueues,
} from '../../../reference-impl/client/queues.ts';
import { refusalCode } from '../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import type { TopicRouteData } from '../../../reference-impl/remoting/commands/namesrv/get-routeinfo-by-topic.ts';

/**
 * Why a probe attempt failed. For every cause except `error`, the route ruled the attempt out and no request was sent.
 */
export interface ProbeFailure {
  readonly cause: 'no-route' | 'no-master' | 'not-writable' | 'not-readable' | 'error';
  readonly text: string;
}

export const errorFailure = (thrown: unknown): ProbeFailure => ({ cause: 'error', text: errorText(thrown) });

const noRoute: ProbeFailure = { cause: 'no-route', text: 'the group is not in the route of the topic' };

/** Decides where the probe may send and read, based on the latest route of its topic. */
export class ProbeRoute {
  /** Every group that has ever been in the route. */
  readonly groups = new Set<string>();
  readonly #namesrv: Pick<NamesrvCalls, 'topicRoute'>;
  readonly #topic: string;
  #route: TopicRouteData | null = null;
  #request: Promise<void> | null = null;
  /**
   * True if the NameServer does not know the topic: the topic has been deleted, all its brokers are down, or the
   * NameServer has just started.
   */
  #isWithdrawn = false;
  readonly #dropped = new Set<string>();

  constructor(namesrv: Pick<NamesrvCalls, 'topicRoute'>, topic: string) {
    this.#namesrv = namesrv;
    this.#topic = topic;
  }

  /**
   * Fetches the route. Throws if none is available; the previous route then stays in use, as in Apache RocketMQ's
   * clients.
   */
  refresh(): Promise<void> {
    // Allow one request at a time, so that a late response cannot replace a newer one.
    return (this.#request ??= this.#fetch().finally(() => (this.#request = null)));
  }

  /**
   * Records a failed send. After the NameServer has dropped the topic, the old route is used for a group only until a
   * send to it fails.
   */
  sendFailed(group: string): void {
    if (this.#isWithdrawn) this.#dropped.add(group);
  }

  /**
   * Returns the master and writable queues of a group. The probe must check permissions itself, because only producers
   * enforce them; brokers accept sends regardless.
   */
  forSending(group: string): { readonly address: string; readonly queues: readonly MessageQueue[] } | ProbeFailure {
    const route = this.#routeOf(group);
    if (route === null) return noRoute;
    const address = brokerAddressInRoute(route, group, 0);
    if (address === null) return { cause: 'no-master', text: 'no master in the route' };
    const queues = writableQueues(this.#topic, route);
    if (queues.length > 0) return { address, queues };
    return { cause: 'not-writable', text: 'the route has no writable queue in this group, so the probe sends nothing' };
  }

  forReading(group: string): { readonly address: string } | ProbeFailure {
    const route = this.#routeOf(group);
    const { brokerAddrs } = route?.brokerDatas.find(({ brokerName }) => brokerName === group) ?? {};
    const address = brokerAddrs?.get(0) ?? brokerAddrs?.values().next().value;
    if (route === null || address === undefined) return noRoute;
    if (readableQueues(this.#topic, route).length > 0) return { address };
    return { cause: 'not-readable', text: 'the route has no readable queue in this group' };
  }

  /**
   * Returns the address of a group's master; null if the route has none. There is no fallback to a slave, because a
   * slave can lack messages that are not lost.
   */
  masterOf(group: string): string | null {
    const route = this.#routeOf(group);
    return route === null ? null : brokerAddressInRoute(route, group, 0);
  }

  #routeOf(group: string): TopicRouteData | null {
    const queueDatas = this.#route?.queueDatas.filter(({ brokerName }) => brokerName === group) ?? [];
    return queueDatas.length === 0 || this.#dropped.has(group) ? null : { ...this.#route!, queueDatas };
  }

  async #fetch(): Promise<void> {
    try {
      this.#route = await this.#namesrv.topicRoute(this.#topic);
    } catch (thrown) {
      if (refusalCode(thrown) === ResponseCode.TOPIC_NOT_EXIST) this.#isWithdrawn = true;
      throw thrown;
    }
    this.#isWithdrawn = false;
    this.#dropped.clear();
    for (const { brokerName } of this.#route.queueDatas) this.groups.add(brokerName);
  }
}
