import escapeRegExp from 'escape-string-regexp';
import { t } from '../../../base/text/language.ts';
import {
  type CommandPart,
  type InstructionPart,
  manualWorkPart,
} from '../../../lab/upgrade/instructions/instruction.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import { commandLine, folderText } from '../runbook/instruction-text.ts';
import { type CommandWithPlaceholders, platformOfMember, type UnknownCommandInput } from './platform.ts';

export type GuessedCommandFilter = (parts: readonly InstructionPart[]) => InstructionPart[];

export type PlaceholderSubstitution = (part: CommandPart) => CommandWithPlaceholders;

const unchanged: PlaceholderSubstitution = (outline) => ({ outline, isOpen: false });

/**
 * Returns a function that replaces the guessed values in a command with their placeholders.
 * @param inputs the unknown values of all servers, because a command for one server can refer to any other
 */
export function createPlaceholderSubstitution(inputs: readonly UnknownCommandInput[]): PlaceholderSubstitution {
  const shown = inputs.filter(({ placeholder }) => placeholder !== undefined);
  if (shown.length === 0) return unchanged;
  const inputOf = new Map(shown.map((input) => [input.guess ?? input.placeholder!, input]));
  const texts = [...inputOf.keys()].toSorted((a, b) => b.length - a.length).map(escapeRegExp);
  // Match a guessed value only at the start of an argument, a list item, an assigned value, or the path in `host:path`.
  const unread = new RegExp(String.raw`(?<=^|[\s;=:])(?:${texts.join('|')})(?![\w-])`, 'g');

  return (part) => {
    const used = new Set<UnknownCommandInput>();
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
export function createGuessedCommandFilter(outlineOf: PlaceholderSubstitution): GuessedCommandFilter {
  const withheld = (part: CommandPart): InstructionPart => {
    const { outline, isOpen } = outlineOf(part);
    return isOpen ? fillInPlaceholdersPart(commandLine(outline), folderText(part)) : outline;
  };
  return (parts) => parts.map((part) => (part.kind === 'command' ? withheld(part) : part));
}

export function fillInPlaceholdersPart(line: string, folder: string | null): InstructionPart {
  const where = folder === null ? '' : t` in ${folder}`;
  return manualWorkPart('edit', t`Fill in what is in angle brackets (see "Open decisions"), and run${where}: ${line}`);
}

/** Returns the function that replaces guessed values with placeholders. All platforms of a site share it. */
export function placeholderSubstitutionOf({
  members: [first],
}: Pick<PlannedFiles, 'members'>): PlaceholderSubstitution {
  return (first && platformOfMember(first)?.outlineOf) ?? unchanged;
}

/** Returns the filter that turns commands with guessed values into manual steps. All platforms of a site share it. */
export function guessedCommandFilterOf({ members }: Pick<PlannedFiles, 'members'>): GuessedCommandFilter {
  return members[0]?.operations?.withholdGuesses ?? ((parts) => [...parts]);
}
