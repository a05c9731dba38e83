import { guideSummary } from '../statements/summary.ts';
import { markdownCodeCell, markdownCode, markdownText } from '../text/markdown.ts';
import { publishedComparison } from '../text/published-changes.ts';
import { reportTitle } from '../text/report-name.ts';
import { replayCommand, replayRunCommand } from '../replay.ts';
import {
  verdictCountsText,
  reasonWithClues,
  reasonWithSteps,
  runRemarks,
  runSummary,
  verdictLabel,
} from '../verdict.ts';
import type { Outcome } from '../../../base/verdict.ts';
import { runVerdict, scenarioOutcome } from '../run-verdict.ts';
import type { RunReport, ScenarioResult } from '../types.ts';
import { markdownTable } from '../../../base/text/table.ts';

/** The maximum number of table rows, because GitHub limits a step summary to 1 MiB. */
const rowsMax = 200;

export function renderStepSummary(report: RunReport): string {
  const { scenarios, shard, profile, seed } = report;
  const part = shard === null ? '' : `Shard ${shard.index} of ${shard.of}. `;
  const { failed, undecided, excused } = runVerdict(report);
  const bad = [...failed, ...undecided];
  const unsupported = scenarios.filter((scenario) => scenario.verdict === 'unsupported' && !bad.includes(scenario));
  const expected = [...excused, ...unsupported];
  return [
    `### ${markdownText(report.table?.summary[0] ?? runSummary(report))}`,
    '',
    ...changesOf(report),
    `${part}${markdownText(runRemarks(report))}`.trimEnd(),
    '',
    ...guideOf(report),
    ...tableOf(report, bad),
    ...(expected.length === 0
      ? []
      : [`<details><summary>${counts(expected)}</summary>`, '', ...tableOf(report, expected), '</details>', '']),
    `${markdownText(reportTitle(report))}, profile ${markdownText(profile)}, seed ${seed}: ${verdictCountsText(scenarios)}. Run it again: ${markdownCode(replayRunCommand(report))}`,
    '',
  ].join('\n');
}

function guideOf(report: RunReport): string[] {
  const summary = guideSummary(report);
  if (summary === null) return [];
  const exceptions = summary.exceptions.map(({ statement, verdict, reason, contradictions: [first] }) => {
    const command = first === undefined ? '' : ` ${markdownCode(first.outcome.command)}`;
    return `- **${verdict}**: ${markdownText(`${statement.text}. ${reason}`)}${command}`;
  });
  return [summary.headline, '', ...markdownTable(summary.heading, summary.rows), '', ...exceptions, ''];
}

function changesOf(report: RunReport): string[] {
  const comparison = publishedComparison(report);
  if (comparison === null) return [];
  const groups = comparison.groups.map(
    ({ title, scenarios }) => `- ${title}: ${scenarios.map(({ id }) => markdownCode(id!)).join(', ')}`,
  );
  return [`**${comparison.summary}**`, '', ...(groups.length === 0 ? [] : [...groups, ''])];
}

function tableOf(report: RunReport, scenarios: readonly ScenarioResult[]): string[] {
  if (scenarios.length === 0) return [];
  const rows = scenarios.slice(0, rowsMax).map((scenario) => {
    const cells = [verdictLabel(scenario), scenario.name, reasonWithClues(scenario)];
    return cells.map(markdownText).concat(markdownCodeCell(replayCommand(report, scenario)));
  });
  const more = scenarios.length > rowsMax ? [`… and ${scenarios.length - rowsMax} more in the report.`, ''] : [];
  return [...markdownTable(['', 'Scenario', 'Reason', 'Run it again'], rows), '', ...more];
}

function counts(scenarios: readonly ScenarioResult[]): string {
  return verdictCountsText(scenarios).replace(/^.*: /, '');
}

/** Workflow commands that mark the line of each scenario that did not pass. */
export function renderAnnotations(report: RunReport): string[] {
  const mark = report.simulated ? ' (simulated)' : '';
  return report.scenarios.flatMap((scenario) => {
    const outcome = scenarioOutcome(scenario, report);
    return scenario.verdict === 'pass' && outcome === 'passed' ? [] : annotation(scenario, outcome, mark);
  });
}

const commands = { failed: 'error', undecided: 'warning', passed: 'notice' } as const;

function annotation(scenario: ScenarioResult, outcome: Outcome, mark: string): string {
  const { uri, line, requirements, name } = scenario;
  const command = commands[outcome];
  const title = property(`${verdictLabel(scenario)}${mark}: ${requirements.join(' ')} ${name}`);
  return `::${command} file=${property(uri)},line=${line},title=${title}::${data(reasonWithSteps(scenario))}`;
}

const data = (text: string) => text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
const property = (text: string) => data(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
