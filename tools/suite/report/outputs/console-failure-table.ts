// The result of a run with `--cluster` or `--program`, for the terminal.
import type { CommandResult } from '../../../base/text/result.ts';
import { tableLines } from '../../../base/text/table.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { wrapWithIndent } from '../../../base/text/wrap.ts';
import type { FailureTableView } from '../types.ts';

const width = 116;

/**
 * Returns the final terminal output for a table of failures.
 * @param showsNotes if false, only counts the notes, which say how the test cluster differs from the user's
 */
export function tableResult(table: FailureTableView, showsNotes: boolean): CommandResult {
  const { title, summary, heading, rows, clients, remarks, notes } = table;
  return {
    details: [
      showsNotes ? notes.map((note) => wrapWithIndent(note, width, '  ')).join('\n') : '',
      [title, ...tableLines([heading, ...rows])].join('\n'),
      clients === undefined ? '' : tableLines([clients.heading, ...clients.rows]).join('\n'),
      remarks.map((text, i) => `${`${i + 1}.`.padEnd(4)}${wrapWithIndent(text, width, '    ')}`).join('\n'),
    ],
    verdict: summary[0]!,
    evidence: summary.slice(1),
    notTested: [
      'your hosts and network, because the cluster is local',
      ...(showsNotes || notes.length === 0 ? [] : [`what the report lists in ${countWithNoun(notes.length, 'note')}`]),
    ],
    next: [
      table.isHarmless || remarks.length === 0
        ? 'Check that your applications tolerate the stops in the table.'
        : 'Act on the numbered remarks, and run the affected rows again with --row.',
    ],
  };
}
