import { readEvidence } from '../evidence.ts';
import { isNarrated, narrativeOf } from '../text/narrative.ts';
import { realCommand, replayCommand } from '../replay.ts';
import { guideSummary } from '../statements/summary.ts';
import { tableLines } from '../../../base/text/table.ts';
import { featureFileText } from '../text/feature-file.ts';
import { publishedComparison } from '../text/published-changes.ts';
import { reportTitle } from '../text/report-name.ts';
import type { RunReport, ScenarioResult, Verdict } from '../types.ts';
import { countVerdicts, reasonOf, runRemarks, runSummary, verdictLabel, remarksOn, stepLines } from '../verdict.ts';
import { counted, secondsText } from '../../../base/text/units.ts';
import { wrapForTerminal } from '../../../base/text/wrap.ts';
import { renderCompatibilityTable } from './console-table.ts';
import { leftUncheckedText } from '../text/left-unchecked.ts';
import { realOnly } from '../text/real-only.ts';

/** The most scenarios listed per verdict. The HTML report has all of them. */
const listedMax = 30;

/** Commands are not wrapped, so that they can be copied. */
const wrapped = (text: string): string => wrapForTerminal(text, process.stdout);

/** @param table replaces the compatibility table, unless null */
export function renderRun(report: RunReport, others: readonly RunReport[], table: string | null = null): string {
  const figures = table ?? renderCompatibilityTable([report, ...others]);
  return [
    renderSummary(report),
    ...(figures === '' ? [] : [figures]),
    ...renderGuide(report),
    renderFigures(report),
  ].join('\n\n');
}

function renderGuide(report: RunReport): string[] {
  const summary = guideSummary(report);
  if (summary === null) return [];
  const exceptions = summary.exceptions.map(({ statement, verdict, reason, contradictions: [first] }) =>
    [
      wrapped(`${verdict.toUpperCase()}  ${statement.text} (${statement.id})`),
      wrapped(`  ${reason}`),
      ...(first === undefined ? [] : [`  reproduce it: ${first.outcome.command}`]),
    ].join('\n'),
  );
  return [wrapped(summary.headline), tableLines([summary.heading, ...summary.rows]).join('\n'), ...exceptions];
}

/** What happened in each scenario of a small run. Empty for a larger one. */
export function renderNarratives(report: RunReport, runFolder: string): string {
  const told = (isNarrated(report) ? report.scenarios : []).flatMap((scenario) => {
    const evidence = readEvidence(runFolder, scenario);
    const lines = evidence === null ? [] : narrativeOf(scenario, evidence);
    return lines.length === 0
      ? []
      : `${verdictLabel(scenario).toUpperCase()}  ${scenario.name}\n  ${lines.join('\n  ')}`;
  });
  return told.join('\n\n');
}

export function renderSummary(report: RunReport): string {
  const rest = runRemarks(report);
  return [
    ...changes(report),
    wrapped(`${runSummary(report)}${rest === '' ? '' : `\n${rest}`}`),
    ...listOf(report, 'fail', (scenario) => describe(report, scenario)),
    ...listOf(report, 'inconclusive', (scenario) => describe(report, scenario)),
    ...listOf(report, 'deviates', (scenario) =>
      wrapped(
        [`KNOWN ISSUE  ${reasonOf(scenario)}`, `scenario: ${titleOf(scenario)}`, ...leftUncheckedText(scenario)].join(
          '\n  ',
        ),
      ),
    ),
    ...unsupported(report),
  ].join('\n\n');
}

function changes(report: RunReport): string[] {
  const comparison = publishedComparison(report);
  if (comparison === null) return [];
  const lines = comparison.groups.flatMap(({ title, scenarios }) => {
    const more = scenarios.length > listedMax ? [`    … and ${scenarios.length - listedMax} more, in report.html`] : [];
    const listed = scenarios.slice(0, listedMax).map((one) => `    ${verdictLabel(one)}: ${one.name} (${one.id})`);
    return [`  ${title}:`].concat(listed, more);
  });
  return [[comparison.summary, ...lines].join('\n')];
}

function renderFigures(report: RunReport): string {
  const { scenarios, profile, seed, durationMs } = report;
  return `${countVerdicts(scenarios)}; ${reportTitle(report)}, profile ${profile}, seed ${seed}, ${secondsText(durationMs)}`;
}

function listOf({ scenarios }: RunReport, verdict: Verdict, render: (scenario: ScenarioResult) => string): string[] {
  const own = scenarios.filter((scenario) => scenario.verdict === verdict);
  const more = own.length - listedMax;
  const rest = more > 0 ? [`… and ${more} more, in report.html`] : [];
  return [...own.slice(0, listedMax).map(render), ...rest];
}

function describe(report: RunReport, scenario: ScenarioResult): string {
  return [
    wrapped(`${verdictLabel(scenario).toUpperCase()}  ${titleOf(scenario)}`),
    wrapped(`  ${reasonOf(scenario)}`),
    ...[...stepLines(scenario), ...remarksOn(scenario)].map((line) => wrapped(`  ${line}`)),
    `  run it again: ${replayCommand(report, scenario)}`,
  ].join('\n');
}

function titleOf({ name, requirements, uri, line }: ScenarioResult): string {
  return `${name} (${[...requirements, `${featureFileText(uri)}:${line}`].join(', ')})`;
}

/** Groups unsupported scenarios by reason, since many lack the same thing. */
function unsupported(report: RunReport): string[] {
  const left = realOnly(report.scenarios);
  const others = report.scenarios.filter((one) => one.verdict === 'unsupported' && !left.includes(one));
  return [
    ...byReason('NOT SUPPORTED', others),
    ...byReason('NOT SIMULATED', left).map(
      (text) => `${text}\n  run them on real processes: ${realCommand(report, left)}`,
    ),
  ];
}

function byReason(title: string, own: readonly ScenarioResult[]): string[] {
  const lines = [...Map.groupBy(own, reasonOf)].map(
    ([reason, some]) => `  ${counted(some.length, 'scenario')}: ${reason}`,
  );
  return lines.length === 0 ? [] : [[title, ...lines.slice(0, listedMax)].join('\n')];
}
