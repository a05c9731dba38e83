import path from 'node:path';
import { secondsText } from '../../../../base/text/units.ts';
import { maskedSettingValue } from '../../../../base/secrets.ts';
import type { PlanEvent } from '../../../../lab/upgrade/run/plan-result.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { displayText } from '../../runbook/pages/display-text.ts';
import type { SettingChange } from '../../../../lab/user-cluster/copy-settings.ts';
import type { DeployedServer } from '../../site/server.ts';
import { instructionLines } from '../../runbook/instruction-text.ts';
import { t, translatedCount } from '../../../../base/text/language.ts';
import { actionText, effectsOf } from '../../../../lab/upgrade/verbs/verbs.ts';
import { outageSummary, pauseSummary } from '../../runbook/outages.ts';
import type { Runbook } from '../../runbook/runbook.ts';
import type { UpgradeAssessment } from '../assessment.ts';
import { exposureLines, procedureLine } from '../result/answers.ts';
import { stageTitle } from '../../runbook/runbook-steps.ts';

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

export function stepText(
  { number, hand }: Pick<ScriptStep, 'number' | 'hand'>,
  total: number,
  isRollback = false,
): string {
  const mark = `[${isRollback ? 'undo ' : ''}${number}/${total}] `;
  return hand
    .flatMap((instruction) => instructionLines(instruction))
    .map((text, i) => `${i === 0 ? mark : ' '.repeat(mark.length)}${text}`)
    .join('\n');
}

export function stepsText(script: readonly ScriptStep[]): string {
  return script
    .map((step, i) => {
      const title = stageTitle(step);
      const isNew = i === 0 || stageTitle(script[i - 1]!) !== title;
      return `${isNew ? `\n${title}\n` : ''}${stepText(step, script.length)}`;
    })
    .join('\n')
    .trimStart();
}

/** What `--verbose` says about an upgrade before any server starts. */
export function assessmentDetails(assessment: UpgradeAssessment): string[] {
  const { notes, advice, mistakes, dangers, fixFirst, decisions, risks, preparation } = assessment;
  const obstacles = [...mistakes, ...dangers, ...risks, ...fixFirst.map((note) => t`Fix first: ${note}`), ...decisions];
  return [
    `The runbook begins with the preparation: ${preparation.map(({ title }) => title.toLowerCase()).join('; ')}.`,
    ...notes.map((note) => `Note: ${displayText(note)}`),
    ...(advice === null ? [] : [advice]),
    ...(obstacles.length === 0 ? [] : [t`Known before any server starts, and in the way of "go ahead":`]),
    ...obstacles.map((text) => `- ${displayText(text)}`),
  ];
}

/** What `--verbose` says about the result, before the last screen. */
export function resultDetails(runbook: Runbook): string[] {
  const { procedure, scope, result, outages, exposure } = runbook;
  const downtime = [...(outages.length === 0 ? [] : [outageSummary(outages)]), ...pauseSummary(runbook)];
  return [
    procedureLine(procedure, result.length === 0),
    ...scope,
    ...result,
    ...(downtime.length === 0 ? [] : [t`Downtime in production, where you type each step: ${downtime.join(' ')}`]),
    ...exposureLines(exposure),
  ];
}

/** Formats an event for the terminal; null if it is only recorded. */
export function eventText(event: PlanEvent, total: number, isVerbose: boolean): string | null {
  const { acknowledged, delivered } = event.load;
  if ('title' in event) return isVerbose ? stepText(event, total, event.kind === 'rollback started') : null;
  if (event.kind === 'provoked') return `      ${event.text}`;
  if ('text' in event) return null;
  if (event.kind === 'harm shown') return `      Continuing, to show the loss: ${event.reason}`;
  if ('reason' in event) return `      ${event.kind === 'stopped before harm' ? 'Stopped' : 'Failed'}: ${event.reason}`;
  if (!isVerbose) return null;
  return `      not run as printed; the lab's own action took ${secondsText(event.ms)}; messages acknowledged: ${acknowledged}, delivered: ${delivered}`;
}

/**
 * Lists the lines that the rehearsal changed in the copies of the user's files.
 * @param folder the folder of the copies, which is printed once and then abbreviated
 */
export function changesText(changes: ReadonlyMap<DeployedServer, readonly SettingChange[]>, folder: string): string {
  const short = (value: string) => value.replaceAll(folder + path.sep, '…/');
  const files = [...changes].map(([{ file }, made]) => {
    const lines = made.map(({ key, line, from, to }) => {
      const where = line === null ? 'added' : `line ${line}`;
      const shown = (value: string) => maskedSettingValue(key, short(value));
      return `  ${where}: ${key} = ${from === null ? '' : `${shown(from)} → `}${shown(to)}`;
    });
    return [file.path, ...lines].map(displayText).join('\n');
  });
  return `The rehearsal changed only these lines in the copies of your files (… stands for ${folder}):\n${files.join('\n')}`;
}

export function changesSummary(changes: ReadonlyMap<DeployedServer, readonly SettingChange[]>): string {
  const count = [...changes.values()].reduce((sum, made) => sum + made.length, 0);
  return `In the copies of your files, ${count} lines were changed to use local addresses, ports and folders; --changes lists them.`;
}
