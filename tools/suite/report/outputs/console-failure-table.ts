// The result of a run with `--cluster` or `--program`, for the terminal.
import type { CommandResult } from '../../../base/text/result.ts';
import { tableLines } from '../../../base/text/table.ts';
import { counted } from '../../../base/text/units.ts';
import { wrap } from '../../../base/text/wrap.ts';
import type { TableView } from '../types.ts';

const width = 116;

/** @param showsNotes false only counts the notes, which say how the copy differs from the user's cluster */
export function tableResult(table: TableView, showsNotes: boolean): CommandResult {
  const { title, summary, heading, rows, clients, remarks, notes } = table;
  return {
    details: [
      showsNotes ? notes.map((note) => wrap(note, width, '  ')).join('\n') : '',
      [title, ...tableLines([heading, ...rows])].join('\n'),
      clients === undefined ? '' : tableLines([clients.heading, ...clients.rows]).join('\n'),
      remarks.map((text, i) => `${`${i + 1}.`.padEnd(4)}${wrap(text, width, '    ')}`).join('\n'),
    ],
    verdict: summary[0]!,
    evidence: summary.slice(1),
    notTested: [
      'your hosts and network, because the cluster is local',
      ...(showsNotes || notes.length === 0 ? [] : [`what the report lists in ${counted(notes.length, 'note')}`]),
    ],
    next: [
      table.isHarmless || remarks.length === 0
        ? 'Check that your applications tolerate the stops in the table.'
        : 'Act on the numbered remarks, and run the affected rows again with --row.',
    ],
  };
}
