import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { issueLink } from './known-issues-page.ts';
import { isResultOfRelease } from '../../model/known-issues/recorded-results.ts';
import { markdownText } from '../../suite/report/text/markdown.ts';
import {
  hasFailed,
  isFromOlderChecks,
  resultSeverityRank,
  type WorstPublishedResult,
} from '../../suite/published/standing.ts';
import { type BuildVerdictColumn, commandToRepeatResult } from './statement-columns.ts';

export const runsPageFile = path.join(projectRoot, 'docs/reference/runs.md');

export function runsPage(columns: readonly BuildVerdictColumn[]): string {
  const table = (heading: readonly string[], rowsOf: (column: BuildVerdictColumn) => string[][]) =>
    markdownTable(
      ['Build', ...heading],
      columns.flatMap((column) => rowsOf(column).map((row) => [column.name].concat(row))),
    ).join('\n');
  return `# Published runs

*Generated from \`matrix/results\`.*

These runs are behind the [verdicts of the statements](statements.md). A scenario is listed with its worst current result.

## Unexplained and inconclusive scenarios

${table(['Scenario', 'Result', 'Reason'], openRows)}

## The final audit

${table(['Result', 'Scenarios', 'One of them'], auditRows)}

## Runs

"Older" counts the results that an earlier version of the checks gave. Today's checks might decide them differently.

${runTables(columns).join('\n\n')}
`;
}

function worstFirst({ build: { release, standings } }: BuildVerdictColumn): WorstPublishedResult[] {
  return [...standings.values()]
    .filter((standing) => isResultOfRelease(release, standing))
    .sort((a, b) => resultSeverityRank(a) - resultSeverityRank(b));
}

function openRows(column: BuildVerdictColumn): string[][] {
  return worstFirst(column)
    .filter(({ verdict }) => verdict === 'fail' || verdict === 'inconclusive')
    .map((result) => [`\`${result.scenario}\``, resultText(result), markdownText(result.reason ?? '')]);
}

function auditRows(column: BuildVerdictColumn): string[][] {
  const isOfAudit = ({ steps, loss, losses = [] }: WorstPublishedResult) =>
    steps === 'pass' || (loss === 'yes' && losses.every(({ step }) => step === undefined));
  const failed = worstFirst(column).filter((result) => hasFailed(result) && isOfAudit(result));
  return Array.from(Map.groupBy(failed, resultText), ([text, same]) => [
    text,
    String(same.length),
    `\`${commandToRepeatResult(same[0]!, same[0]!.run)}\``,
  ]);
}

function resultText({ verdict, loss, issues = [] }: WorstPublishedResult): string {
  const state = loss === 'yes' ? '**lost messages**' : verdict === 'inconclusive' ? 'no result' : 'failed';
  const causes = issues.length === 0 ? '' : ` (${issues.map((id) => issueLink(id)).join(', ')})`;
  return `${state}${verdict === 'fail' ? ', unexplained' : ''}${causes}`;
}

/** Returns one table of runs for each machine. Runs on the same day with the same options share a row. */
function runTables(columns: readonly BuildVerdictColumn[]): string[] {
  const all = columns.flatMap(({ name, build }) =>
    build.runs.map((run) => ({ run, options: [name, run.started.slice(0, 10), run.target, run.profile, run.seed] })),
  );
  const heading = [
    'Build',
    'Date',
    'Target',
    'Profile',
    'Seed',
    'Scenarios',
    'Older',
    'Minutes',
    'Commits of Switchlab',
  ];
  return Array.from(
    Map.groupBy(all, ({ run }) => run.hardware),
    ([hardware, ofHardware]) => {
      const rows = Array.from(Map.groupBy(ofHardware, ({ options }) => options.join()).values(), (same) => {
        const results = same.flatMap(({ run }) => run.results);
        const minutes = same.reduce((sum, { run }) => sum + (run.minutes ?? 0), 0);
        const commits = new Set(results.flatMap(({ commit }) => commit ?? []));
        return [
          ...same[0]!.options,
          results.length,
          results.filter(isFromOlderChecks).length,
          minutes,
          [...commits].join(', '),
        ].map(String);
      });
      return `On ${hardware}:\n\n${markdownTable(heading, rows).join('\n')}`;
    },
  );
}
