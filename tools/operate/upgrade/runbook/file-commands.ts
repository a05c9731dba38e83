// The shell commands that change a file on its host. Running one twice has the same effect as running it once.

import path from 'node:path';
import { shellQuoted, shellQuotedPath } from '../../../base/text/own-command.ts';
import type { FileChange, InstructionPart, SettingsEdit } from '../../../lab/upgrade/instructions/instruction.ts';
import { isScriptableChange } from '../../../lab/upgrade/instructions/prepared-files.ts';

type Copy = Extract<InstructionPart, { kind: 'copy' }>;

/** Neither systemd nor RocketMQ reads a file with this suffix. */
const copySuffix = '.next';

/**
 * Returns the shell commands that carry out a file change or copy. Each command may run only if the previous one
 * succeeded. The list is empty if the change is left to the operator.
 */
export function fileCommands(part: FileChange | Copy): string[] {
  if (part.kind === 'copy') return copyCommands(part);
  const hasCommand =
    part.kind === 'edit' ? part.prepared !== undefined : part.changes.length > 0 && isScriptableChange(part);
  if (!hasCommand) return [];
  const { locate, file, copy } = placeOf(part);
  return [...locate, part.prepared === 'install' ? `cp -p ${copy} ${file}` : `${sedOf(part)} ${file}`];
}

/** The file in whose folder the commands of a part must run; undefined if they work anywhere. */
export function fileThatSetsWorkingFolder(part: FileChange | Copy): string | undefined {
  const change = part.kind === 'copy' ? part.of : part;
  return change.kind === 'edit' && change.onHost?.unit === null ? change.file : undefined;
}

function copyCommands({ task, of }: Copy): string[] {
  const { locate, file, copy } = placeOf(of);
  const isCurrent = `newer=$(find -L ${file} -cnewer ${copy}) && [ -z "$newer" ]`;
  if (task === 'check') return [...locate, `{ ${isCurrent} && echo PASS: ${file} || ! echo FAIL: ${file}; }`];
  return [...locate, `cp -p ${file} ${copy}`, `${sedOf(of)} ${copy}`, `diff ${file} ${copy}`];
}

function placeOf(change: FileChange): { locate: string[]; file: string; copy: string } {
  const unit = change.kind === 'edit' ? change.onHost?.unit : null;
  if (unit != null) {
    // Use `cut` instead of the option --value, which needs systemd 230 and is therefore missing on CentOS 7.
    const locate = [`unit=$(systemctl show -p FragmentPath ${shellQuoted(unit)} | cut -d= -f2-)`];
    return { locate, file: '"$unit"', copy: `"$unit${copySuffix}"` };
  }
  const file = change.kind === 'edit' ? `./${path.basename(change.file)}` : change.pathOnHost!;
  return { locate: [], file: shellQuotedPath(file), copy: shellQuotedPath(file + copySuffix) };
}

function sedOf(change: FileChange): string {
  const script =
    change.kind === 'edit'
      ? change.lines.map(
          ({ before, after }) =>
            `s#^${before!.replaceAll(/[\\^$.*+?()[{|#]/g, '\\$&')}(\\r?)$#${after.replaceAll(/[\\&#]/g, '\\$&')}\\1#`,
        )
      : settingsScript(change);
  return ['sed -i --follow-symlinks -E', ...script.map((line) => `-e ${shellQuoted(line)}`)].join(' ');
}

function settingsScript({ changes, prepared }: SettingsEdit): string[] {
  const setting = String.raw`^\s*(${changes.map(({ key }) => key).join('|')})(\s|[=:])`;
  // A list in the user's file can continue on further lines, which must go too. A command writes each on one line.
  const mayContinue = prepared !== 'revert' && changes.some(({ from }) => /[,:;/]/.test(from ?? ''));
  return [
    ...(mayContinue ? [':join', String.raw`/${setting}.*\\\r?$/{N;bjoin}`] : []),
    // Put sed's append commands before the delete command, because `d` skips the rest of the script, even on the last
    // line.
    ...changes.flatMap(({ key, to }) => (to === null ? [] : [`$a ${key}=${to}`])),
    `/${setting}/d`,
  ];
}
