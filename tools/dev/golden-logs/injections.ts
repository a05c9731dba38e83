import type { TimedEvent } from '../../lab/judge/history/events.ts';

/** An entry of golden/scenarios/injected.json. */
export interface GoldenScenario {
  readonly id: string;
  /** The file name of the archive with the scenario's logs. */
  readonly logs: string;
  /**
   * The scenario's step texts. They are the only record of deliberate configuration mistakes, which `injected` omits.
   */
  readonly steps: readonly string[];
  readonly injected: readonly LoggedFaultInjection[];
}

export interface LoggedFaultInjection {
  /** The time of the injection, in the time zone of the logs: `2026-12-27 20:17:23`. */
  readonly at: string;
  /** The affected servers: both ends of a link, or the group for an operator's request. */
  readonly servers: readonly string[];
  /** A name from the table of faults, a signal, the state of a link, or `request`. */
  readonly what: string;
}

/** Extracts the injected faults from a timeline, except the final kill of all servers during cleanup. */
export function injectedFaultsInTimeline(timeline: readonly TimedEvent[]): LoggedFaultInjection[] {
  const end = timeline.findLastIndex((event) => event.kind !== 'process' || !event.what.includes('SIGKILL'));
  return timeline.slice(0, end + 1).flatMap((event): LoggedFaultInjection[] => {
    const at = localTimeText(event.atMs);
    if (event.kind === 'fault' && event.what === 'begins') return [{ at, servers: [event.server], what: event.fault }];
    if (event.kind === 'process' && /^SIG(KILL|TERM|STOP)$/.test(event.what))
      return [{ at, servers: [event.process], what: event.what }];
    if (event.kind === 'link' && event.what !== 'healed') return [{ at, servers: event.link, what: event.what }];
    return event.kind === 'request' ? [{ at, servers: [event.group], what: 'request' }] : [];
  });
}

export function localTimeText(atMs: number): string {
  return new Date(atMs).toLocaleString('sv');
}
