import { existsSync } from 'node:fs';
import { displayPath } from '../../../base/paths/user-folder.ts';
import { shellQuoted } from '../../../base/text/own-command.ts';
import type { NextStep } from '../../../base/text/result.ts';
import { knownFailingFile, releaseListFile } from '../../../model/known-issues/known-failing.ts';
import { replayRunCommand } from '../replay.ts';
import { runVerdict } from '../run-verdict.ts';
import type { RunReport } from '../types.ts';

/** Says how the user can accept the known issues that have failed a run. Null if a list would change nothing. */
export function excuseAdvice(report: RunReport): NextStep | null {
  const { knownFailing, failOn, table } = report;
  const hasKnown = runVerdict(report).failed.some(({ verdict }) => verdict === 'deviates');
  if (!hasKnown || knownFailing !== undefined || failOn !== undefined) return null;
  const shipped = shippedListOf(report);
  if (shipped === undefined)
    return [
      `To accept these known issues, keep a copy of the run's ${knownFailingFile}, and pass it to --known-failing.`,
    ];
  const option = `--known-failing ${shellQuoted(displayPath(shipped))}`;
  const lead = 'To accept the known issues of this release,';
  return table === undefined ? [`${lead} run:`, `${replayRunCommand(report)} ${option}`] : [`${lead} add ${option}.`];
}

function shippedListOf({ target, distributionOf }: RunReport): string | undefined {
  const releases = [distributionOf ?? [], target.split(',').map((name) => name.replace(/^apache:/, ''))].flat();
  return releases.map(releaseListFile).find(existsSync);
}
