import type { TimedEvent, RouteEvent } from '../judge/history/events.ts';

/** Returns the first route event since `sinceMs` in which a NameServer stopped listing `broker` as master. */
export function firstMasterUnlisting(
  history: readonly TimedEvent[],
  broker: string,
  sinceMs: number,
): RouteEvent | undefined {
  const listing = new Set<string>();
  for (const route of history.filter((event) => event.kind === 'route')) {
    const place = `${route.namesrv} ${route.group}`;
    if (route.master === broker) listing.add(place);
    else if (listing.delete(place) && route.atMs >= sinceMs) return route;
  }
  return undefined;
}
