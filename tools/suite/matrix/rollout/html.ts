import { type Html, html, noHtml } from '../../../base/text/html.ts';
import { badge } from '../../report/html/text.ts';
import { columnHeadingLines } from '../grid.ts';
import type { MatrixLineUp, MatrixWalk } from '../result.ts';
import { cellSourceLabels } from '../summary.ts';
import { graphStyle, renderWalkGraph } from './graph.ts';
import { allWalks } from './states.ts';
import { walkReasons } from './text.ts';

export const rolloutStyle = `.walks{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(24rem,100%),1fr));gap:1rem}
.walks figure{margin:0;padding:.6rem;border:1px solid var(--line);border-radius:8px}.walks figcaption{margin-bottom:.6rem}
.walks p{margin:0 0 .6rem;overflow-wrap:anywhere}${graphStyle}`;

export const rolloutLegend: Html = html`<p class="legend">Each box is a state, and links to its evidence. The thick line is a safe route: no state on it is harmful, and each has a way back. Dashed steps were not taken with this seed. A yellow state is harmful, as expected; a red one is not as expected.</p>`;

/** A section for each walk, with a drawing for each line-up that has it. */
export function renderRollouts(lineUps: readonly MatrixLineUp[]): Html {
  const figures = lineUps.flatMap((lineUp) => allWalks([lineUp]).map((walk) => ({ lineUp, walk })));
  const sections = Array.from(
    Map.groupBy(figures, ({ walk }) => walk.title),
    ([title, same]) =>
      html`<h3>${title}</h3><div class="walks">${same.map(({ lineUp, walk }) => renderFigure(lineUp, walk))}</div>`,
  );
  return html`${sections}`;
}

function renderFigure(lineUp: MatrixLineUp, walk: MatrixWalk): Html {
  const { verdict, source } = walk;
  const origin = source === 'played' ? noHtml : html` <small>${cellSourceLabels[source]}</small>`;
  const reasons = verdict === null || verdict === 'pass' ? [] : walkReasons(walk).map((text) => html`<p>${text}</p>`);
  const caption = html`<figcaption><b>${columnHeadingLines(lineUp).join(', ')}</b> ${badge(verdict)}${origin}</figcaption>`;
  return html`<figure>${caption}${reasons}${verdict === null ? noHtml : renderWalkGraph(walk)}</figure>`;
}
