import type { Timed, RouteEvent } from '../judge/history/events.ts';

/** The first route since `sinceMs` in which a NameServer that had listed `broker` as master no longer did. */
export function firstUnlisting(history: readonly Timed[], broker: string, sinceMs: number): RouteEvent | undefined {
  const listing = new Set<string>();
  for (const route of history.filter((event) => event.kind === 'route')) {
    const place = `${route.namesrv} ${route.group}`;
    if (route.master === broker) listing.add(place);
    else if (listing.delete(place) && route.atMs >= sinceMs) return route;
  }
  return undefined;
}
