// The commands run while the broker does, because only then can every platform reach its volume.

import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import { shellQuoted, shellQuotedPath } from '../../../base/text/own-command.ts';
import { operationsOf, type SiteMember } from '../site.ts';
import { leftoverFilesOf, setAsideSuffix } from '../stores/leftovers.ts';
import { command, type InstructionPart, manualWork, textPart } from './instruction.ts';

/** Prints the first file of controller mode that a broker has, and then fails. */
export function findLeftovers(member: SiteMember): InstructionPart[] {
  return forEachLeftover(member, '! ls -d "$f"').map((part) =>
    part.kind === 'command' ? Object.assign(part, { readOnly: true }) : part,
  );
}

export function renameLeftovers(member: SiteMember): InstructionPart[] {
  return forEachLeftover(member, `mv "$f" "$f${setAsideSuffix}"`);
}

function forEachLeftover(member: SiteMember, action: string): InstructionPart[] {
  const operations = operationsOf(member);
  const store = member.labels.store ?? member.storeFolder!;
  const files = leftoverFilesOf(member.settings ?? member.prepared.config);
  const relative = files.filter(({ isConfigured, file }) => isConfigured && !path.isAbsolute(file));
  const words = files.map((file) => (relative.includes(file) ? '"$OLDPWD"/' : '') + shellQuoted(file.file));
  // Every store has a lock file. Without that test, a wrong folder would pass for a clean store.
  const script = `cd ${shellQuotedPath(store)} && ls lock >/dev/null && for f in ${words.join(' ')}; do [ ! -e "$f" ] || ${action} || exit; done`;
  if (operations.inContainer !== undefined) return operations.inContainer(['sh', '-c', script]);
  if (operations.hostPath !== undefined) return [manualWork('edit', t`Run in the broker's container: ${script}`)];
  const isAbsolute = path.isAbsolute(store) && relative.length === 0;
  return [
    ...(isAbsolute ? [] : [textPart(t`Run this as the broker's user, in its working folder:`)]),
    command(operations.host, ['sh', '-c', script]),
  ];
}
