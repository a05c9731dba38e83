// Tables of measured failovers. Every cell holds one figure.
import { markdownTable } from '../../base/text/table.ts';
import {
  countFailovers,
  failoverEventNames,
  type FailoverRecord,
  hasDiverged,
  hasLostMessages,
  hasLostTopics,
  mayHideLoss,
} from '../../model/known-issues/failovers.ts';

type Events = readonly FailoverRecord[];
type Columns = Readonly<Record<string, (events: Events) => number | string>>;
type Duration = (failover: FailoverRecord) => FailoverRecord['stopped'] | undefined;

const noFigure = '-';
const countOf = (test: (failover: FailoverRecord) => unknown) => (events: Events) => events.filter(test).length;
const stop: Duration = ({ stopped }) => stopped;

/**
 * Returns how long the group had only one copy of its messages. This is unknown if the outage is unknown, because the
 * overload that spoils that measurement also prolongs the fault and the recovery.
 */
const oneCopy: Duration = ({ stopped, longLived }) =>
  stopped === 'unknown' && longLived?.oneCopy !== 'unending' ? 'unknown' : longLived?.oneCopy;

export const longestOutageSeconds = (events: Events): number | string => secondsOf(events, stop).at(-1) ?? noFigure;

const outcomes: Columns = {
  Failovers: ({ length }) => length,
  'With loss': countOf((failover) => hasLostMessages(failover) || hasLostTopics(failover)),
};

const details: Columns = {
  Diverged: countOf(hasDiverged),
  Unknown: (events) => countFailovers(events).unchecked,
  Unexplained: (events) => countFailovers(events).unexplained,
  'With missing messages': countOf(({ missing }) => missing),
  'Messages lost': (events) =>
    sumOf(events.map((event) => (event.lost === 0 && mayHideLoss(event) ? 'unknown' : event.lost))),
  'Messages lost as allowed': (events) => sumOf(events.map(({ allowed }) => allowed)),
  'Topics lost': (events) => sumOf(events.map(({ longLived }) => longLived?.lostTopics)),
};

const times: Columns = {
  'Median outage (s)': (events) => medianOf(secondsOf(events, stop)),
  'Longest outage (s)': longestOutageSeconds,
  'Not resumed': countOf((failover) => stop(failover) === 'unending'),
  'Not timed': countOf((failover) => stop(failover) === 'unknown'),
  'One copy, median (s)': (events) => medianOf(secondsOf(events, oneCopy)),
  'One copy, longest (s)': (events) => secondsOf(events, oneCopy).at(-1) ?? noFigure,
  'Left with one copy': countOf((failover) => oneCopy(failover) === 'unending'),
};

/**
 * Returns a Markdown table for one configuration, with a row for each kind of event. Details and times are left out if
 * no row has anything to report in them.
 */
export function failoversByEventTable(line: Events): string[] {
  const rows = failoverEventNames
    .map((name) => [name as string, line.filter(({ failure }) => failure === name)] as const)
    .filter(([, events]) => events.length > 0);
  const used = Object.entries({ ...details, ...times }).filter(([, cell]) =>
    rows.some(([, events]) => ![0, noFigure].includes(cell(events))),
  );
  const columns = [...Object.entries(outcomes), ...used];
  return markdownTable(
    ['Event', ...columns.map(([heading]) => heading)],
    rows.map(([name, events]) => [name].concat(columns.map(([, cell]) => String(cell(events))))),
  );
}

function sumOf(counts: readonly (FailoverRecord['lost'] | undefined)[]): number | string {
  const known = counts.filter((count) => typeof count === 'number');
  const sum = known.reduce((a, b) => a + b, 0);
  if (counts.includes('some')) return `over ${sum}`;
  return known.length === 0 ? noFigure : sum;
}

/** Returns the events' measured durations in seconds, rounded up and sorted. */
function secondsOf(events: Events, duration: Duration): number[] {
  return events
    .map(duration)
    .flatMap((ms) => (typeof ms === 'number' ? Math.ceil(ms / 1000) : []))
    .sort((a, b) => a - b);
}

const medianOf = (sorted: readonly number[]) => sorted[Math.floor(sorted.length / 2)] ?? noFigure;
