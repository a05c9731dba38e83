import { type Html, html, noHtml } from '../../../base/text/html.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { historyFileName } from '../../../lab/run/history-file.ts';
import type { LostMessages, LostSend } from '../story/lost-messages.ts';
import type { ScenarioResult } from '../types.ts';
import { fileLink, scrollingTable, tableCells } from './text.ts';

const rowsMax = { whole: 20_000, brief: 10 } as const;
const headings = ['key', 'acknowledged at, s', 'by', 'topic', 'queue', 'queue offset'];

/** Lists the protected messages that were lost, in the order of their acknowledgements. */
export function renderLostList(
  { startedMs, evidence }: ScenarioResult,
  losses: LostMessages,
  sends: readonly LostSend[],
  size: keyof typeof rowsMax,
): Html {
  const recorded = new Set(sends.map(({ send }) => send.key));
  const unrecorded = [...losses].filter(([key, fate]) => fate === 'lost' && !recorded.has(key));
  const rows = [
    ...sends.map((lost) => cellsOf(lost, startedMs)),
    ...unrecorded.map(([key]) => [key, 'not recorded', '', '', '', '']),
  ];
  if (rows.length === 0) return noHtml;
  const shown = rows.slice(0, rowsMax[size]).map((cells) => html`<tr>${tableCells(cells)}</tr>`);
  const omission =
    shown.length < rows.length &&
    html`<p class="legend">To stay small, this page lists the first ${shown.length}. ${fileLink(`${evidence}/${historyFileName}`, 'The history')} has every send.</p>`;
  return html`<details class="lost-list"><summary>${countWithNoun(rows.length, 'lost message')}</summary>${scrollingTable(headings, shown)}${omission}</details>`;
}

function cellsOf({ send, broker }: LostSend, startedMs: number): string[] {
  const { key, answeredMs, brokerName, topic, queueId, queueOffset } = send;
  const place = [topic, queueId, queueOffset].map((value) => String(value ?? ''));
  return [key, ((answeredMs - startedMs) / 1000).toFixed(3), broker ?? brokerName, ...place];
}
