// Tables of measured failovers. Every cell holds one figure.
import { markdownTable } from '../../base/text/table.ts';
import {
  countFailovers,
  eventNames,
  type Failover,
  hasDiverged,
  hasLost,
  hasLostTopics,
  mayHideLoss,
} from '../../model/known-issues/failovers.ts';

type Events = readonly Failover[];
type Columns = Readonly<Record<string, (events: Events) => number | string>>;
type Duration = (failover: Failover) => Failover['stopped'] | undefined;

const noFigure = '-';
const countOf = (test: (failover: Failover) => unknown) => (events: Events) => events.filter(test).length;
const stop: Duration = ({ stopped }) => stopped;

/** Overload that spoils the measurement of the stop also prolongs the fault and the recovery. */
const oneCopy: Duration = ({ stopped, longLived }) =>
  stopped === 'unknown' && longLived?.oneCopy !== 'unending' ? 'unknown' : longLived?.oneCopy;

export const longestStop = (events: Events): number | string => secondsOf(events, stop).at(-1) ?? noFigure;

const outcomes: Columns = {
  Failovers: ({ length }) => length,
  'With loss': countOf((failover) => hasLost(failover) || hasLostTopics(failover)),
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
  'Longest outage (s)': longestStop,
  'Not resumed': countOf((failover) => stop(failover) === 'unending'),
  'Not timed': countOf((failover) => stop(failover) === 'unknown'),
  'One copy, median (s)': (events) => medianOf(secondsOf(events, oneCopy)),
  'One copy, longest (s)': (events) => secondsOf(events, oneCopy).at(-1) ?? noFigure,
  'Left with one copy': countOf((failover) => oneCopy(failover) === 'unending'),
};

/** One row for each configuration, which is a build in one layout with one workload. */
export function totalsTable(configurations: ReadonlyMap<string, Events>): string[] {
  const age = (events: Events) => Math.max(...events.map(({ longLived }) => longLived?.ordinal ?? 1));
  return tableOf('Configuration', [...configurations], { ...details, 'Most on one cluster': age });
}

/** One configuration, with a row for each event. */
export function lineTable(line: Events): string[] {
  const rows = eventNames.map((name) => [name, line.filter(({ failure }) => failure === name)] as const);
  return tableOf(
    'Event',
    rows.filter(([, events]) => events.length > 0),
    { ...details, ...times },
  );
}

/** @param optional columns that are left out if no row has anything to report in them */
function tableOf(subject: string, rows: readonly (readonly [string, Events])[], optional: Columns): string[] {
  const used = Object.entries(optional).filter(([, cell]) =>
    rows.some(([, events]) => ![0, noFigure].includes(cell(events))),
  );
  const columns = [...Object.entries(outcomes), ...used];
  return markdownTable(
    [subject, ...columns.map(([heading]) => heading)],
    rows.map(([name, events]) => [name].concat(columns.map(([, cell]) => String(cell(events))))),
  );
}

function sumOf(counts: readonly (Failover['lost'] | undefined)[]): number | string {
  const known = counts.filter((count) => typeof count === 'number');
  const sum = known.reduce((a, b) => a + b, 0);
  if (counts.includes('some')) return `over ${sum}`;
  return known.length === 0 ? noFigure : sum;
}

/** Rounded up, and sorted. */
function secondsOf(events: Events, duration: Duration): number[] {
  return events
    .map(duration)
    .flatMap((ms) => (typeof ms === 'number' ? Math.ceil(ms / 1000) : []))
    .sort((a, b) => a - b);
}

const medianOf = (sorted: readonly number[]) => sorted[Math.floor(sorted.length / 2)] ?? noFigure;
