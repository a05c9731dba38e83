import { type Html, html, noHtml } from '../../../base/text/html.ts';
import { countWithNoun, durationText } from '../../../base/text/units.ts';
import type { ScenarioEvidence } from '../evidence.ts';
import {
  type TimelineBar,
  type TimelineLane,
  buildTimelineLanes,
  type TimelineMark,
  scenarioTimeSpan,
  type TimeSpan,
} from '../lanes.ts';
import { sendCategories, type SendCategory, sendDensity } from '../send-density.ts';
import type { LostRange } from '../story/lost-ranges.ts';
import type { LostMessages } from '../story/lost-messages.ts';
import type { ReplicaHistory } from '../story/replica-logs.ts';
import { groupSentencesByMoment, type StorySentence } from '../story/story.ts';
import type { ScenarioResult } from '../types.ts';
import { type TimelineAxis, periodAttribute, roundPercent, secondsFromOriginText, percentOnAxis } from './axis.ts';
import { renderReplicaLanes } from './replica-lanes.ts';

const sendWords: Readonly<Record<SendCategory, string>> = {
  acknowledged: 'acknowledged',
  lost: 'of them lost',
  allowed: 'lost, as allowed',
  warned: 'stored only',
  refused: 'refused',
  unknown: 'no response',
};

/** The legend of the timelines, which the page shows once. */
export const timelineLegend = html`<details class="key"><summary>How to read the timelines</summary><ul>
<li>✕ killed (SIGKILL), ■ stopped (SIGTERM), ❚❚ paused (SIGSTOP), ▶ resumed. The numbers in the lane “story” are those of its sentences.</li>
<li>SyncStateSet: the numbers of the in-sync replicas, such as “0, 1” for broker-a-0 and broker-a-1</li>
<li>Messages are shown at the time of their response. Stored only: stored, but not flushed or replicated in time. Red: acknowledged, and then lost. No response: possibly stored. Very small counts are enlarged to be visible.</li></ul></details>`;

const columns = 120;
const stripHeight = 16;
const ticksMax = 8;
const roundSeconds = [0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600];
/** The minimum distance between two sentence numbers in the timeline's story lane, in percent of the axis. */
const numberWidth = 4.2;

/** What a timeline shows besides the lab's events and sends. */
export interface TimelineExtras {
  readonly losses?: LostMessages;
  readonly replicas?: readonly ReplicaHistory[];
  readonly lostRanges?: readonly LostRange[];
  readonly sentences?: readonly StorySentence[];
}

export function renderTimeline(
  scenario: ScenarioResult,
  { timeline, attempts }: Pick<ScenarioEvidence, 'timeline' | 'attempts'>,
  { losses, replicas = [], lostRanges = [], sentences = [] }: TimelineExtras = {},
): Html {
  const axis = axisOf(scenario, sentences);
  // End the lanes at the last step or sentence. The axis of a story has a margin after that, during which the cleanup
  // kills the servers.
  const endMs = Math.max(scenarioTimeSpan(scenario).toMs, sentences.at(-1)?.atMs ?? 0);
  const lanes = buildTimelineLanes(scenario, timeline, { fromMs: axis.fromMs, toMs: endMs });
  if (lanes.length === 0) return noHtml;
  const tickMs = tickOf(axis);
  const density = sendDensity(attempts, axis, columns, losses);
  const present = sendCategories.filter((end) => density.totals[end] > 0);
  const strips = present.map((end) => renderStrip(end, density.columns[end], density.totals[end]));
  const sends = present.map((end) => `${density.totals[end]} ${sendWords[end]}`).join(', ') || 'none';
  const summary = `Timeline over ${durationText(axis.toMs - axis.fromMs)}. ${lanes.map(laneInWords).join('; ')}. Sends: ${sends}.`;
  const drawn = [
    renderAxis(axis, tickMs),
    renderNumbers(sentences, axis),
    lanes.map((lane) => renderLane(lane, axis)),
    strips,
    renderReplicaLanes(replicas, timeline, lostRanges, axis),
  ];
  return html`<div class="tl" role="img" aria-label="${summary}" data-period="${periodAttribute(axis, axis)}" style="--t:${percentOnAxis(axis.fromMs + tickMs, axis)}%">${drawn}</div>`;
}

/**
 * Returns the period that the timeline shows. With a story, the period can extend into the final audit, and omits the
 * servers' startup, which can take most of a run.
 */
function axisOf(scenario: ScenarioResult, sentences: readonly StorySentence[]): TimelineAxis {
  const { fromMs: originMs, toMs: stepsEndMs } = scenarioTimeSpan(scenario);
  if (sentences.length === 0) return { originMs, fromMs: originMs, toMs: stepsEndMs };
  const firstMs = Math.max(originMs, sentences[0]!.atMs);
  const lastMs = Math.max(stepsEndMs, sentences.at(-1)!.atMs);
  const toMs = Math.round(lastMs + (lastMs - firstMs) * 0.02);
  const earliestMs = firstMs - Math.max(3000, (toMs - firstMs) / 5);
  const tickMs = tickOf({ fromMs: Math.max(originMs, earliestMs), toMs });
  return { originMs, fromMs: originMs + Math.max(0, Math.floor((earliestMs - originMs) / tickMs) * tickMs), toMs };
}

function laneInWords({ label, bars, marks }: TimelineLane): string {
  return `${label || 'more links'}: ${countWithNoun(bars.length + marks.length, 'event')}`;
}

function tickOf({ fromMs, toMs }: TimeSpan): number {
  const length = (toMs - fromMs) / 1000;
  return (roundSeconds.find((step) => length / step <= ticksMax) ?? Math.ceil(length / ticksMax)) * 1000;
}

function renderAxis(axis: TimelineAxis, tickMs: number): Html {
  const count = Math.floor((axis.toMs - axis.fromMs) / tickMs) + 1;
  const ticks = Array.from({ length: count }, (_, i) => axis.fromMs + i * tickMs);
  const texts = ticks.map(
    (atMs) => html`<b style="left:${percentOnAxis(atMs, axis)}%">${(atMs - axis.originMs) / 1000}</b>`,
  );
  return html`<div class="ln ax"><span>seconds</span><div class="tr">${texts}</div></div>`;
}

/** Renders a lane with the numbers of the story's sentences. Numbers that would overlap share one label. */
function renderNumbers(sentences: readonly StorySentence[], axis: TimelineAxis): Html {
  const labels: { left: number; first: number; last: number }[] = [];
  for (const [i, moment] of groupSentencesByMoment(sentences).entries()) {
    const left = Math.min(percentOnAxis(moment[0]!.atMs, axis), 100 - numberWidth / 2);
    const previous = labels.at(-1);
    if (previous !== undefined && left - previous.left < numberWidth) previous.last = i + 1;
    else labels.push({ left, first: i + 1, last: i + 1 });
  }
  if (labels.length === 0) return noHtml;
  const marks = labels.map(
    ({ left, first, last }) => html`<u class="number" style="left:${left}%">${first}${last > first && `–${last}`}</u>`,
  );
  return html`<div class="ln"><span>story</span><div class="tr">${marks}</div></div>`;
}

function renderLane({ label, server, bars, marks }: TimelineLane, axis: TimelineAxis): Html {
  const parts = [
    bars.filter(({ toMs }) => toMs >= axis.fromMs).map((bar) => renderBar(bar, axis)),
    marks.filter(({ atMs }) => atMs >= axis.fromMs).map((mark) => renderMark(mark, axis)),
  ];
  return html`<div class="ln"${server !== undefined && html` data-server="${server}"`}><span>${label}</span><div class="tr">${parts}</div></div>`;
}

/** The minimum width, in percent, of a bar that shows its label. */
const labelledFrom = 4;

function renderBar({ fromMs, toMs, kind, label, text }: TimelineBar, axis: TimelineAxis): Html {
  const left = percentOnAxis(fromMs, axis);
  const width = Math.max(0.2, roundPercent(percentOnAxis(toMs, axis) - left));
  const when = `${secondsFromOriginText(fromMs, axis)}–${secondsFromOriginText(toMs, axis)} s`;
  return html`<i class="${kind}" style="left:${left}%;width:${width}%" data-period="${periodAttribute({ fromMs, toMs }, axis)}" title="${when} ${text}">${width >= labelledFrom && label}</i>`;
}

const markSigns: Readonly<Record<string, string>> = {
  SIGKILL: '✕',
  SIGTERM: '■',
  SIGSTOP: '❚❚',
  SIGCONT: '▶',
  ended: '|',
};

function renderMark({ atMs, kind, text }: TimelineMark, axis: TimelineAxis): Html {
  return html`<u class="${kind}" style="left:${percentOnAxis(atMs, axis)}%" title="${secondsFromOriginText(atMs, axis)} s ${text}">${markSigns[kind] ?? '•'}</u>`;
}

/**
 * Renders the histogram of one category of sends. Heights follow the square root of the count, so that small counts
 * stay visible next to large ones.
 */
function renderStrip(end: SendCategory, counts: readonly number[], total: number): Html {
  const most = Math.max(1, ...counts);
  const height = (count: number) => (count === 0 ? 0 : Math.max(2, Math.round(Math.sqrt(count / most) * stripHeight)));
  const tops = counts.map((count) => stripHeight - height(count));
  const steps = tops.map((top, i) => (top === tops[i + 1] ? '' : `V${top}H${i + 1}`));
  const path = `M0 ${stripHeight}${steps.join('')}V${stripHeight}Z`;
  const label = `${total.toLocaleString('en')} ${sendWords[end]}`;
  return html`<div class="ln"><span>${label}</span><div class="tr"><svg class="${end}" viewBox="0 0 ${columns} ${stripHeight}" preserveAspectRatio="none" aria-hidden="true"><path d="${path}"/></svg></div></div>`;
}
