// Embeds the merged log in the page as compressed data, which `log-script.ts` unpacks when its scenario is opened.
import { gzipSync } from 'node:zlib';
import { maskSecretsInMessage } from '../../../base/secrets.ts';
import { type Html, html } from '../../../base/text/html.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { entryId, labSource } from '../logs/entry.ts';
import type { MergedLog, MergedRow } from '../logs/merged-log.ts';
import type { FailureAnalysis } from '../story/analysis.ts';
import type { ScenarioResult } from '../types.ts';
import { fileLink } from './text.ts';

/**
 * The size limits of an embedded log: how many rows it has around the row that is shown first, how many key rows, and
 * how many characters per row.
 */
export const logSizes = {
  whole: { rows: 20_000, keyRows: 2000, characters: 2000 },
  brief: { rows: 0, keyRows: 60, characters: 200 },
} as const;
type LogSize = (typeof logSizes)[keyof typeof logSizes];

export function renderMergedLog(scenario: ScenarioResult, analysis: FailureAnalysis, size: LogSize): Html {
  const { log, partlyRead, story } = analysis;
  const cited = new Set(story.sentences.flatMap(({ evidence }) => (evidence ? entryId(evidence) : [])));
  const rows = selectRows(log, cited, size);
  const left = log.rows.length - rows.length;
  const omissions = [
    left > 0 && `To stay small, this page leaves out ${countWithNoun(left, 'line')}. `,
    partlyRead.length > 0 && `Only the beginning of ${partlyRead.join(', ')} was read. `,
  ];
  const files = fileLink(`${scenario.evidence}/`, 'The scenario’s folder');
  return html`<div class="merged" data-log="${packed(rows, log, scenario, size)}"></div><p class="legend">${omissions}${files} has each server’s whole log.</p>`;
}

function selectRows({ rows, opening }: MergedLog, cited: ReadonlySet<string>, size: LogSize): MergedRow[] {
  const around = (some: readonly MergedRow[], count: number) => {
    const middle = some.findIndex(({ entry }) => entry === opening);
    const from = Math.max(0, Math.min(middle - Math.floor(count / 3), some.length - count));
    return some.slice(from, from + count);
  };
  const keys = rows.filter(({ isKey }) => isKey);
  const chosen = new Set([...around(rows, size.rows), ...around(keys, size.keyRows)]);
  return rows.filter((row) => chosen.has(row) || cited.has(entryId(row.entry)));
}

function packed(
  rows: readonly MergedRow[],
  { opening }: MergedLog,
  { startedMs }: ScenarioResult,
  size: LogSize,
): string {
  const sources = [...new Set(rows.map(({ entry }) => entry.source))].filter((source) => source !== labSource).sort();
  const table = rows.map(({ entry: { atMs, source, file, line, level, text, meaning }, isKey }) => {
    const shown = maskSecretsInMessage(text.slice(0, size.characters)) + (text.length > size.characters ? ' …' : '');
    return [
      atMs - startedMs,
      source,
      file,
      line,
      level,
      Number(isKey),
      meaning?.kind ?? '',
      meaning?.note ?? '',
      shown,
    ];
  });
  const data = { sources: [...sources, labSource], opening: rows.findIndex(({ entry }) => entry === opening), table };
  return gzipSync(JSON.stringify(data)).toString('base64');
}
