import path from 'node:path';
import { secondsText } from '../../../../base/text/units.ts';
import { maskedSettingValue } from '../../../../base/secrets.ts';
import type { PlanEvent } from '../../../../lab/upgrade/run/plan-result.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { displayText } from '../../runbook/pages/display-text.ts';
import type { SettingChange } from '../../../../lab/user-cluster/copy-settings.ts';
import type { DeployedServer } from '../../site/server.ts';
import { instructionLines } from '../../runbook/instruction-text.ts';
import { stepLine } from './summary.ts';
import { stageTitle } from '../../runbook/runbook-steps.ts';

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

/** Formats an event for the terminal; null if it is only recorded. */
export function eventText(event: PlanEvent, total: number, isVerbose: boolean): string | null {
  const { acknowledged, delivered } = event.load;
  if ('title' in event) return (isVerbose ? stepText : stepLine)(event, total, event.kind === 'rollback started');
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
