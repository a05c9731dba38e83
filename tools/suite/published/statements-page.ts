import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { issueLink } from '../../model/known-issues/page.ts';
import { isResultOf } from '../../model/known-issues/recorded-results.ts';
import { type Requirement, readRequirements } from '../report/scenarios/requirements.ts';
import { builtInScenarios } from '../report/scenarios/scenario-ids.ts';
import { markdownText } from '../report/text/markdown.ts';
import { hasFailed, type PublishedRelease, rankOf, type Standing } from './standing.ts';
import { scenariosFor } from './summary.ts';

export const statementsPageFile = path.join(projectRoot, 'docs/reference/statements.md');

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
  ['Acknowledged messages were lost', (row) => standingsIn(row).some(({ loss }) => loss === 'yes')],
  ['Failures that no known issue explains', (row) => standingsIn(row).some(({ verdict }) => verdict === 'fail')],
  ['Other known issues', (row) => standingsIn(row).some(hasFailed)],
  [
    'No complete result',
    (row) => row.cells.some(isOpen) || standingsIn(row).every(({ verdict }) => verdict !== 'pass'),
  ],
  ['Statements that held', () => true],
];

export function statementsPage(published: readonly PublishedRelease[]): string {
  const rows = rowsOf(published);
  const grouped = Map.groupBy(rows, (row) => sections.find(([, fits]) => fits(row))![0]);
  const heading = ['Statement', ...published.map(({ release }) => release), 'Reproduce it'];
  const tables = sections.flatMap(([title]) => {
    const own = grouped.get(title) ?? [];
    return own.length === 0 ? [] : [`## ${title}\n\n${markdownTable(heading, own.map(rowText)).join('\n')}`];
  });
  return `# Results by statement

*Generated from \`matrix/results\`.*

This page has the [results of Apache's releases](apache-results.md) for each statement that the scenarios test.

A scenario is listed under every statement that it tests, with the worst current result of its steps. What the [final audit](../results.md)
found afterwards is [listed apart](#the-final-audit). "Not run" includes a scenario that was edited after its last
run. Scenarios that run only servers of another release are left out. **~** marks a result that depends on timing, so the command
may need several attempts. [Known issues](known-issues.md) has the workarounds.

${[...tables, auditOf(published), ...failuresOf(published), runsOf(published)].join('\n\n')}
`;
}

function rowsOf(published: readonly PublishedRelease[]): Row[] {
  const applicable = published.map((one) => [one, new Set(scenariosFor(one.release))] as const);
  const statements = readRequirements().flatMap(({ requirements }) => requirements);
  return statements.flatMap((statement) => {
    const own = builtInScenarios().filter(({ tags }) => tags.includes(`@${statement.id}`));
    const cells = applicable.map(([{ release, standings }, scenarios]) => {
      const wanted = own.flatMap((scenario) => (scenarios.has(scenario) ? [standings.get(scenario.id!)] : []));
      const found = wanted.filter((one) => one !== undefined);
      const ofRelease = found.filter((one) => isResultOf(release, one)).map(ofSteps);
      return {
        release,
        standings: ofRelease.sort((a, b) => rankOf(a) - rankOf(b)),
        notRun: wanted.length - found.length,
      };
    });
    return cells.some(({ standings, notRun }) => standings.length + notRun > 0) ? [{ statement, cells }] : [];
  });
}

/** The worst result of a scenario's steps. */
function ofSteps(standing: Standing): Standing {
  const { scenario, run, results, dependsOnTiming } = standing;
  const views = results.map((result): Standing => {
    const { steps = 'inconclusive', issues = [], inAudit = [], losses } = result;
    const hasLoss = steps !== 'pass' && steps !== 'inconclusive' && (losses?.some(({ step }) => step) ?? true);
    const own = steps === 'deviates' || steps === 'fail' ? issues.filter((id) => !inAudit.includes(id)) : [];
    const loss = hasLoss ? result.loss : undefined;
    return {
      scenario,
      run,
      results,
      verdict: steps,
      issues: own,
      loss,
      dependsOnTiming: dependsOnTiming && own.length > 0,
    };
  });
  return views.sort((a, b) => rankOf(a) - rankOf(b))[0]!;
}

/** Lists, by cause, the failures that are not attributed to a scenario's steps, and so count against no documented statement. */
function auditOf(published: readonly PublishedRelease[]): string {
  const rows = published.flatMap(({ release, standings }) => {
    const own = [...standings.values()].filter(
      (one) => isResultOf(release, one) && hasFailed(one) && rankOf(ofSteps(one)) > rankOf(one),
    );
    const groups = Map.groupBy(
      own.sort((a, b) => rankOf(a) - rankOf(b)),
      (one) => resultText({ ...one, dependsOnTiming: false }),
    );
    return [...groups.values()].map(([first, ...rest]) => [
      release,
      resultText(first!),
      String(rest.length + 1),
      commandOf(first!),
    ]);
  });
  const table = markdownTable(['Release', 'Result', 'Scenarios', 'One of them'], rows);
  return `## The final audit\n\n${table.join('\n')}`;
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
  const { verdict, loss, issues = [], dependsOnTiming } = standing;
  const words = {
    pass: 'passed',
    deviates: 'failed',
    fail: '**failed, unexplained**',
    inconclusive: 'no result',
    unsupported: 'not supported',
  };
  const state = loss === 'yes' ? `**lost messages**${verdict === 'fail' ? ', unexplained' : ''}` : words[verdict];
  const causes = issues.map((id) => issueLink(id));
  return `${state}${causes.length === 0 ? '' : ` (${[...new Set(causes)].join(', ')})`}${dependsOnTiming ? ' ~' : ''}`;
}

function commandOf({ scenario, run: { target, seed } }: Standing): string {
  return `\`npm run conformance -- ${scenario} --target ${target} --seed ${seed}\``;
}

function failuresOf(published: readonly PublishedRelease[]): string[] {
  const open = published
    .flatMap(({ release, standings }) => [...standings.values()].filter((one) => isResultOf(release, one)))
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
