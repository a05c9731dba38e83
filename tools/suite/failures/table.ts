import { listText } from '../../base/text/list.ts';
import { markdownTable, tableLines } from '../../base/text/table.ts';
import { secondsText } from '../../base/text/units.ts';
import { wrap } from '../../base/text/wrap.ts';
import { gapMs } from '../../lab/check/writes.ts';
import { markdownText } from '../report/text/markdown.ts';
import type { FailureRow } from './rows.ts';

export interface FailureTable {
  /** The path that the user gave. */
  readonly cluster: string;
  /** What was tested, such as `Apache RocketMQ 5.5.1`. */
  readonly server: string;
  readonly rows: readonly FailureRow[];
  readonly notes: readonly string[];
}

const heading = ['Failure', 'Writes continue', 'Writes stop for', 'Acknowledged messages lost', 'See'];
const width = 116;

export function renderTable(table: FailureTable): string {
  const { cells, remarks } = layOut(table);
  return [
    titleOf(table),
    summaryOf(table).join('\n'),
    tableLines([heading, ...cells]).join('\n'),
    remarks.map((text, i) => `${`${i + 1}.`.padEnd(4)}${wrap(text, width, '    ')}`).join('\n'),
    table.notes.map((note) => wrap(note, width, '  ')).join('\n'),
  ]
    .filter((part) => part !== '')
    .join('\n\n');
}

export function renderMarkdown(table: FailureTable): string {
  const { cells, remarks } = layOut(table);
  const parts = [
    [`# ${markdownText(titleOf(table))}`],
    summaryOf(table).map((line) => `- ${markdownText(line)}`),
    markdownTable(
      heading,
      cells.map((row) => row.map(markdownText)),
    ),
    remarks.map((text, i) => `${i + 1}. ${markdownText(text)}`),
    table.notes.map((note) => `- ${markdownText(note)}`),
  ];
  return `${parts.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n')}\n`;
}

function titleOf({ cluster, server }: FailureTable): string {
  return `Failures of ${cluster}, on ${server}`;
}

function summaryOf({ rows }: FailureTable): string[] {
  const bySite = Map.groupBy(rows, ({ lostSite }) => lostSite);
  const sites = [...bySite].flatMap(([site, own]) => (site === null ? [] : [`Loss of site ${site}: ${worstOf(own)}.`]));
  return [`In the worst of ${rows.length} failures: ${worstOf(rows)}.`, ...sites];
}

function worstOf(rows: readonly FailureRow[]): string {
  const writes = new Set(rows.map(({ writesContinue }) => writesContinue));
  const losses = new Set(rows.map(({ loss }) => loss));
  // A row that lost messages has failed for that reason, which the summary names already.
  const verdicts = new Set(rows.flatMap(({ loss, verdict }) => (loss === 'yes' ? [] : [verdict])));
  const harms = [
    writes.has('no') ? 'writes stop' : writes.has('partly') && 'writes stop in some sites',
    losses.has('yes') || losses.has('stranded')
      ? 'acknowledged messages are lost'
      : losses.has('possible') && 'acknowledged messages can be lost',
    (verdicts.has('fail') || verdicts.has('deviates')) && 'the server fails a check',
    (writes.has('unknown') || losses.has('unknown') || verdicts.has('inconclusive')) && 'some results are unknown',
  ].filter((harm) => harm !== false);
  return harms.length === 0 ? 'writes continue, and no acknowledged message is lost' : harms.join('; ');
}

function layOut({ rows }: FailureTable): { cells: string[][]; remarks: string[] } {
  const remarksOf = ({ remedies, alike: { hosts } }: FailureRow) => [
    ...remedies,
    ...(hosts.length === 0 ? [] : [`The same failure as that of ${listText(hosts)}.`]),
  ];
  const remarks = [...new Set([...rows.flatMap(({ remedies }) => remedies), ...rows.flatMap(remarksOf)])];
  const numbers = (row: FailureRow) =>
    remarksOf(row)
      .map((text) => remarks.indexOf(text) + 1)
      .sort((a, b) => a - b);
  const cells = rows.map((row) => [
    row.failure,
    writesText(row),
    stopText(row),
    lossText(row),
    numbers(row).join(', '),
  ]);
  return { cells, remarks };
}

function writesText({ writesContinue, writingSites }: FailureRow): string {
  return writesContinue === 'partly' ? `only in ${writingSites.join(', ')}` : writesContinue;
}

function stopText({ writesContinue, stoppedMs, watchedMs }: FailureRow): string {
  if (writesContinue === 'no') return `all ${secondsText(watchedMs!, 0)} observed`;
  if (stoppedMs === null) return 'unknown';
  return stoppedMs < gapMs ? `under ${secondsText(gapMs, 0)}` : secondsText(stoppedMs, 0);
}

function lossText({ loss, lostMessages }: FailureRow): string {
  if (loss === 'stranded') return `YES: ${lostMessages}, unless it returns`;
  if (loss === 'yes') return lostMessages === null ? 'YES' : `YES: ${lostMessages}`;
  return loss === 'possible' ? 'POSSIBLE' : loss;
}
