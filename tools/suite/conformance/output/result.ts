import path from 'node:path';
import { displayPath } from '../../../base/paths/user-folder.ts';
import type { CommandResult } from '../../../base/text/result.ts';
import { tableResult } from '../../report/outputs/console-failure-table.ts';
import { failureBlocks, knownIssueBlocks, unsupportedBlocks } from '../../report/outputs/console-scenarios.ts';
import { runResult, type RunView } from '../../report/outputs/console.ts';
import type { RunReport, TableView } from '../../report/types.ts';
import { busyText } from '../verdict/busy.ts';
import { gateText } from '../verdict/exit-code.ts';
import { outdatedLines } from '../verdict/expected-failures.ts';
import { resumeCommand } from '../resume/resume.ts';

/** What `conformance` ends with. */
export function conformanceResult(report: RunReport, runFolder: string, view: RunView = {}): CommandResult {
  const { table, left = 0, run } = report;
  const result = table === undefined ? runResult(report, { ...view, runFolder }) : ofTable(report, table, view);
  const remarks = [...outdatedLines(report), gateText(report), busyText(report)].filter((line) => line !== null);
  const place = (file: string) => displayPath(path.join(runFolder, file));
  return {
    ...result,
    evidence: [...(result.evidence ?? []), ...remarks],
    next: left === 0 ? result.next : ['Run the rest:', resumeCommand(run)],
    files: { ...(table && { Table: place('failures.md') }), Report: place('report.html') },
  };
}

/** That the server passed says nothing about the user's cluster, so the table gives the verdict. */
function ofTable(report: RunReport, table: TableView, { isVerbose = false }: RunView): CommandResult {
  // A program's table has every reason, and its notes say which topics were tested.
  if (report.roles?.client !== undefined) return tableResult(table, true);
  const result = tableResult(table, isVerbose);
  const scenarios = [
    ...unsupportedBlocks(report),
    ...knownIssueBlocks(report, isVerbose),
    ...failureBlocks(report, isVerbose),
  ];
  return { ...result, details: [...scenarios, ...(result.details ?? [])] };
}
