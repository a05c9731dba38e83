import { secondsText } from '../../base/text/units.ts';
import type { ProbeAttempt } from './probe.ts';
import type { ProbeFailure } from './probe-route.ts';
import type { WatchEvent } from './events.ts';

/**
 * The combined outages of sending or of reading in one group. Each outage lasts from the first failed attempt to the
 * next successful one.
 */
export interface ProbeOutage {
  readonly group: string;
  readonly what: ProbeAttempt['what'];
  readonly times: number;
  /** The total duration of these outages. */
  readonly ms: number;
  readonly longestMs: number;
  /** True if the outage is still ongoing. */
  readonly isOpen: boolean;
  /** True if the outage is ongoing because the route has no writable queue in the group. */
  readonly isReadOnly: boolean;
}

export interface SingleOutage extends Pick<ProbeAttempt, 'group' | 'what' | 'beganMs'> {
  readonly ms: number;
  readonly isOpen: boolean;
  /** The failure with which the outage began. */
  readonly failure: ProbeFailure;
}

const keptOutages = 1000;

function outageSince({ group, what, beganMs, failure }: ProbeAttempt, endMs: number, isOpen: boolean): SingleOutage {
  return { group, what, beganMs, ms: endMs - beganMs, isOpen, failure: failure! };
}

/** Turns the probe's attempts into events, one for each change between success and failure. */
export class OutageTracker {
  readonly #since = new Map<string, ProbeAttempt>();
  readonly #readOnly = new Set<string>();
  /**
   * The totals of the finished outages, by group and by sending or reading. Only totals are kept, because `watch` can
   * run for weeks.
   */
  readonly #over = new Map<string, ProbeOutage>();
  readonly #latest: SingleOutage[] = [];
  #omitted = 0;

  add(attempt: ProbeAttempt): WatchEvent[] {
    const { group, what, endedMs, failure } = attempt;
    const key = `${what} ${group}`;
    const first = this.#since.get(key);
    const cause = failure?.cause ?? null;
    const event = (text: string, ms: number | null): WatchEvent[] => [
      { atMs: endedMs, event: 'probe', about: group, text, facts: { what, works: failure === null, ms, cause } },
    ];
    const wasReadOnly = this.#readOnly.delete(key);
    if (cause === 'not-writable') this.#readOnly.add(key);
    if (failure !== null) {
      // Report when a failed group comes back read-only; otherwise it would seem to be still down.
      if (first !== undefined)
        return cause === 'not-writable' && !wasReadOnly ? event(`${what} remains stopped: ${failure.text}`, null) : [];
      this.#since.set(key, attempt);
      return event(`${what} has stopped: ${failure.text}`, null);
    }
    if (first === undefined) return [];
    this.#since.delete(key);
    const ms = endedMs - first.beganMs;
    this.#latest.push(outageSince(first, endedMs, false));
    this.#omitted += this.#latest.splice(0, this.#latest.length - keptOutages).length;
    const { times, ms: beforeMs, longestMs } = this.#over.get(key) ?? { times: 0, ms: 0, longestMs: 0 };
    const all = { times: times + 1, ms: beforeMs + ms, longestMs: Math.max(longestMs, ms) };
    this.#over.set(key, { group, what, ...all, isOpen: false, isReadOnly: false });
    return event(`${what} works again after ${secondsText(ms)}`, ms);
  }

  /** Returns the most recent outages individually, and the number of earlier ones that were not kept. */
  each(nowMs: number): { readonly outages: SingleOutage[]; readonly omittedOutages: number } {
    const open = Array.from(this.#since.values(), (first) => outageSince(first, nowMs, true));
    const outages = [...this.#latest, ...open].toSorted((a, b) => a.beganMs - b.beganMs);
    return { outages, omittedOutages: this.#omitted };
  }

  /** Returns the totals of the finished outages, followed by the ongoing outages. */
  all(nowMs: number): ProbeOutage[] {
    const open = Array.from(this.#since, ([key, { group, what, beganMs }]): ProbeOutage => {
      const ms = nowMs - beganMs;
      return { group, what, times: 1, ms, longestMs: ms, isOpen: true, isReadOnly: this.#readOnly.has(key) };
    });
    return [...this.#over.values(), ...open];
  }
}
