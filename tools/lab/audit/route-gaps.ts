import { starvationMonitor } from '../../base/waiting/starvation.ts';
import { type Violation, occurrenceViolations } from '../judge/history/ledger.ts';
import { eventFaultEffect } from '../cluster/master-switches.ts';
import type { TimedEvent, RouteEvent } from '../judge/history/events.ts';

export interface RouteGap {
  readonly namesrv: string;
  readonly broker: string;
  readonly fromMs: number;
  /** `Infinity` if the gap never closed. */
  readonly untilMs: number;
}

/**
 * How long after a role change, a start or a fault a broker may drop out of the routes. A broker that changes role is
 * briefly unlisted, until its next periodic registration.
 */
const roleChangeGraceMs = 5_000;
/** Route gaps shorter than this are ignored, because the observer polls only four times a second. */
const minReportedGapMs = 1_000;
/**
 * A stall of the lab that lasts this long can cause a route gap. Brokers reach NameServers through the lab's relay. If
 * the relay stalls, a broker's requests time out and it closes its connection, so the NameServer unregisters it.
 */
const relayStallMs = 2_000;
/**
 * The longest route gap that is accepted after a stall of the lab. The broker is listed again with its next
 * registration, which is due every 30 s by default.
 */
const registrationMs = 35_000;

/**
 * Finds periods in which a NameServer dropped a broker from its routes, with no active fault and no recent fault, start
 * or role change to explain it.
 * @param history the cluster's events, in order
 * @param calmMs for how long a fault, a start or a role change explains a gap
 */
export function routeGaps(history: readonly TimedEvent[], calmMs: number): RouteGap[] {
  /** The brokers that each NameServer has listed, by group. */
  const listed = new Map<string, Map<string, Set<string>>>();
  const open = new Map<string, RouteGap>();
  const gaps: RouteGap[] = [];
  const lasting = new Set<string>();
  let disturbedMs = -Infinity;
  for (const event of history) {
    if (event.kind !== 'route') {
      disturbedMs = event.atMs;
      // A NameServer begins with no routes, however long it takes to start.
      if (event.kind === 'process' && event.what === 'started') listed.delete(event.process);
      if (event.kind === 'process' || event.kind === 'link' || event.kind === 'fault') {
        const { place, lasts } = eventFaultEffect(event);
        if (lasts) lasting.add(place);
        else lasting.delete(place);
      }
      for (const gap of open.values()) if (event.atMs - gap.fromMs > calmMs) gaps.push({ ...gap, untilMs: event.atMs });
      // Stop tracking the open gaps: after a fault, a start or a role change, brokers that were already unlisted need
      // not return at once.
      open.clear();
      continue;
    }
    const { namesrv, group, atMs } = event as TimedEvent<RouteEvent>;
    const now = new Set([event.master, ...event.slaves].filter((name) => name !== null));
    const groups = listed.getOrInsert(namesrv, new Map());
    const before = groups.get(group) ?? [];
    groups.set(group, now);
    for (const broker of before) {
      if (now.has(broker) || lasting.size > 0 || atMs - disturbedMs < calmMs) continue;
      open.set(`${namesrv} ${broker}`, { namesrv, broker, fromMs: atMs, untilMs: Infinity });
    }
    for (const broker of now) {
      const gap = open.get(`${namesrv} ${broker}`);
      if (gap === undefined) continue;
      open.delete(`${namesrv} ${broker}`);
      gaps.push({ ...gap, untilMs: atMs });
    }
  }
  return [...gaps, ...open.values()];
}

/**
 * Returns violations for the periods in which a NameServer omitted a running broker from its routes for too long.
 * @param labDelayMs returns the longest time for which the lab itself was stalled in a given period
 */
export function routeGapViolations(
  history: readonly TimedEvent[],
  nowMs: number,
  labDelayMs = (fromMs: number, toMs: number) => starvationMonitor.since(fromMs, toMs)?.delayMs ?? 0,
): Violation[] {
  const long = routeGaps(history, roleChangeGraceMs).filter(({ fromMs, untilMs }) => {
    const followsLabStall = labDelayMs(fromMs - roleChangeGraceMs, fromMs) >= relayStallMs;
    return Math.min(untilMs, nowMs) - fromMs > (followsLabStall ? registrationMs : minReportedGapMs);
  });
  const seconds = ({ fromMs, untilMs }: RouteGap) => Math.round((Math.min(untilMs, nowMs) - fromMs) / 100) / 10;
  const rows = long.map((gap) => ({ namesrv: gap.namesrv, broker: gap.broker, seconds: seconds(gap) }));
  return occurrenceViolations('routes', rows, 'a NameServer omitted a running broker, so clients could not find it');
}
