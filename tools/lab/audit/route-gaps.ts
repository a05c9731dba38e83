import { starvation } from '../../base/waiting/starvation.ts';
import { type Violation, occurrencesOf } from '../judge/history/ledger.ts';
import { faultOf } from '../cluster/master-switches.ts';
import type { Timed, RouteEvent } from '../judge/history/events.ts';

export interface RouteGap {
  readonly namesrv: string;
  readonly broker: string;
  readonly fromMs: number;
  /** `Infinity` if the gap never closed. */
  readonly untilMs: number;
}

/** A broker that changes role is briefly unlisted, until its next periodic registration. */
const changingMs = 5_000;
/** Shorter gaps are ignored. The observer polls only four times a second. */
const noticedMs = 1_000;
/**
 * Brokers reach NameServers through the lab's relay. If that stalls, their requests time out, and they close the
 * connection that lists them.
 */
const relayStallMs = 2_000;
/** A broker is then listed again with its next registration, which is due every 30 s by default. */
const registrationMs = 35_000;

/**
 * Finds periods in which a NameServer dropped a broker from its routes, with no active fault and no recent fault, start
 * or role change to explain it.
 * @param history the cluster's events, in order
 * @param calmMs for how long a fault, a start or a role change explains a gap
 */
export function routeGaps(history: readonly Timed[], calmMs: number): RouteGap[] {
  const listed = new Map<string, Set<string>>();
  const open = new Map<string, RouteGap>();
  const gaps: RouteGap[] = [];
  const lasting = new Set<string>();
  let disturbedMs = -Infinity;
  for (const event of history) {
    if (event.kind !== 'route') {
      disturbedMs = event.atMs;
      if (event.kind === 'process' || event.kind === 'link' || event.kind === 'fault') {
        const { place, lasts } = faultOf(event);
        if (lasts) lasting.add(place);
        else lasting.delete(place);
      }
      for (const gap of open.values()) if (event.atMs - gap.fromMs > calmMs) gaps.push({ ...gap, untilMs: event.atMs });
      // After a disturbance, brokers that were already unlisted need not return at once.
      open.clear();
      continue;
    }
    const { namesrv, group, atMs } = event as Timed<RouteEvent>;
    const now = new Set([event.master, ...event.slaves].filter((name) => name !== null));
    const before = listed.get(`${namesrv} ${group}`) ?? new Set();
    listed.set(`${namesrv} ${group}`, now);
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

/** @param labDelayMs the longest time for which the lab itself was stalled in a period */
export function routeGapViolations(
  history: readonly Timed[],
  nowMs: number,
  labDelayMs = (fromMs: number, toMs: number) => starvation.since(fromMs, toMs)?.delayMs ?? 0,
): Violation[] {
  const long = routeGaps(history, changingMs).filter(({ fromMs, untilMs }) => {
    const followsLabStall = labDelayMs(fromMs - changingMs, fromMs) >= relayStallMs;
    return Math.min(untilMs, nowMs) - fromMs > (followsLabStall ? registrationMs : noticedMs);
  });
  const seconds = ({ fromMs, untilMs }: RouteGap) => Math.round((Math.min(untilMs, nowMs) - fromMs) / 100) / 10;
  const rows = long.map((gap) => ({ namesrv: gap.namesrv, broker: gap.broker, seconds: seconds(gap) }));
  return occurrencesOf('routes', rows, 'a NameServer omitted a running broker, so clients could not find it');
}
