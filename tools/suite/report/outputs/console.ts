// The result of a run of scenarios, for the terminal.
import { listText } from '../../../base/text/list.ts';
import { shellQuoted, switchlabCommand } from '../../../base/text/own-command.ts';
import type { CommandResult, NextStep } from '../../../base/text/result.ts';
import { tableLines } from '../../../base/text/table.ts';
import { durationText } from '../../../base/text/units.ts';
import { wrapForTerminal } from '../../../base/text/wrap.ts';
import { hasShortTimeouts } from '../../../lab/settings/profile.ts';
import { readCompatibilityTable, testsCell } from '../compatibility.ts';
import { readEvidence } from '../evidence.ts';
import { realProcessesCommand, replayCommand, selectionCommand } from '../replay.ts';
import { coversGuide } from '../statements/of-run.ts';
import { guideTag } from '../statements/sections.ts';
import { guideSummary, runHeadline } from '../statements/summary.ts';
import { isSmallEnoughToNarrate, narrativeOf } from '../text/narrative.ts';
import { publishedComparison } from '../text/published-changes.ts';
import { scenariosNeedingRealProcesses } from '../text/real-only.ts';
import { reportTitle } from '../text/report-name.ts';
import { usesOnlyReferenceServer, untestedAreasOfRun, shortRunRemarks } from '../text/run-scope.ts';
import type { RunReport } from '../types.ts';
import { verdictCountsText, runRemarks } from '../verdict.ts';
import { behavioursText } from './console-behaviours.ts';
import {
  failureBlocks,
  knownIssueBlocks,
  failedAndInconclusiveScenarios,
  unsupportedBlocks,
} from './console-scenarios.ts';
import { renderCompatibilityTable } from './console-table.ts';

export interface ConsoleRunOptions {
  /** Earlier runs of other targets, for the compatibility table. */
  readonly others?: readonly RunReport[];
  /** Text to print instead of the compatibility table. */
  readonly table?: string | null;
  /** The run's folder. A small run uses the evidence in it to print what happened in each scenario. */
  readonly runFolder?: string;
  readonly isVerbose?: boolean;
}

/**
 * The compatibility table is printed if more than this share of a run's scenarios test its cells, as in a run of
 * `features/compatibility`.
 */
const tableShareMin = 0.25;

const wrapped = (text: string): string => wrapForTerminal(text, process.stdout);

export function runResult(report: RunReport, view: ConsoleRunOptions = {}): CommandResult {
  const { scenarios, profile, seed, durationMs } = report;
  const { others = [], table, runFolder, isVerbose = false } = view;
  const isSmall = isSmallEnoughToNarrate(report);
  const cells = readCompatibilityTable().cells.filter((cell) =>
    scenarios.some((scenario) => testsCell(scenario, cell)),
  );
  const isTable = cells.length > scenarios.length * tableShareMin;
  const isUntested = scenarios.every(({ verdict }) => verdict === 'unsupported');
  return {
    details: [
      ...(runFolder !== undefined && isSmall && (isVerbose || scenarios.length === 1)
        ? narratives(report, runFolder)
        : []),
      table ?? (isVerbose || isTable ? renderCompatibilityTable([report, ...others]) : ''),
      behavioursText(report),
      ...(isVerbose || isSmall || isUntested ? unsupportedBlocks(report) : []),
      ...knownIssueBlocks(report, isVerbose),
      guideVerdictText(report, isVerbose),
      ...failureBlocks(report, isVerbose),
    ],
    verdict: runHeadline(report),
    evidence: [
      `${verdictCountsText(scenarios)}; ${reportTitle(report)}, profile ${profile}${hasShortTimeouts(profile) ? ' (shortened timeouts)' : ''}, seed ${seed}, ${durationText(durationMs)}.`,
      ...(isVerbose ? [runRemarks(report)].filter((text) => text !== '') : shortRunRemarks(report)),
      ...changeLines(report, isVerbose),
    ],
    notTested: untestedAreasOfRun(report),
    next: nextStep(report),
  };
}

/**
 * The verdict on the deployment guide, with the statements that do not hold. Empty if the run covers only a part of the
 * guide.
 */
export function guideVerdictText(report: RunReport, isVerbose = false): string {
  const summary = guideSummary(report);
  if (summary === null) return '';
  const exceptions = summary.exceptions
    .filter(({ verdict }) => isVerbose || verdict === 'does not hold')
    .flatMap(({ statement, verdict, reason, contradictions: [first] }) => {
      const title = wrapped(`${verdict.toUpperCase()}  ${statement.text} (${statement.id})`);
      const command = !isVerbose || first === undefined ? [] : [`  reproduce it: ${first.outcome.command}`];
      return [title, wrapped(`  ${reason}`)].concat(command);
    });
  const sections = isVerbose ? tableLines([summary.heading, ...summary.rows]) : [];
  return [wrapped(summary.headline), ...sections, ...exceptions].join('\n');
}

/**
 * Returns an account of what happened in each scenario that passed. Message counts are left out, because the run's
 * summary has them.
 */
function narratives({ scenarios }: RunReport, runFolder: string): string[] {
  return scenarios.flatMap((scenario) => {
    const evidence = scenario.verdict === 'pass' ? readEvidence(runFolder, scenario) : null;
    const lines = evidence === null ? [] : narrativeOf({ ...scenario, messages: undefined }, evidence);
    return lines.length === 0 ? [] : `PASSED  ${scenario.name}\n  ${lines.join('\n  ')}`;
  });
}

function changeLines(report: RunReport, isVerbose: boolean): string[] {
  const comparison = publishedComparison(report);
  if (comparison === null) return [];
  const groups = comparison.groups.map(({ title, scenarios }) => {
    const names = scenarios.map(({ id, name }) => id ?? name);
    return `  ${title}: ${isVerbose ? names.join(', ') : listText(names)}`;
  });
  return [comparison.summary, ...groups];
}

function nextStep(report: RunReport): NextStep {
  const { scenarios, shard, run } = report;
  const [first, second] = failedAndInconclusiveScenarios(report);
  if (first !== undefined) {
    const which =
      (second === undefined ? 'it' : 'the first') + (report.labDefect === undefined ? '' : ' with the defect');
    const advice =
      report.labDefect === undefined
        ? 'Read the timeline and the server logs in the report.'
        : 'Nothing needs fixing, unless it also fails without --lab-defect.';
    return [`${advice} To repeat ${which}:`, replayCommand(report, first)];
  }
  if (shard !== null)
    return [
      'Merge this shard with the others:',
      switchlabCommand('report', `merge ${shellQuoted(run)} OTHER_SHARDS --name whole`),
    ];
  if (scenariosNeedingRealProcesses(scenarios).length > 0)
    return [
      'Run the scenarios that need real processes:',
      realProcessesCommand(report, scenariosNeedingRealProcesses(scenarios)),
    ];
  if (scenarios.every(({ verdict }) => verdict === 'unsupported'))
    return ['Choose another --target, or other scenarios.'];
  if (usesOnlyReferenceServer(report))
    return ['Run the same scenarios on Apache RocketMQ:', selectionCommand(report, 'apache:latest')];
  if (coversGuide(report) || scenarios.some(({ verdict }) => verdict === 'deviates'))
    return [
      'Find the known issues that affect your configuration files, and their workarounds:',
      switchlabCommand('releases', 'conf/ --from YOUR_RELEASE'),
    ];
  return [
    'Test every statement of the deployment guide:',
    selectionCommand({ selection: { features: [], tags: guideTag } }, report.target),
  ];
}
