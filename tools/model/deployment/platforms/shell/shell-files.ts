import { parseAllProperties } from '../../../../../reference-impl/config/properties.ts';
import type { ShellLine, ShellPiece } from './shell-piece.ts';
import type { ShellCommand } from './shell-text.ts';
import type { LocatedSetting } from '../workload.ts';

export interface WrittenFile {
  /** The path as written in the script. */
  readonly path: string;
  readonly line: number;
  readonly lines: readonly ShellLine[];
  /** True if the script only appends to an existing file. */
  readonly isAddition: boolean;
}

/**
 * Returns the files that a script writes with `cat`, `tee`, `echo` and `printf`. Each time a file is overwritten, it
 * gets a new entry, because the new content is for another host or role.
 */
export function writtenFiles(commands: readonly ShellCommand[]): WrittenFile[] {
  const files: (WrittenFile & { lines: ShellLine[] })[] = [];
  let printed: readonly ShellLine[] = [];
  for (const command of commands) {
    printed = command.input ?? printedBy(command) ?? (command.isPiped ? printed : []);
    if (printed.length === 0) continue;
    for (const { path, appends } of [...command.outputs, ...teeOutputs(command)]) {
      const known = appends ? files.findLast((file) => file.path === path) : undefined;
      if (known === undefined) files.push({ path, line: printed[0]!.line, lines: [...printed], isAddition: appends });
      else known.lines.push(...printed);
    }
  }
  return files;
}

/** Parses the settings in lines of a script. Values that are known only at run time are marked as unresolved. */
export function parseSettingsFromLines(lines: readonly ShellLine[]): LocatedSetting[] {
  // Java reads a properties file as Latin-1.
  const text = Buffer.from(lines.map((line) => line.text).join('\n'), 'utf8').toString('latin1');
  return parseAllProperties(text).flatMap(({ key, value, line: number, damage }): LocatedSetting[] => {
    const { line, isUnresolved } = lines[number - 1]!;
    return isUnresolved && /[$`]/.test(key)
      ? []
      : [{ key, value, line, isUnresolved, ...(damage !== undefined && { damage }) }];
  });
}

/** Whether a line starts with a variable or command substitution, and so may expand to unknown settings. */
export function hasUnresolvedSettings(lines: readonly ShellLine[]): boolean {
  return lines.some(({ text, isUnresolved }) => isUnresolved && /^\s*[$`]/.test(text));
}

function printedBy({ words, line }: ShellCommand): ShellLine[] | null {
  const [program, ...rest] = words;
  if (program?.text !== 'echo' && program?.text !== 'printf') return null;
  const options = rest.findIndex(({ text }) => !/^-[neE]+$/.test(text));
  const given = options < 0 ? [] : rest.slice(options);
  const escapes =
    program.text === 'printf' || rest.slice(0, Math.max(options, 0)).some(({ text }) => text.includes('e'));
  const text = given.map((word) => word.text).join(' ');
  const isUnresolved = given.some((word) => word.isUnresolved) || (program.text === 'printf' && /%[sd]/.test(text));
  return (escapes ? text.replaceAll(String.raw`\n`, '\n') : text)
    .replace(/\n$/, '')
    .split('\n')
    .map((lineText, i) => ({ text: lineText, isUnresolved, line: escapes ? line : line + i }));
}

function teeOutputs({ words }: ShellCommand): { path: string; appends: boolean }[] {
  const tee = words.findIndex(({ text }: ShellPiece) => text === 'tee');
  if (tee < 0) return [];
  const given = words.slice(tee + 1).map(({ text }) => text);
  const appends = given.some((word) => /^(-\w*a\w*|--append)$/.test(word));
  return given.filter((word) => !word.startsWith('-')).map((path) => ({ path, appends }));
}
