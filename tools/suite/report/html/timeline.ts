import type { SendAttempt } from '../../../lab/judge/history/ledger.ts';
import type { FailurePoint } from '../failure.ts';
import { type Bar, type Lane, lanesOf, type Mark, type TimeSpan, spanOf } from '../lanes.ts';
import { sendDensity, type SendCategory, sendCategories } from '../send-density.ts';
import type { ScenarioResult } from '../types.ts';
import { counted, durationText } from '../../../base/text/units.ts';
import { escape } from '../../../base/text/html.ts';
import type { Timed } from '../../../lab/judge/history/events.ts';
import type { LostMessages } from '../lost-messages.ts';

const sendWords: Readonly<Record<SendCategory, string>> = {
  acknowledged: 'acknowledged',
  lost: 'of them lost',
  allowed: 'lost, as allowed',
  warned: 'stored only',
  refused: 'refused',
  unknown: 'no response',
};

/** The legend of the timelines, which the page shows once. */
export const timelineKey = `<details class="key"><summary>How to read the timelines</summary><ul>
<li>✕ killed (SIGKILL), ■ stopped (SIGTERM), ❚❚ paused (SIGSTOP), ▶ resumed, ▼ what the scenario failed on</li>
<li>SyncStateSet: the numbers of the in-sync replicas, such as “0, 1” for broker-a-0 and broker-a-1</li>
<li>Messages are shown at the time of their response. Stored only: stored, but not flushed or replicated in time. Red: acknowledged, and then lost. No response: possibly stored. Very small counts are enlarged to be visible.</li></ul></details>`;

const columns = 120;
const stripHeight = 16;
const ticksMax = 8;
const roundSeconds = [0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600];

export function renderTimeline(
  scenario: ScenarioResult,
  timeline: readonly Timed[],
  attempts: readonly SendAttempt[],
  failure: FailurePoint | null,
  losses?: LostMessages,
): string {
  const span = spanOf(scenario);
  const found = lanesOf(scenario, timeline);
  if (found.length === 0) return '';
  const lanes = [...(failure === null ? [] : [momentLane(failure, span)]), ...found];
  const tickMs = tickOf(span);
  const density = sendDensity(attempts, span, columns, losses);
  const present = sendCategories.filter((end) => density.totals[end] > 0);
  const strips = present.map((end) => renderStrip(end, density.columns[end], density.totals[end]));
  const summary = `Timeline over ${durationText(span.toMs - span.fromMs)}. ${lanes.map(laneInWords).join('; ')}. Sends: ${
    present.map((end) => `${density.totals[end]} ${sendWords[end]}`).join(', ') || 'none'
  }.`;
  const tick = share(tickMs, { fromMs: 0, toMs: span.toMs - span.fromMs });
  return `<div class="tl" role="img" aria-label="${escape(summary)}" style="--t:${tick}%">${renderAxis(span, tickMs)}${lanes
    .map((lane) => renderLane(lane, span))
    .join('')}${strips.join('')}</div>`;
}

function momentLane({ momentMs, violation }: FailurePoint, span: TimeSpan): Lane {
  const atMs = Math.min(momentMs, span.toMs);
  const text = violation === null ? 'the check failed' : 'first affected message';
  return { label: 'failure', bars: [], marks: [{ atMs, kind: 'moment', text }] };
}

function laneInWords({ label, bars, marks }: Lane): string {
  return `${label || 'more links'}: ${counted(bars.length + marks.length, 'event')}`;
}

function tickOf({ fromMs, toMs }: TimeSpan): number {
  const seconds = (toMs - fromMs) / 1000;
  return (roundSeconds.find((step) => seconds / step <= ticksMax) ?? seconds / ticksMax) * 1000;
}

function renderAxis(span: TimeSpan, tickMs: number): string {
  const lengthMs = span.toMs - span.fromMs;
  const ticks = Array.from({ length: Math.floor(lengthMs / tickMs) + 1 }, (_, i) => i * tickMs);
  const texts = ticks.map((atMs) => `<b style="left:${share(span.fromMs + atMs, span)}%">${atMs / 1000}</b>`);
  return `<div class="ln ax"><span>seconds</span><div class="tr">${texts.join('')}</div></div>`;
}

function renderLane({ label, bars, marks }: Lane, span: TimeSpan): string {
  const parts = [...bars.map((bar) => renderBar(bar, span)), ...marks.map((mark) => renderMark(mark, span))];
  return `<div class="ln"><span>${escape(label)}</span><div class="tr">${parts.join('')}</div></div>`;
}

/** The minimum width, in percent, of a bar that shows its label. */
const labelledFrom = 4;

function renderBar({ fromMs, toMs, kind, label, text }: Bar, span: TimeSpan): string {
  const left = share(fromMs, span);
  const width = Math.max(0.2, round(share(toMs, span) - left));
  const when = `${seconds(fromMs, span)}–${seconds(toMs, span)} s`;
  const shown = width >= labelledFrom ? escape(label) : '';
  return `<i class="${kind}" style="left:${left}%;width:${width}%" title="${escape(`${when} ${text}`)}">${shown}</i>`;
}

const markSigns: Readonly<Record<string, string>> = {
  SIGKILL: '✕',
  SIGTERM: '■',
  SIGSTOP: '❚❚',
  SIGCONT: '▶',
  ended: '|',
  moment: '▼',
};

function renderMark({ atMs, kind, text }: Mark, span: TimeSpan): string {
  const what = escape(`${seconds(atMs, span)} s ${text}`);
  return `<u class="${kind}" style="left:${share(atMs, span)}%" title="${what}">${markSigns[kind] ?? '•'}</u>`;
}

/** Heights follow the square root of the count, so that small counts stay visible next to large ones. */
function renderStrip(end: SendCategory, counts: readonly number[], total: number): string {
  const most = Math.max(1, ...counts);
  const height = (count: number) => (count === 0 ? 0 : Math.max(2, Math.round(Math.sqrt(count / most) * stripHeight)));
  const steps = counts.map((count, i) => `V${stripHeight - height(count)}H${i + 1}`);
  const path = `M0 ${stripHeight}${steps.join('')}V${stripHeight}Z`;
  const label = `${total.toLocaleString('en')} ${sendWords[end]}`;
  return `<div class="ln"><span>${label}</span><div class="tr"><svg class="${end}" viewBox="0 0 ${columns} ${stripHeight}" preserveAspectRatio="none" aria-hidden="true"><path d="${path}"/></svg></div></div>`;
}

/** The position of a time on the axis, in percent. */
function share(atMs: number, { fromMs, toMs }: TimeSpan): number {
  return round(Math.min(100, Math.max(0, ((atMs - fromMs) / (toMs - fromMs)) * 100)));
}

function round(percent: number): number {
  return Math.round(percent * 100) / 100;
}

function seconds(atMs: number, { fromMs }: TimeSpan): string {
  return ((atMs - fromMs) / 1000).toFixed(2);
}
