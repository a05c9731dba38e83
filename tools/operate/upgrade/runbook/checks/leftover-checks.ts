import { t } from '../../../../base/text/language.ts';
import { type Instruction, textPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import { findLeftoversInstruction } from '../../../../lab/upgrade/instructions/leftover-commands.ts';
import { brokersEnteringControllerMode } from '../../../../lab/upgrade/script/leaving-controller-mode.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { operationsOf } from '../../../../lab/upgrade/site.ts';

/**
 * Returns the instructions that check that brokers entering controller mode have no files left from an earlier period
 * in that mode.
 */
export function leftoverChecks(script: readonly ScriptStep[]): Instruction[] {
  const text = t`This must print PASS. If it names a file, the broker has been in controller mode before, and the upgrade could erase its commit log. In that case, first rename the files, as the rollback does under "Set aside the files of controller mode":`;
  return script.flatMap(brokersEnteringControllerMode).map((member) => ({
    host: operationsOf(member).host,
    parts: [textPart(text), ...findLeftoversInstruction(member)],
  }));
}
