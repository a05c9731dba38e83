import { t } from '../../../base/text/language.ts';
import { type CommandPart, type InstructionPart, manualWork } from '../../../lab/upgrade/instructions/instruction.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import { commandLine, folderText } from '../runbook/instruction-text.ts';
import { escapeRegExp } from './file-edits.ts';
import { type Outline, platformIn, type UnreadInput } from './platform.ts';

export type WithholdGuesses = (parts: readonly InstructionPart[]) => InstructionPart[];

export type OutlineOf = (part: CommandPart) => Outline;

const unchanged: OutlineOf = (outline) => ({ outline, isOpen: false });

/** @param inputs the unknown values of all servers, because a command for one server can refer to any other */
export function outlining(inputs: readonly UnreadInput[]): OutlineOf {
  const shown = inputs.filter(({ placeholder }) => placeholder !== undefined);
  if (shown.length === 0) return unchanged;
  const inputOf = new Map(shown.map((input) => [input.guess ?? input.placeholder!, input]));
  const texts = [...inputOf.keys()].toSorted((a, b) => b.length - a.length).map(escapeRegExp);
  // Match a guessed value only at the start of an argument, a list item, an assigned value, or the path in `host:path`.
  const unread = new RegExp(String.raw`(?<=^|[\s;=:])(?:${texts.join('|')})(?![\w-])`, 'g');

  return (part) => {
    const used = new Set<UnreadInput>();
    const filled = (argv: readonly string[]) =>
      argv.map((argument) =>
        argument.replaceAll(unread, (text) => {
          const input = inputOf.get(text)!;
          used.add(input);
          return input.placeholder!;
        }),
      );
    const { argv, lastArgument, followedBy } = part;
    const outline = {
      ...part,
      argv: filled(argv),
      lastArgument: lastArgument && { query: filled(lastArgument.query), filter: filled(lastArgument.filter) },
      followedBy: followedBy?.map(filled),
    };
    if (used.size === 0) return unchanged(part);
    const lookups = [...used].flatMap(({ lookup }) => lookup ?? []);
    const all = [...(part.lookups ?? []), ...lookups];
    return { outline: all.length === 0 ? outline : { ...outline, lookups: all }, isOpen: lookups.length < used.size };
  };
}

/**
 * Returns a filter for all instructions of a runbook. It turns each command that depends on a guessed value into a
 * manual step, with a placeholder for that value, unless the command can look the value up.
 */
export function withholdingGuesses(outlineOf: OutlineOf): WithholdGuesses {
  const withheld = (part: CommandPart): InstructionPart => {
    const { outline, isOpen } = outlineOf(part);
    return isOpen ? toFillIn(commandLine(outline), folderText(part)) : outline;
  };
  return (parts) => parts.map((part) => (part.kind === 'command' ? withheld(part) : part));
}

export function toFillIn(line: string, folder: string | null): InstructionPart {
  const where = folder === null ? '' : t` in ${folder}`;
  return manualWork('edit', t`Fill in what is in angle brackets (see "Open decisions"), and run${where}: ${line}`);
}

/** Returns the site's `outlining` function, which all of its platforms share. */
export function outliningOf({ members: [first] }: Pick<PlannedFiles, 'members'>): OutlineOf {
  return (first && platformIn(first)?.outlineOf) ?? unchanged;
}

/** Returns the site's `withholdingGuesses` filter, which all of its platforms share. */
export function withholdGuessesOf({ members }: Pick<PlannedFiles, 'members'>): WithholdGuesses {
  return members[0]?.operations?.withholdGuesses ?? ((parts) => [...parts]);
}
