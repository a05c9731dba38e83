// The variables and the path with which mqadmin runs would fill most of a maintenance window, so its page defines a
// shell function for each installation. In a shell without the function, a block stops at "command not found".
import path from 'node:path';
import escapeRegExp from 'escape-string-regexp';
import { t } from '../../../../base/text/language.ts';
import { distinctByJson } from '../../../../lab/upgrade/instructions/instruction.ts';
import { type MqadminLauncher, mqadminLaunchersOf } from '../instruction-text.ts';
import type { Runbook } from '../runbook.ts';
import { paragraph, type RunbookBlock, step } from './blocks.ts';

interface ShellFunction {
  readonly name: string;
  readonly line: string;
}

export function shellFunctionsOf({ steps }: Runbook): ShellFunction[] {
  const work = steps.flatMap((entry) => [
    entry,
    { hand: entry.rollback, before: entry.rollbackBefore, after: entry.rollbackAfter },
    ...(entry.rollbackTasks ?? []),
  ]);
  const parts = work.flatMap(({ hand }) => hand).flatMap((instruction) => instruction.parts);
  const checks = work.flatMap(({ before, after }) => before.concat(after));
  const launchers = [...parts.flatMap(mqadminLaunchersOf), ...checks.flatMap((check) => check.launchers ?? [])];
  return [...Map.groupBy(distinctByJson(launchers), nameOf)].flatMap(([name, same]) =>
    same.map(({ line }, i) => ({ name: i === 0 ? name : `${name}_no${i + 1}`, line })),
  );
}

function nameOf({ home }: MqadminLauncher): string {
  const folder = path.posix.basename(home);
  const release = /\d+\.\d+\.\d+/.exec(folder)?.[0] ?? folder;
  return `mqadmin_${release.replaceAll(/\W/g, '_')}`;
}

export function definitionBlocks(functions: readonly ShellFunction[]): RunbookBlock[] {
  if (functions.length === 0) return [];
  const lines = functions.map(({ name, line }) => `${name}() { ${line} "$@"; }`);
  return [
    step('shell-functions', t`In every new shell`, [
      paragraph(
        t`Paste this first, on each host. Without it, a block that runs mqadmin stops with "command not found".`,
      ),
      { kind: 'code', language: 'sh', lines },
    ]),
  ];
}

/** Returns the blocks with calls of the functions in place of the command lines that they stand for. */
export function withShellFunctions(
  blocks: readonly RunbookBlock[],
  functions: readonly ShellFunction[],
): RunbookBlock[] {
  const calls = functions.map(({ name, line }) => ({
    name,
    // Only at the beginning of a command, because another shell, as after ssh, would not know the function.
    pattern: new RegExp(String.raw`(?<=^|\{ |; |&& |\$\()${escapeRegExp(line)}(?= )`, 'g'),
  }));
  const shortened = (line: string) => calls.reduce((text, { name, pattern }) => text.replaceAll(pattern, name), line);
  const converted = (block: RunbookBlock): RunbookBlock => {
    if ('blocks' in block) return { ...block, blocks: block.blocks.map(converted) };
    if (block.kind !== 'code' || block.language !== 'sh') return block;
    const lines = block.lines.map(shortened);
    const prefixLengths = block.prefixLengths?.map((length, i) => (lines[i] === block.lines[i] ? length : 0));
    return { ...block, lines, prefixLengths };
  };
  return blocks.map(converted);
}
