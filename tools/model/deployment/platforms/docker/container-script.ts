import { interpolateComposeVariables } from './compose-variables.ts';
import type { Container } from './container.ts';
import { writtenFiles, type WrittenFile } from '../shell/shell-files.ts';
import type { ShellLine } from '../shell/shell-piece.ts';
import { parseContainerCommand } from '../shell/commands.ts';
import { readShell, type ShellCommand } from '../shell/shell-text.ts';
import type { LocatedSetting } from '../workload.ts';

export function commandsOfContainer({ command }: Container): ShellCommand[] {
  return command === null ? [] : parseContainerCommand(command.words, command.line);
}

/** Files that the command of a container writes before it starts its program: `sh -c "cat > broker.conf <<EOF …"`. */
export function filesWrittenByCommand({ command, environment }: Container): WrittenFile[] {
  const { words = [], lines = [] } = command ?? {};
  const script = words.findIndex((_, i) => i > 1 && /^-[a-z]*c$/.test(words[i - 1]!) && words[i - 2]!.endsWith('sh'));
  if (script < 0) return [];
  const known = new Map(
    environment.flatMap((variable) => (variable.isUnresolved ? [] : [[variable.key, variable] as const])),
  );
  return writtenFiles(readShell(words[script]!, lines[script])).map((file) =>
    Object.assign(file, { lines: file.lines.flatMap((line) => filled(line, known)) }),
  );
}

/**
 * Substitutes the container's variables in a line. A variable with a multi-line value expands to several lines, which
 * keep the line numbers of the variable's definition.
 */
function filled(line: ShellLine, known: ReadonlyMap<string, LocatedSetting>): ShellLine[] {
  if (!line.isUnresolved) return [line];
  const whole = known.get(/^\s*\$\{?(\w+)\}?\s*$/.exec(line.text)?.[1] ?? '');
  if (whole?.value.includes('\n'))
    return whole.value.split('\n').map((text, i) => ({ text, isUnresolved: false, line: whole.line + 1 + i }));
  const values = new Map([...known].map(([key, { value }]) => [key, value]));
  return [{ ...interpolateComposeVariables(line.text, values), line: line.line }];
}
