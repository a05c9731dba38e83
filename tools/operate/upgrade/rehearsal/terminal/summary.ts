// What a rehearsal prints without --verbose: its obstacles, one line for each step, and the result.

import path from 'node:path';
import { shellQuoted, switchlabCommand } from '../../../../base/text/own-command.ts';
import type { CommandResult, NextStep } from '../../../../base/text/result.ts';
import { tableLines } from '../../../../base/text/table.ts';
import { t, translatedCount } from '../../../../base/text/language.ts';
import { warningsOf } from '../../../../lab/upgrade/rules/order-rule.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { suggestAcceptEntries } from '../../guarantees/acceptance.ts';
import { displayText } from '../../runbook/pages/display-text.ts';
import { outageSummary, pauseSummary } from '../../runbook/outages.ts';
import type { Runbook } from '../../runbook/runbook.ts';
import { rollbackRiskSummary } from '../../runbook/warnings/rollback-warnings.ts';
import type { UpgradeAssessment } from '../assessment.ts';
import { rehearsalCommand } from '../command-line.ts';
import { dryRunScope, type summarizeRehearsedParts } from '../result/scope.ts';
import { effectsOf, actionText } from '../../../../lab/upgrade/verbs/verbs.ts';
import { procedureLine, exposureLines } from '../result/answers.ts';

/**
 * Returns the lines that list everything that prevents a "go ahead", whatever the rehearsal shows, followed by the
 * `--accept` entries that would accept it.
 */
export function obstacleLines(assessment: UpgradeAssessment): string[] {
  const { dangers, fixFirst, decisions, risks, settlement } = assessment;
  const texts = [...dangers, ...risks, ...fixFirst.map((note) => t`Fix first: ${note}`), ...decisions];
  if (texts.length === 0) return [];
  return [
    t`Known before any server starts, and in the way of "go ahead":`,
    ...texts.map((text) => `- ${displayText(text)}`),
    ...suggestAcceptEntries(settlement),
    '',
  ];
}

export function mistakeLines(script: readonly ScriptStep[]): string[] {
  return warningsOf(script).flatMap(({ place, harm, remedy }) =>
    [`${place()}  ${harm}`, `    ${remedy}`].map(displayText),
  );
}

/** Formats a step as one line, such as `[3/12] stop (broker-a-1)`. */
export function stepLine(
  { number, action, members, isInserted }: Pick<ScriptStep, 'isInserted' | 'number' | 'action' | 'members'>,
  total: number,
  isRollback = false,
): string {
  const names =
    members.length > 3 ? translatedCount(members.length, 'server') : members.map(({ name }) => name).join(', ');
  const { release, command, waits } = effectsOf(action);
  const what = release === undefined ? actionText(action) : release === 'to' ? action.verb : 'downgrade';
  const mark = command === 'shell' ? `: ${t`not rehearsed`}` : isInserted ? `: ${t`added by rehearse`}` : '';
  return displayText(
    `[${isRollback ? 'undo ' : ''}${number}/${total}] ${what}${waits === 'for time' ? '' : ` (${names})`}${mark}`,
  );
}

interface RehearsalResultInput {
  readonly runbook: Runbook;
  readonly script: readonly ScriptStep[];
  readonly evidence: readonly string[];
  readonly offer: readonly string[];
  /** Which parts were and were not rehearsed; null after a dry run. */
  readonly parts: ReturnType<typeof summarizeRehearsedParts> | null;
  /** The folder of the results, as the user would type it. */
  readonly folder: string;
  readonly argv: readonly string[];
}

export function rehearsalCommandResult(closing: RehearsalResultInput): CommandResult {
  const { runbook, script, evidence, offer, parts, folder } = closing;
  const { overview, conclusion, outages } = runbook;
  const findings = [parts === null ? dryRunScope() : t`Rehearsed on a local copy, with ${parts.servers}.`, ...evidence];
  const downtime = [...(outages.length === 0 ? [] : [outageSummary(outages)]), ...pauseSummary(runbook)];
  const window =
    downtime.length === 0 ? [] : [t`Downtime in production, where you type each step: ${downtime.join(' ')}`];
  return {
    details: [offer.join('\n'), tableLines(overview, { indent: '  ' }).join('\n')],
    verdict: conclusion.text,
    evidence: [
      ...conclusion.changes.map((change) => `- ${change}`),
      procedureLine(runbook.procedure, parts === null),
      ...mistakeLines(script),
      ...runbook.dangers.map(displayText),
      ...findings,
      ...window,
      ...rollbackRiskSummary(runbook.backWarnings),
      ...exposureLines(runbook.exposure, runbook.trials),
    ],
    notTested: parts?.missing,
    next: nextStep(closing),
    files: {
      [t`Runbook`]: path.join(folder, 'runbook.html'),
      ...(conclusion.hasWindow && { [t`Maintenance window`]: path.join(folder, 'window.html') }),
      ...(parts !== null && conclusion.kind !== 'go ahead' && { [t`Server logs`]: path.join(folder, 'server-logs') }),
    },
  };
}

function nextStep({
  runbook: { conclusion, procedure, ownServer, dangers, mistakes },
  parts,
  folder,
  argv,
  offer,
}: RehearsalResultInput): NextStep {
  const isHarmful = dangers.length + mistakes.length > 0;
  if (isHarmful && conclusion.kind === 'do not') return [t`Correct the cause, which is above, and rehearse again.`];
  if (conclusion.kind === 'do not' && (procedure !== 'fails' || offer.length > 0))
    return [
      offer.length > 0
        ? t`Choose another release or other settings, or accept a known issue with its entry above, and rehearse again.`
        : t`Choose another release or other settings, and rehearse again.`,
    ];
  if (conclusion.kind === 'do not') return [t`Correct the cause, which the runbook begins with, and rehearse again.`];
  if (ownServer !== null) return [ownServer.said, ownServer.command];
  if (parts === null)
    return [t`Read the runbook, and rehearse it:`, rehearsalCommand(argv.filter((word) => word !== '--dry-run'))];
  if (conclusion.kind === 'after changes')
    return [t`Make these changes, which the runbook explains, and rehearse again.`];
  return [
    t`Read the runbook. To be guided through it in production:`,
    switchlabCommand('follow', `${shellQuoted(folder)} --live NAMESERVER:9876`),
  ];
}
