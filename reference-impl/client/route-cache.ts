import type { Clock } from '../base/clock.ts';
import { errorText } from '../base/errors.ts';
import type { Log } from '../base/log.ts';
import { ResponseCode } from '../remoting/codes.ts';
import type { TopicRouteData } from '../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import type { NamesrvCalls } from './namesrv-calls.ts';
import { refusalCode } from './refused.ts';

export interface RouteCacheOptions {
  readonly log: Log;
  readonly clock: Clock;
  /** Refresh interval of cached routes, in ms. Apache RocketMQ's default is 30000. */
  readonly pollNameServerInterval: number;
}

/** Caches the routes of the topics that a client uses and refreshes them periodically. */
export interface RouteCache {
  /** Returns the cached route, fetching it on a miss. Null until a NameServer knows the topic. */
  route(topic: string): Promise<TopicRouteData | null>;
  cached(topic: string): TopicRouteData | null;
  /**
   * Fetches the route immediately. The cached route is kept if the NameServer does not respond or does not know the
   * topic, as happens after a restart until the brokers have registered again. Clients rely on this to survive
   * NameServer outages.
   */
  refresh(topic: string): Promise<TopicRouteData | null>;
  stop(): void;
}

export function createRouteCache(namesrv: NamesrvCalls, options: RouteCacheOptions): RouteCache {
  const { log, clock, pollNameServerInterval } = options;
  const routes = new Map<string, TopicRouteData | null>();
  const underWay = new Map<string, Promise<TopicRouteData | null>>();

  async function ask(topic: string): Promise<TopicRouteData | null> {
    try {
      routes.set(topic, await namesrv.topicRoute(topic));
    } catch (thrown) {
      if (refusalCode(thrown) === ResponseCode.TOPIC_NOT_EXIST) routes.set(topic, routes.get(topic) ?? null);
      else log.warn({ topic, error: errorText(thrown) }, 'no NameServer told the route');
    }
    return routes.get(topic) ?? null;
  }

  function refresh(topic: string): Promise<TopicRouteData | null> {
    const asked = underWay.get(topic) ?? ask(topic).finally(() => underWay.delete(topic));
    underWay.set(topic, asked);
    return asked;
  }

  const timer = clock.every(pollNameServerInterval, () => {
    // The result can be ignored, because `ask` logs its errors and never rejects.
    for (const topic of routes.keys()) void refresh(topic);
  });

  return {
    refresh,
    cached: (topic) => routes.get(topic) ?? null,
    route: async (topic) => routes.get(topic) ?? refresh(topic),
    stop: () => timer.cancel(),
  };
}
