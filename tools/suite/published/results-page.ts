import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { type Requirement, readRequirements } from '../report/scenarios/requirements.ts';
import { builtInScenarios } from '../report/scenarios/scenario-ids.ts';
import { markdownText } from '../report/text/markdown.ts';
import { hasFailed, type PublishedRelease, rankOf, type Standing } from './standing.ts';
import { scenariosFor, summaryTable } from './summary.ts';

export const resultsPageFile = path.join(projectRoot, 'docs/apache-results.md');

/** The results of one statement's scenarios on one release. */
interface Cell {
  readonly release: string;
  /** The worst first. */
  readonly standings: readonly Standing[];
  readonly notRun: number;
}

interface Row {
  readonly statement: Requirement;
  readonly cells: readonly Cell[];
}

const standingsIn = ({ cells }: Row) => cells.flatMap(({ standings }) => standings);
const isOpen = ({ standings, notRun }: Cell) =>
  notRun > 0 || standings.some(({ verdict }) => verdict === 'inconclusive');

/** A row is listed in the first section that it fits. */
const sections: readonly (readonly [title: string, fits: (row: Row) => boolean])[] = [
  ['Acknowledged messages were lost', (row) => standingsIn(row).some(({ lost }) => lost)],
  ['Failures that no known issue explains', (row) => standingsIn(row).some(({ verdict }) => verdict === 'fail')],
  ['Other known issues', (row) => standingsIn(row).some(hasFailed)],
  [
    'No complete result',
    (row) => row.cells.some(isOpen) || standingsIn(row).every(({ verdict }) => verdict !== 'pass'),
  ],
  ['Statements that held', () => true],
];

export function resultsPage(published: readonly PublishedRelease[]): string {
  const rows = rowsOf(published);
  const grouped = Map.groupBy(rows, (row) => sections.find(([, fits]) => fits(row))![0]);
  const heading = ['Statement', ...published.map(({ release }) => release), 'Reproduce it'];
  const tables = sections.flatMap(([title]) => {
    const own = grouped.get(title) ?? [];
    return own.length === 0 ? [] : [`## ${title}\n\n${markdownTable(heading, own.map(rowText)).join('\n')}`];
  });
  return `# Results of Apache RocketMQ releases

<!-- Generated from matrix/results by tools/suite/published/write-pages.ts. -->

This page shows what happened when [the scenarios](conformance.md) ran on Apache's releases, for each statement that they test. The
scenarios inject faults on purpose, and some use settings that trigger a known issue, so the counts are not failure rates.

${summaryTable(published, 'en').join('\n')}

A scenario is listed under every statement that it tests, with its worst recorded result. A failure in a scenario need not contradict
the statement itself: the [final audit](results.md) of every scenario also checks all messages, and can find an unrelated issue.
**~** marks a result that depends on timing, so the command may need several attempts. It runs the row's worst scenario; alone, a scenario
always gets the restarts or failovers of the final audit. [Known issues](known-issues.md) has the workarounds.

${[...tables, ...failuresOf(published), runsOf(published)].join('\n\n')}
`;
}

function rowsOf(published: readonly PublishedRelease[]): Row[] {
  const applicable = published.map((one) => [one, new Set(scenariosFor(one.release))] as const);
  const statements = readRequirements().flatMap(({ requirements }) => requirements);
  return statements.flatMap((statement) => {
    const own = builtInScenarios().filter(({ tags }) => tags.includes(`@${statement.id}`));
    const cells = applicable.map(([{ release, standings }, scenarios]) => {
      const wanted = own.filter((scenario) => scenarios.has(scenario));
      const found = wanted.flatMap(({ id }) => standings.get(id!) ?? []).sort((a, b) => rankOf(a) - rankOf(b));
      return { release, standings: found, notRun: wanted.length - found.length };
    });
    return cells.some(({ standings, notRun }) => standings.length + notRun > 0) ? [{ statement, cells }] : [];
  });
}

function rowText(row: Row): string[] {
  const { id, text } = row.statement;
  const worst = standingsIn(row).sort((a, b) => rankOf(a) - rankOf(b))[0];
  return [`${id}: ${markdownText(text)}`, ...row.cells.map(cellText), worst === undefined ? '' : commandOf(worst)];
}

function cellText({ standings, notRun }: Cell): string {
  const parts = [...Map.groupBy(standings, resultText)].map(([text, same]) => [text, same.length] as const);
  const all = [...parts, ...(notRun === 0 ? [] : [['not run', notRun] as const])];
  const isSingle = standings.length + notRun === 1;
  return all.map(([text, count]) => (isSingle ? text : `${count} ${text}`)).join('; ') || 'not applicable';
}

function resultText(standing: Standing): string {
  const { verdict, lost, issues = [], noted = [], dependsOnTiming } = standing;
  const words = {
    pass: 'passed',
    deviates: 'failed',
    fail: '**failed, unexplained**',
    inconclusive: 'inconclusive',
    unsupported: 'not supported',
  };
  const state = lost ? `**lost messages**${verdict === 'fail' ? ', unexplained' : ''}` : words[verdict];
  const isLoss = (id: string) => knownIssues().some((issue) => issue.id === id && issue.harm === 'lost');
  const causes = [...issues, ...(lost ? noted.filter(isLoss) : [])].map(issueLink);
  return `${state}${causes.length === 0 ? '' : ` (${[...new Set(causes)].join(', ')})`}${dependsOnTiming ? ' ~' : ''}`;
}

function issueLink(id: string): string {
  return `[${id}](../matrix/known-issues/${id}.yaml)`;
}

function commandOf({ scenario, run: { target, seed } }: Standing): string {
  return `\`npm run conformance -- ${scenario} --target ${target} --seed ${seed}\``;
}

function failuresOf(published: readonly PublishedRelease[]): string[] {
  const open = published
    .flatMap(({ standings }) => [...standings.values()])
    .filter(({ verdict }) => verdict === 'fail' || verdict === 'inconclusive')
    .sort((a, b) => rankOf(a) - rankOf(b));
  const rows = open.map((one) => [
    `\`${one.scenario}\``,
    one.run.release,
    resultText(one),
    markdownText(one.reason ?? ''),
  ]);
  const table = markdownTable(['Scenario', 'Release', 'Result', 'Reason'], rows).join('\n');
  return rows.length === 0 ? [] : [`## Unexplained and inconclusive scenarios\n\n${table}`];
}

function runsOf(published: readonly PublishedRelease[]): string {
  const rows = published.flatMap(({ runs }) =>
    runs.map(({ started, target, profile, seed, hardware, minutes, results }) => {
      const commits = [...new Set(results.flatMap(({ commit }) => commit ?? []))].join(', ');
      return [started.slice(0, 10), target, results.length, minutes, profile, seed, commits, hardware].map(String);
    }),
  );
  const heading = ['Date', 'Target', 'Scenarios', 'Minutes', 'Profile', 'Seed', 'Commit of Switchlab', 'Hardware'];
  return `## Runs\n\n${markdownTable(heading, rows).join('\n')}`;
}
