// Draws a timeline lane for each replica's commit log. The height shows the log's end offset, and each epoch is a layer
// in the colour of its master.
import { type Html, html, noHtml } from '../../../base/text/html.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import { controllerRecordsOfGroup } from '../../../lab/judge/history/master-terms.ts';
import { replicaNumberInName } from '../lanes.ts';
import type { LostRange } from '../story/lost-ranges.ts';
import { logContainsMessage } from '../story/copies.ts';
import { type LogState, type ReplicaHistory, truncationsOf } from '../story/replica-logs.ts';
import { offsetText } from '../text/replica-words.ts';
import { type TimelineAxis, periodAttribute, roundPercent, secondsFromOriginText, percentOnAxis } from './axis.ts';

type Point = Pick<LogState, 'atMs' | 'endOffset' | 'epochs'>;
/** Converts an offset into a height, in percent. */
type Scale = (offset: number) => number;

const columns = 200;
const epochsMax = 8;
const rangesNamed = 4;
/**
 * The minimum height of the lost range, in percent of the lane. Without a minimum, a range of a single message would be
 * invisible.
 */
const minLostHeightPercent = 24;
/** The height of the highest offset, in percent of the lane. The rest is room for the labels of truncations. */
const maxHeightPercent = 80;
/**
 * A gap of at least this length between two polls is drawn as unknown. The observer normally polls four times a second.
 */
const unpolledFromMs = 1200;
/** The minimum distance between two labels, in percent of the axis. */
const labelWidth = 7;

export function renderReplicaLanes(
  replicas: readonly ReplicaHistory[],
  timeline: readonly TimedEvent[],
  lost: readonly LostRange[],
  axis: TimelineAxis,
): Html {
  const polled = replicas
    .map((replica) => ({ ...replica, states: replica.states.filter(({ atMs }) => atMs <= axis.toMs) }))
    .filter(({ group, states }) => group !== null && states.length > 0);
  const lanes = [...Map.groupBy(polled, ({ group }) => group!)].map(([group, members]) => {
    const ranges = lost.filter(({ place }) => place.group === group);
    const ends = members.flatMap(({ states }) => states.map(({ endOffset }) => endOffset));
    const highest = ends.reduce((a, b) => Math.max(a, b), endOfRanges(ranges));
    const scale = scaleOf(highest, ranges);
    const masters = new Map(
      controllerRecordsOfGroup(timeline, group).map(({ masterEpoch, master }) => [masterEpoch, master ?? '']),
    );
    const drawn = members.map((replica) => renderLane(replica, { axis, scale, masters, ranges }));
    return html`${drawn}${renderLegend(highest, ranges)}`;
  });
  return html`${lanes}`;
}

const endOfRanges = (lost: readonly LostRange[]) => Math.max(0, ...lost.map(({ lastOffset }) => lastOffset)) + 1;

function scaleOf(highest: number, lost: readonly LostRange[]): Scale {
  const linear = (offset: number) => (offset / highest) * maxHeightPercent;
  if (lost.length === 0) return linear;
  const from = Math.min(...lost.map(({ place }) => place.offset));
  const to = endOfRanges(lost);
  if (linear(to - from) >= minLostHeightPercent) return linear;
  const rest = (maxHeightPercent - minLostHeightPercent) / Math.max(1, highest - (to - from));
  return (offset) =>
    (Math.min(offset, from) + Math.max(0, offset - to)) * rest +
    (Math.min(Math.max(offset - from, 0), to - from) / (to - from)) * minLostHeightPercent;
}

interface Drawing {
  readonly axis: TimelineAxis;
  readonly scale: Scale;
  /** The name of each epoch's master. */
  readonly masters: ReadonlyMap<number, string>;
  readonly ranges: readonly LostRange[];
}

function renderLane(replica: ReplicaHistory, drawing: Drawing): Html {
  const { axis, scale, masters, ranges } = drawing;
  const points = ranges.filter(({ place }) => place.broker === replica.broker).reduce(withAcknowledged, replica.states);
  const epochs = [...new Set(points.flatMap((point) => point.epochs.slice(-epochsMax).map(({ epoch }) => epoch)))];
  // Each layer reaches down to the baseline, so earlier epochs are painted over later ones.
  const layers = epochs
    .sort((a, b) => b - a)
    .slice(0, epochsMax)
    .map((epoch) => {
      const path = areaPath(points, (point) => scale(endOfEpoch(point, epoch)), 0, axis);
      return html`<path class="r${replicaNumberInName(masters.get(epoch) ?? '')}" d="${path}"/>`;
    });
  const whole = html`<path d="${areaPath(points, ({ endOffset }) => scale(endOffset), 0, axis)}"/>`;
  const chart = html`<svg viewBox="0 0 ${columns} 100" preserveAspectRatio="none" aria-hidden="true">${whole}${layers}${ranges.map((range) => renderHeld(points, range, drawing))}</svg>`;
  return html`<div class="ln log-end" data-server="${replica.broker}"><span>log of ${replica.broker}</span><div class="tr">${chart}${renderUnpolled(replica, axis)}${ranges.map((range) => renderRange(range, drawing))}${renderEpochs(replica, axis)}${renderTruncations(replica, axis)}</div></div>`;
}

/**
 * Adds a point for the last lost message's acknowledgement. It proves that the log reached that offset, even if the
 * broker failed before the next poll.
 */
function withAcknowledged(states: readonly Point[], lost: LostRange): readonly Point[] {
  const before = states.findLast(({ atMs }) => atMs <= lost.lastMs);
  if (before === undefined || before.endOffset > lost.lastOffset) return states;
  const acknowledged = { atMs: lost.lastMs, endOffset: lost.lastOffset + 1, epochs: before.epochs };
  return [...states, acknowledged].sort((a, b) => a.atMs - b.atMs);
}

function endOfEpoch({ epochs, endOffset }: Point, epoch: number): number {
  const index = epochs.findLastIndex((entry) => entry.epoch === epoch);
  return index === -1 ? 0 : Math.min(endOffset, epochs[index + 1]?.startOffset ?? endOffset);
}

/**
 * Returns the SVG path of a step chart, which keeps each height until the next point. If several points fall into one
 * column, the highest is shown.
 */
function areaPath(
  points: readonly Point[],
  heightOf: (point: Point) => number,
  baseline: number,
  axis: TimelineAxis,
): string {
  const byColumn = Map.groupBy(points, ({ atMs }) => Math.floor((percentOnAxis(atMs, axis) / 100) * columns));
  const floor = Math.round(100 - baseline);
  const steps: string[] = [];
  let y = floor;
  const stepTo = (x: number, height: number) => {
    const next = Math.round(100 - height);
    if (next !== y) steps.push(`H${x}V${next}`);
    y = next;
  };
  for (const [column, same] of byColumn) {
    stepTo(column, Math.max(...same.map(heightOf)));
    if (!byColumn.has(column + 1)) stepTo(column + 1, heightOf(same.at(-1)!));
  }
  return `M0 ${floor}${steps.join('')}H${columns}V${floor}Z`;
}

/** Draws the part of the lost range that the replica's log contains. */
function renderHeld(points: readonly Point[], { place, lastOffset }: LostRange, { axis, scale }: Drawing): Html {
  const bottom = scale(place.offset);
  const first = points.findIndex((point) => point.atMs >= place.sentMs && logContainsMessage(point, place));
  if (first === -1) return noHtml;
  // Stop where the replica first loses the range. If its log grows again in the same epoch, it has different messages
  // at these offsets.
  const end = points.findIndex((point, i) => i > first && !logContainsMessage(point, place));
  const held = new Set(points.slice(first, end === -1 ? undefined : end));
  const heightOf = (point: Point) => {
    if (!held.has(point)) return bottom;
    return scale(Math.min(place.epoch === null ? point.endOffset : endOfEpoch(point, place.epoch), lastOffset + 1));
  };

  return html`<path class="lost" d="${areaPath(points, heightOf, bottom, axis)}"/>`;
}

function renderRange({ place, lastOffset }: LostRange, { axis, scale }: Drawing): Html {
  const bottom = roundPercent(scale(place.offset));
  const height = roundPercent(scale(lastOffset + 1) - bottom);
  return html`<s style="left:${percentOnAxis(place.acknowledgedMs, axis)}%;bottom:${bottom}%;height:${height}%"></s>`;
}

function renderUnpolled({ broker, states }: ReplicaHistory, axis: TimelineAxis): Html[] {
  return states.flatMap(({ atMs }, i) => {
    const untilMs = states[i + 1]?.atMs ?? axis.toMs;
    if (untilMs - atMs < unpolledFromMs) return [];
    const left = percentOnAxis(atMs, axis);
    const text = `${secondsFromOriginText(atMs, axis)}–${secondsFromOriginText(untilMs, axis)} s the log end of ${broker} is unknown`;
    return html`<i class="unpolled" style="left:${left}%;width:${roundPercent(percentOnAxis(untilMs, axis) - left)}%" data-period="${periodAttribute({ fromMs: atMs, toMs: untilMs }, axis)}" title="${text}"></i>`;
  });
}

function renderEpochs({ broker, states }: ReplicaHistory, axis: TimelineAxis): Html[] {
  const lastOf = (state: LogState | undefined) => state?.epochs.at(-1);
  const changes = states.filter((state, i) => lastOf(state) && lastOf(state)!.epoch !== lastOf(states[i - 1])?.epoch);
  return changes.slice(-epochsMax).map((state, i, shown) => {
    const { epoch, startOffset } = lastOf(state)!;
    const left = percentOnAxis(state.atMs, axis);
    const hasRoom = percentOnAxis(shown[i + 1]?.atMs ?? Infinity, axis) - left >= labelWidth || i === shown.length - 1;
    const text = `${secondsFromOriginText(state.atMs, axis)} s the log of ${broker} is in epoch ${epoch}, which begins at ${offsetText(startOffset)}`;
    const place = left > 100 - labelWidth ? 'right:0' : `left:${left}%`;
    return html`<b style="${place}" title="${text}">${hasRoom && `epoch ${epoch}`}</b>`;
  });
}

function renderTruncations(replica: ReplicaHistory, axis: TimelineAxis): Html[] {
  const cuts = truncationsOf(replica).slice(-epochsMax);
  return cuts.map(({ after, fromOffset, toOffset }, i) => {
    const left = percentOnAxis(after.atMs, axis);
    const verb = after.evidence.meaning?.cut === undefined ? 'loses' : 'truncates';
    const removed = `${verb} ${countWithNoun(fromOffset - toOffset, 'byte')}`;
    const text = `${secondsFromOriginText(after.atMs, axis)} s ${replica.broker} ${removed}, from ${offsetText(fromOffset)} to ${offsetText(toOffset)}`;
    const hasRoom = i === 0 || left - percentOnAxis(cuts[i - 1]!.after.atMs, axis) >= 2 * labelWidth;
    return html`<em${left > 80 && html` class="late"`} style="left:${left}%" title="${text}">${hasRoom && html`<span>${removed}</span>`}</em>`;
  });
}

function renderLegend(highest: number, lost: readonly LostRange[]): Html {
  const scale = `Height: the end of the log, from offset 0 to ${offsetText(highest)}. Hatched: the lab could not see it.`;
  if (lost.length === 0) return html`<div class="ln note"><span></span><div>${scale}</div></div>`;
  const more = lost.length > rangesNamed ? [countWithNoun(lost.length - rangesNamed, 'more range')] : [];
  const named = [...lost.slice(0, rangesNamed).map(rangeText), ...more].join('; ');
  return html`<div class="ln note"><span></span><div><strong>Dashed: ${named}; not to scale. Red: the replica has that range.</strong> ${scale}</div></div>`;
}

function rangeText({ place, lastOffset, count }: LostRange): string {
  const offsets =
    lastOffset === place.offset
      ? `offset ${offsetText(lastOffset)}`
      : `offsets ${offsetText(place.offset)} to ${offsetText(lastOffset)}`;
  return `${offsets}, where ${place.broker} stored ${countWithNoun(count, 'lost message')}`;
}
