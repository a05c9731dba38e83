// Finds the periods in which even a healthy cluster logs errors: around starts, stops and elections, and while a server
// restarts.
import type { LogEvidence } from '../input/evidence.ts';
import type { TimelineEventName } from './event-lines.ts';
import { binarySearchFirstIndex } from './time-search.ts';

/** Connections fail and routes are out of date for up to this long before and after a start, a stop or an election. */
export const clusterSettlingMs = 2 * 60_000;
/** A starting server logs a few lines before the one that marks its start, at most this much earlier. */
const startingMs = 5000;

/** Events after which the cluster has settled in new roles. */
const recoveries: ReadonlySet<TimelineEventName> = new Set([
  'elected',
  'setStored',
  'hasRole',
  'leadsDledger',
  'routeChanged',
]);
const changes: ReadonlySet<TimelineEventName> = new Set([
  ...recoveries,
  ...(['begins', 'started', 'stopped', 'signalled', 'killed'] as const),
  ...(['leads', 'follows', 'becomesMaster', 'becomesSlave', 'closed', 'routeLost', 'unregistered'] as const),
]);

interface Span {
  readonly fromMs: number;
  toMs: number;
}

/**
 * The periods around the starts, stops and elections in a set of logs. Timestamps are not corrected for clock skew,
 * because `clusterSettlingMs` is long enough to cover ordinary skew.
 */
export class DisturbedPeriods {
  /** The disturbed periods, sorted by time and not overlapping. */
  readonly #spans: Span[] = [];
  /** The time of the latest recovery that each process logged. */
  readonly #recoveredMs = new Map<string, number>();

  constructor({ facts, activity }: Pick<LogEvidence, 'facts' | 'activity'>) {
    const events = facts.filter(({ what }) => changes.has(what));
    const spans = events.map(({ what, atMs, process }) => {
      // For a start, extend the period back to the server's previous log line, because the server was down in between.
      const downMs = what === 'begins' ? activity.get(process)?.lastUpTo(atMs - startingMs) : null;
      return { fromMs: (downMs ?? atMs) - clusterSettlingMs, toMs: atMs + clusterSettlingMs };
    });
    for (const span of spans.sort((a, b) => a.fromMs - b.fromMs)) {
      const last = this.#spans.at(-1);
      if (last !== undefined && span.fromMs <= last.toMs) last.toMs = Math.max(last.toMs, span.toMs);
      else this.#spans.push(span);
    }
    const starts = Map.groupBy(
      events.filter(({ what }) => what === 'started'),
      ({ process }) => process,
    );
    for (const { what, process, atMs } of events)
      if (recoveries.has(what) || (what === 'started' && starts.get(process)!.length > 1))
        this.#recoveredMs.set(process, Math.max(atMs, this.#recoveredMs.get(process) ?? atMs));
  }

  /**
   * Returns the time of the latest election, SyncStateSet change or completed broker restart, ignoring the log of
   * `except`.
   */
  lastRecoveryMs(except: string | null): number {
    return [...this.#recoveredMs].reduce(
      (max, [process, atMs]) => (process === except ? max : Math.max(max, atMs)),
      -Infinity,
    );
  }

  covers(fromMs: number, toMs: number): boolean {
    const span = this.#spans[binarySearchFirstIndex(this.#spans, (span) => span.toMs >= fromMs)];
    return span !== undefined && span.fromMs <= fromMs && toMs <= span.toMs;
  }
}
