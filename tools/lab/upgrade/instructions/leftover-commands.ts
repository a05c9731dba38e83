// Commands that find or rename the files that controller mode left in a broker's store. They run while the broker is
// running, because only then can every platform reach its volume.

import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import { shellQuoted, shellQuotedPath } from '../../../base/text/own-command.ts';
import { operationsOf, type SiteMember } from '../site.ts';
import { leftoverStoreFiles, setAsideSuffix } from '../stores/leftovers.ts';
import { command, type InstructionPart, manualWorkPart, textPart } from './instruction.ts';

/**
 * Returns a command that checks a broker's store for files left by controller mode. It prints PASS if there are none,
 * and otherwise the first such file and FAIL.
 */
export function findLeftoversInstruction(member: SiteMember): InstructionPart[] {
  const verdict = 'echo "PASS: no leftovers" || { echo "FAIL: no leftovers"; exit 1; }';
  return whereStoreIs(member, `(${forEachLeftover(member, '! ls -d "$f"')}) && ${verdict}`).map((part) =>
    part.kind === 'command' ? Object.assign(part, { readOnly: true }) : part,
  );
}

export function renameLeftoversInstruction(member: SiteMember): InstructionPart[] {
  const text = t`${member.labels.name ?? member.name} must be running outside controller mode. Rename its epoch file and broker id, with which another upgrade could erase its commit log:`;
  return [textPart(text), ...whereStoreIs(member, forEachLeftover(member, `mv "$f" "$f${setAsideSuffix}"`))];
}

const storeOf = (member: SiteMember) => member.labels.store ?? member.storeFolder!;
const filesOf = (member: SiteMember) => leftoverStoreFiles(member.settings ?? member.prepared.config);
const isInWorkingFolder = ({ isConfigured, file }: ReturnType<typeof filesOf>[number]) =>
  isConfigured && !path.isAbsolute(file);

function forEachLeftover(member: SiteMember, action: string): string {
  const words = filesOf(member).map((file) => (isInWorkingFolder(file) ? '"$OLDPWD"/' : '') + shellQuoted(file.file));
  // Check for the lock file, which every store has. Otherwise a wrong folder would be mistaken for a store without
  // leftovers.
  return `cd ${shellQuotedPath(storeOf(member))} && ls lock >/dev/null && for f in ${words.join(' ')}; do [ ! -e "$f" ] || ${action} || exit; done`;
}

function whereStoreIs(member: SiteMember, script: string): InstructionPart[] {
  const operations = operationsOf(member);
  if (operations.inContainer !== undefined) return operations.inContainer(['sh', '-c', script]);
  if (operations.hostPath !== undefined) return [manualWorkPart('edit', t`Run in the broker's container: ${script}`)];
  const isAbsolute = path.isAbsolute(storeOf(member)) && !filesOf(member).some(isInWorkingFolder);
  return [
    ...(isAbsolute ? [] : [textPart(t`Run this as the broker's user, in its working folder:`)]),
    command(operations.host, ['sh', '-c', script]),
  ];
}
