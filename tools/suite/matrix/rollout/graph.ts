// Draws the states of a walk. Each row has the states with the same number of changes.
import { type Html, html, noHtml } from '../../../base/text/html.ts';
import { isHarmful, stateText } from '../../../lab/upgrade/rollout/states.ts';
import type { MatrixState, MatrixWalk } from '../result.ts';
import { observedStateText, safeRoute, wayBackText } from './states.ts';

const boxWidth = 305;
const lineHeight = 17;
const padding = 7;
const gap = { across: 14, down: 26 };

export const graphStyle = `.walk{display:block;max-width:100%;height:auto;margin:0 auto;font-size:12px}.walk text{fill:var(--fg)}
.walk rect{fill:var(--card);stroke:var(--line)}.walk .safe rect{fill:var(--pass-bg)}.walk .harmful rect{fill:var(--deviates-bg)}
.walk .fail rect{fill:var(--fail-bg);stroke:var(--fail);stroke-width:2}.walk .open rect{stroke-dasharray:4 3;stroke:var(--soft)}
.walk .seen{font-weight:600}.walk a .seen{text-decoration:underline}
.walk line{stroke:var(--soft)}.walk line.untried{stroke-dasharray:3 4}.walk line.route{stroke:var(--pass);stroke-width:5}`;

interface Box {
  readonly state: MatrixState;
  readonly x: number;
  readonly y: number;
}

export function renderWalkGraph(walk: MatrixWalk): Html {
  const rows = [...Map.groupBy(walk.states, ({ changes }) => changes.length).values()];
  const boxHeight = (Object.keys(walk.states[0]!.parts).length + 2) * lineHeight + 2 * padding;
  const widthOf = ({ length }: readonly MatrixState[]) => length * (boxWidth + gap.across);
  const width = Math.max(...rows.map(widthOf));
  const height = rows.length * (boxHeight + gap.down) - gap.down + 2;
  const boxes = rows.flatMap((row, depth) =>
    row.map((state, i) => ({
      state,
      x: (width - widthOf(row) + gap.across) / 2 + i * (boxWidth + gap.across),
      y: depth * (boxHeight + gap.down) + 1,
    })),
  );
  const route = safeRoute(walk);
  const step = (from: Box, to: Box) => {
    const isTaken = to.state.from === from.state.id;
    const kind = isTaken ? (route.includes(to.state) ? 'route' : 'taken') : 'untried';
    const middle = boxWidth / 2;
    return html`<line class="${kind}" x1="${from.x + middle}" y1="${from.y + boxHeight}" x2="${to.x + middle}" y2="${to.y}"/>`;
  };
  const steps = boxes.flatMap((to) => boxes.filter((from) => leadsTo(from, to)).map((from) => step(from, to)));
  const states = boxes.map((box) => renderBox(box, boxHeight, walk.evidence, route.includes(box.state)));
  return html`<svg class="walk" role="group" aria-label="${walk.title}" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">${steps}${states}</svg>`;
}

function leadsTo({ state: from }: Box, { state: to }: Box): boolean {
  return to.changes.length === from.changes.length + 1 && from.changes.every((name) => to.changes.includes(name));
}

function renderBox({ state, x, y }: Box, height: number, evidence: string | null, isOnRoute: boolean): Html {
  const parts = Object.entries(state.parts).map(([part, text]) => stateText({ [part]: text }));
  const sign = { fail: '✕ ', inconclusive: '? ' }[state.verdict as string] ?? '';
  const wayBack = wayBackText(state);
  const line = (text: string, row: number, kind = '') =>
    html`<text class="${kind}" x="${x + padding}" y="${y + padding + (row + 0.75) * lineHeight}">${text}</text>`;
  const lines = [
    ...parts.map((text, row) => line(text, row)),
    line(sign + observedStateText(state), parts.length, 'seen'),
    wayBack === '' ? noHtml : line(`way back: ${wayBack}`, parts.length + 1),
  ];
  const title = isOnRoute ? html`<title>On the safe route</title>` : noHtml;
  const box = html`<g class="${kindOf(state)}">${title}<rect x="${x}" y="${y}" width="${boxWidth}" height="${height}" rx="6"/>${lines}</g>`;
  return evidence === null || state.observed === null ? box : html`<a href="${evidence}">${box}</a>`;
}

function kindOf({ verdict, observed, avoided }: MatrixState): string {
  if (verdict !== 'pass') return verdict === 'fail' ? 'fail' : 'open';
  if (isHarmful(observed!) || avoided !== undefined) return 'harmful';
  return observed === 'safe' ? 'safe' : 'works';
}
