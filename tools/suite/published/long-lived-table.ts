// The failover table of long-lived clusters.
import { markdownTable } from '../../base/text/table.ts';
import { buildName, byBuild } from '../../model/known-issues/builds.ts';
import {
  eventNames,
  type Failover,
  hasDiverged,
  hasLost,
  hasLostTopics,
  isCounted,
  layouts,
  mayHideLoss,
  measuredEvents,
} from '../../model/known-issues/failovers.ts';

/** One row for each build, layout and workload, and one column for each event. */
export function longLivedTable(all: readonly Failover[]): string[] {
  const lines = byBuild(all).flatMap((ofBuild) =>
    Object.keys(layouts).flatMap((layout) =>
      [true, false].map((isTyped) =>
        ofBuild.filter((one) => one.layout === layout && one.longLived?.hasTypedTopics === isTyped),
      ),
    ),
  );
  const rows = lines
    .filter(({ length }) => length > 0)
    .map((line) => [`${lineName(line[0]!)}<br>${ageText(line)}`].concat(cellsOf(line).map((cell) => cellText(cell))));
  return rows.length === 0 ? [] : markdownTable(['Build, layout', ...Object.values(measuredEvents)], rows);
}

/** One line of that table, with a row for each event. */
export function lineTable(line: readonly Failover[]): string[] {
  const rows = cellsOf(line).flatMap((cell, i) =>
    cell.length === 0
      ? []
      : [[eventNames[i]!, String(cell.length), lostText(cell), topicsText(cell), stoppedText(cell), oneCopyText(cell)]],
  );
  return markdownTable(['Event', 'Times', 'Lost messages', 'Lost topics', 'Writes stopped', 'One copy'], rows);
}

const cellsOf = (line: readonly Failover[]) =>
  eventNames.map((name) => line.filter((one) => one.failure === name && isCounted(one)));

const lineName = (one: Failover) =>
  `${buildName(one)}, ${one.layout}${one.longLived!.hasTypedTopics ? '' : ', no typed topics'}`;

const ageText = (line: readonly Failover[]) =>
  `most events on one cluster: ${Math.max(...line.map(({ longLived }) => longLived!.ordinal))}`;

function cellText(cell: readonly Failover[]): string {
  if (cell.length === 0) return 'not run';
  return [
    `events: ${cell.length}`,
    `lost: ${lostText(cell)}`,
    `topics: ${topicsText(cell)}`,
    `stop: ${stoppedText(cell)}`,
    `one copy: ${oneCopyText(cell)}`,
  ].join('<br>');
}

function lostText(cell: readonly Failover[]): string {
  const loss = harmText(
    cell.map((one) => (one.lost === 0 && mayHideLoss(one) ? 'unknown' : one.lost)),
    cell.filter(hasLost).length,
  );
  const counts = {
    'replicas diverged in': cell.filter(hasDiverged).length,
    'messages missing in': cell.filter(({ missing }) => missing).length,
    'lost as the settings allow:': cell.reduce(
      (sum, { allowed }) => sum + (typeof allowed === 'number' ? allowed : 0),
      0,
    ),
  };
  const remarks = Object.entries(counts).flatMap(([what, count]) => (count === 0 ? [] : `(**${what} ${count}**)`));
  return [loss, ...remarks].join(' ');
}

const topicsText = (cell: readonly Failover[]) =>
  harmText(
    cell.map(({ longLived }) => longLived!.lostTopics),
    cell.filter(hasLostTopics).length,
  );

const stoppedText = (cell: readonly Failover[]) => timesText(cell.map(({ stopped }) => stopped));
const oneCopyText = (cell: readonly Failover[]) => timesText(cell.map(oneCopyOf));

/** Overload that spoils the measurement of the stop also prolongs the fault and the recovery. */
function oneCopyOf({ stopped, longLived }: Failover): Failover['stopped'] {
  return stopped === 'unknown' && longLived!.oneCopy !== 'unending' ? 'unknown' : longLived!.oneCopy;
}

/** Such as `0`, or `**1258 in 3**, ? in 1`. */
function harmText(counts: readonly Failover['lost'][], harmful: number): string {
  const sum = counts.filter((one) => typeof one === 'number').reduce((a, b) => a + b, 0);
  const total = counts.includes('some') ? (sum === 0 ? 'some' : `over ${sum}`) : sum;
  const known = harmful > 0 ? [`**${total} in ${harmful}**`] : counts.includes(0) ? ['0'] : [];
  return [...known, ...timesOf(counts, 'unknown', '?')].join(', ');
}

/** The median and the maximum, such as `12/25 s, **∞** in 1`. */
function timesText(times: readonly Failover['stopped'][]): string {
  const seconds = times.flatMap((ms) => (typeof ms === 'number' ? Math.ceil(ms / 1000) : [])).sort((a, b) => a - b);
  const known = seconds.length === 0 ? [] : [`${seconds[Math.floor(seconds.length / 2)]}/${seconds.at(-1)} s`];
  return [...known, ...timesOf(times, 'unending', '**∞**'), ...timesOf(times, 'unknown', '?')].join(', ');
}

function timesOf(values: readonly (number | string)[], value: string, sign: string): string[] {
  const { length } = values.filter((one) => one === value);
  return length === 0 ? [] : [`${sign} in ${length}`];
}
