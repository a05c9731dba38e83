import { tableLines } from '../../../base/text/table.ts';
import { wrap, wrapLines } from '../../../base/text/wrap.ts';
import { choiceDoubts, choiceRows } from '../../../model/comparison/choice-text.ts';
import { advisedChoices } from '../../../model/comparison/choices.ts';

/** The last column gets the rest. The second has room for the longest setting. */
const widths = [17, 26, 23];
const narrowest = 100;

/** The table "What to run" of the analysis. On a narrow terminal, each row is a paragraph. */
export function renderChoices(columns: number): string {
  const choices = advisedChoices();
  const rows = choiceRows(choices).map((cells, i) => [i === 0 ? '' : String(i)].concat(cells));
  const notes = [
    'Every row needs flushDiskType=SYNC_FLUSH, and on 5.5.1 timerEnableRetryUntilSuccess=true.',
    ...choiceDoubts(choices),
  ];
  const lines =
    columns < narrowest
      ? rows
          .slice(1)
          .map(([number, need, run, cost, risk]) =>
            wrap(`${number} ${need}: run ${run}. ${cost} ${risk}`, columns - 2, '  '),
          )
      : tableLines(rows.flatMap((cells) => wrapped(cells, columns)));
  return [...lines, wrap(notes.join(' '), columns, '')].join('\n');
}

function wrapped(cells: readonly string[], columns: number): string[][] {
  const fixed = [1, ...widths];
  const rest = fixed.reduce((left, width) => left - width - 2, columns);
  const lines = cells.map((cell, i) => wrapLines(cell, fixed[i] ?? rest));
  return Array.from({ length: Math.max(...lines.map(({ length }) => length)) }, (_, i) =>
    lines.map((own) => own[i] ?? ''),
  );
}
