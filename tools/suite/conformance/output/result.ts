import path from 'node:path';
import { displayPath } from '../../../base/paths/user-folder.ts';
import type { CommandResult } from '../../../base/text/result.ts';
import { tableResult } from '../../report/outputs/console-failure-table.ts';
import { failureBlocks, knownIssueBlocks, unsupportedBlocks } from '../../report/outputs/console-scenarios.ts';
import { runResult, type ConsoleRunOptions } from '../../report/outputs/console.ts';
import type { RunReport, FailureTableView } from '../../report/types.ts';
import { busyMachineAdvice } from '../verdict/busy.ts';
import { excuseAdvice } from '../../report/text/excuse-advice.ts';
import { failOnSummaryText } from '../../report/text/fail-on.ts';
import { knownFailingUpdateAdvice } from '../verdict/expected-failures.ts';
import { resumeCommand } from '../resume/resume.ts';

/** Returns the final output of the `conformance` command. */
export function conformanceResult(report: RunReport, runFolder: string, view: ConsoleRunOptions = {}): CommandResult {
  const { table, left = 0, run } = report;
  const result = table === undefined ? runResult(report, { ...view, runFolder }) : ofTable(report, table, view);
  const remarks = [
    ...knownFailingUpdateAdvice(report),
    excuseAdvice(report)?.join('\n  ') ?? null,
    failOnSummaryText(report),
    busyMachineAdvice(report),
  ].filter((line) => line !== null);
  const place = (file: string) => displayPath(path.join(runFolder, file));
  return {
    ...result,
    evidence: [...(result.evidence ?? []), ...remarks],
    next: left === 0 ? result.next : ['Run the rest:', resumeCommand(run)],
    files: { ...(table && { Table: place('failures.md') }), Report: place('report.html') },
  };
}

/**
 * Returns a result whose verdict comes from the table of failures, because the server passing its checks says nothing
 * about the user's cluster.
 */
function ofTable(report: RunReport, table: FailureTableView, { isVerbose = false }: ConsoleRunOptions): CommandResult {
  // For a user's program, show only the table: it already gives every reason, and its notes say which topics were
  // tested.
  if (report.roles?.client !== undefined) return tableResult(table, true);
  const result = tableResult(table, isVerbose);
  const scenarios = [
    ...unsupportedBlocks(report),
    ...knownIssueBlocks(report, isVerbose),
    ...failureBlocks(report, isVerbose),
  ];
  return { ...result, details: [...scenarios, ...(result.details ?? [])] };
}
