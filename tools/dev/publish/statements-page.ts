import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { isStock } from '../../model/known-issues/builds.ts';
import { issueLink } from './known-issues-page.ts';
import { apacheDocumentUrl } from '../../model/known-issues/upstream.ts';
import { documentedOutcomeText, readCompatibilityTable } from '../../suite/report/compatibility.ts';
import type { Contradiction } from '../../suite/report/statements/judge.ts';
import {
  guideTag,
  isGuideSection,
  type StatementSection,
  type Statement,
  statementSections,
} from '../../suite/report/statements/sections.ts';
import { statementCountsText } from '../../suite/report/statements/summary.ts';
import { scenariosWithId } from '../../suite/report/scenarios/scenario-ids.ts';
import { isFromOlderChecks } from '../../suite/published/standing.ts';
import { markdownText } from '../../suite/report/text/markdown.ts';
import { scenarioLinks } from './features-page.ts';
import type { BuildVerdictColumn } from './statement-columns.ts';

export const statementsPageFile = path.join(projectRoot, 'docs/reference/statements.md');

type Columns = readonly BuildVerdictColumn[];

const table = (heading: readonly string[], rows: readonly string[][]) => markdownTable(heading, rows).join('\n');
const namesOf = (columns: Columns) => columns.map(({ name }) => name);
const statementsIn = (sections: readonly StatementSection[]) => sections.flatMap(({ statements }) => statements);

/**
 * Returns true if the page should show this build. A patched build that has tested less than half of the guide is
 * hidden, because it would add "not tested" to most rows.
 */
export function isShownOnStatementsPage({ build, verdicts }: BuildVerdictColumn): boolean {
  const guide = statementsIn(statementSections().filter(isGuideSection));
  const tested = guide.filter(({ id }) => verdicts.get(id)!.verdict !== 'not tested');
  return isStock(build.runs[0]!) || tested.length >= guide.length / 2;
}

export function statementsPage(columns: Columns): string {
  const guide = statementSections().filter(isGuideSection);
  const others = statementSections().filter((section) => !isGuideSection(section));
  const totals = columns.map(
    (column) =>
      `- ${column.name}: ${statementCountsText(statementsIn(guide).map(({ id }) => column.verdicts.get(id)!))}${olderText(column)}`,
  );
  return `# The deployment guide, statement by statement

*Generated from \`matrix/results\`.*

Apache's guide to deploying controller mode (主备自动切换模式部署) makes ${statementsIn(guide).length} statements, which are paraphrased here.

${totals.join('\n')}

A verdict that names no build applies to all of them. Most scenarios shorten the timeouts, and make masters wait for their slaves. To get these
[verdicts](../results.md#statements) yourself, run \`npm run conformance -- --target 5.5.1 --tags ${guideTag}\`.

A statement holds only if its checks passed, and one of the scenarios that passed detects a [planted violation](violations.md) of it.
Without such a scenario, it is not proven.

## The compatibility table

Each cell has what the guide says, and the verdict. "New" is the tested build, and "old" is 4.9.7, or the reference server's model of it.
All cells are scenarios of [one feature](../../features/compatibility/table.feature).

${compatibility(columns)}

## What does not hold

A command may need several attempts if the failure depends on timing. [Known issues](known-issues.md) has the workarounds.

${contradicted(guide, columns)}

## The guide

${guide.map((section) => sectionText(section, columns)).join('\n\n')}

## Other sources

Further statements come from the documents in Apache's repository, other pages of its website, and its bug reports.
\`npm run requirements -- --verbose\` lists them with their scenarios. No violations are planted for them, so none is proven.

These do not hold. An id links to its source, and a command reproduces the first cause, on a stock release if possible.

${causesTable(others, columns)}

## What was not tested

A result no longer counts once its scenario is edited. [Measurements](../measurements.md#the-suite) lists the failures that no known issue explains.

${untested(columns)}
`;
}

/**
 * Returns a sentence on how many of a build's results for the guide come from an earlier version of the checks, or ''
 * if none do.
 */
function olderText({ build }: BuildVerdictColumn): string {
  const ofGuide = [...build.standings].filter(([id]) => scenariosWithId(id)[0]?.tags.includes(guideTag));
  const older = ofGuide.filter(([, { results }]) => results.every(isFromOlderChecks)).length;
  return older === 0 ? '' : `. Of its ${ofGuide.length} results, ${older} are older than the present checks`;
}

function verdictText({ verdicts }: BuildVerdictColumn, id: string): string {
  const { verdict } = verdicts.get(id)!;
  if (verdict === 'holds' || verdict === 'not proven') return verdict;
  return verdict === 'not tested' ? `[${verdict}](#what-was-not-tested)` : `[**${verdict}**](#${id.toLowerCase()})`;
}

/**
 * Formats the verdicts of all builds on a statement as one table cell. Builds are named only if their verdicts differ.
 */
function jointVerdict(columns: Columns, id: string): string {
  const byVerdict = Map.groupBy(columns, (column) => verdictText(column, id));
  if (byVerdict.size === 1) return verdictText(columns[0]!, id);
  const holdsOnSome = byVerdict.delete('holds');
  const exceptions = Array.from(byVerdict, ([verdict, same]) => `${verdict} on ${namesOf(same).join(', ')}`);
  const isContradicted = failingOn(id, columns).length > 0;
  if (holdsOnSome && !isContradicted) return `holds, but ${exceptions.join('; ')}`;
  return [...exceptions, ...(holdsOnSome ? ['otherwise holds'] : [])].join('; ');
}

function compatibility(columns: Columns): string {
  const { brokers, nameservers, cells } = readCompatibilityTable();
  const cellText = (broker: string, setup: string) => {
    const cell = cells.find((cell) => cell.broker === broker && cell.nameservers === setup)!;
    return `**${documentedOutcomeText(cell)}**<br>${jointVerdict(columns, cell.requirement)}`;
  };
  const rows = Object.entries(brokers).map(([broker, name]) =>
    [name].concat(Object.keys(nameservers).map((setup) => cellText(broker, setup))),
  );
  return table(['', ...Object.values(nameservers)], rows);
}

function sectionText(section: StatementSection, columns: Columns): string {
  const { title, original, statements } = section;
  const cellsOf = (statement: StatementSection['statements'][number]) => [
    `${markdownText(statement.text)} (${statement.id})`,
    jointVerdict(columns, statement.id),
    detectedText(columns, statement.id),
    scenarioLinks(statement, statementsPageFile),
  ];
  const heading = ['Statement', 'Verdict', 'Violations detected', 'Scenarios'];
  return `### ${title}${original === undefined ? '' : ` (${original})`}\n\n${table(heading, statements.map(cellsOf))}`;
}

/**
 * Formats how many planted violations of a statement each build's passed scenarios detect. Builds are named only if
 * their counts differ.
 */
function detectedText(columns: Columns, id: string): string {
  const byCount = Map.groupBy(columns, ({ verdicts }) => {
    const { detected, planted } = verdicts.get(id)!.violations;
    return `${detected} of ${planted}`;
  });
  const named = Array.from(byCount, ([count, same]) =>
    byCount.size === 1 ? count : `${count} on ${namesOf(same).join(', ')}`,
  );
  return named.join('; ');
}

function withSource({ id, page }: Statement): string {
  const url = apacheDocumentUrl(page);
  return url === null ? `${id}, from ${markdownText(page)}` : `[${id}](${url})`;
}

function contradicted(sections: readonly StatementSection[], columns: Columns): string {
  const entries = statementsIn(sections).flatMap(({ id, text }) => {
    const failing = failingOn(id, columns);
    const causes = [...Map.groupBy(failing, ({ verdicts }) => verdicts.get(id)!.reason).values()].map((same) =>
      causeText(id, same),
    );
    return causes.length === 0
      ? []
      : `<a id="${id.toLowerCase()}"></a>**${markdownText(text)}** (${id})\n\n${causes.join('\n')}`;
  });
  return entries.join('\n\n') || 'No statement was contradicted.';
}

/**
 * Formats a list item with the main reason why a statement fails on these builds, and the command that reproduces it on
 * the newest stock release among them.
 */
function causeText(id: string, columns: Columns): string {
  const { when, issue, outcome } = mainContradiction(id, columns);
  const others = causeLinks(id, columns).slice(1);
  const further = others.length === 0 ? [] : [`<sub>Other causes: ${others.join(', ')}.</sub>`];
  const link = issue === undefined ? '' : ` (${issueLink(issue.id, 'known issue')})`;
  return [
    `- On ${namesOf(columns).join(', ')}: ${markdownText(when)}${link}`,
    `\`${outcome.command}\``,
    ...further,
  ].join('<br>\n  ');
}

function causesTable(sections: readonly StatementSection[], columns: Columns): string {
  const rows = statementsIn(sections).flatMap((statement) => {
    const { id, text } = statement;
    const failing = failingOn(id, columns);
    if (failing.length === 0) return [];
    const { command } = mainContradiction(id, failing).outcome;
    const subject = `${markdownText(text)} (${withSource(statement)})`;
    return [[subject, namesOf(failing).join(', '), causeLinks(id, failing).join(', '), `\`${command}\``]];
  });
  return table(['Statement', 'Builds', 'Causes', 'Command'], rows);
}

const failingOn = (id: string, columns: Columns) =>
  columns.filter(({ verdicts }) => verdicts.get(id)!.verdict === 'does not hold');

function mainContradiction(id: string, columns: Columns): Contradiction {
  const shown = columns.findLast(({ name, build }) => name === build.release) ?? columns[0]!;
  return shown.verdicts.get(id)!.contradictions[0]!;
}

/** Returns links to every cause of a statement's failure on any of these builds, with the main cause first. */
function causeLinks(id: string, columns: Columns): string[] {
  const all = [mainContradiction(id, columns), ...columns.flatMap(({ verdicts }) => verdicts.get(id)!.contradictions)];
  const { counterexample } = columns[0]!.verdicts.get(id)!.statement;
  const links = all.map(({ issue, when, outcome: { scenario } }) => {
    if (issue !== undefined) return issueLink(issue.id);
    return when === counterexample?.when
      ? markdownText(when)
      : `[${scenario}, unexplained](../measurements.md#the-suite)`;
  });
  return [...new Set(links)];
}

function untested(columns: Columns): string {
  const open = statementsIn(statementSections()).flatMap(({ id }) => {
    const lacking = columns.filter(({ verdicts }) => verdicts.get(id)!.verdict === 'not tested');
    const byReason = Map.groupBy(lacking, ({ verdicts }) => verdicts.get(id)!.reason);
    return Array.from(byReason, ([reason, same]) => ({ id, reason, builds: namesOf(same).join(', ') }));
  });
  const rows = [...Map.groupBy(open, ({ builds, reason }) => builds + reason).values()].map((same) => [
    same.map(({ id }) => id).join(', '),
    same[0]!.builds,
    markdownText(same[0]!.reason),
  ]);
  return table(['Statements', 'Builds', 'Reason'], rows);
}
