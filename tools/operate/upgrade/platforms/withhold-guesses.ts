import { t } from '../../../base/text/language.ts';
import { type CommandPart, type InstructionPart, manualWork } from '../../../lab/upgrade/instructions/instruction.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import { commandLine, folderText } from '../runbook/instruction-text.ts';
import { escapeRegExp } from './file-edits.ts';
import type { UnreadInput } from './platform.ts';

export type WithholdGuesses = (parts: readonly InstructionPart[]) => InstructionPart[];

/**
 * Returns a filter for all instructions of a runbook. It turns each command that depends on a guessed value into a
 * manual step, with a placeholder for that value.
 * @param inputs the unknown values of all servers, because a command for one server can refer to any other
 */
export function withholdingGuesses(inputs: readonly UnreadInput[]): WithholdGuesses {
  const shown = inputs.flatMap(({ placeholder, guess }) => (placeholder === undefined ? [] : [{ placeholder, guess }]));
  if (shown.length === 0) return (parts) => [...parts];
  const placeholderOf = new Map(shown.map(({ placeholder, guess }) => [guess ?? placeholder, placeholder]));
  const texts = [...placeholderOf.keys()].toSorted((a, b) => b.length - a.length).map(escapeRegExp);
  // Match a guessed value only at the start of an argument, a list item, an assigned value, or the path in `host:path`.
  const unread = new RegExp(String.raw`(?<=^|[\s;=:])(?:${texts.join('|')})(?![\w-])`, 'g');

  const withheld = (part: CommandPart): InstructionPart => {
    let isGuessed = false;
    const filled = (argv: readonly string[]) =>
      argv.map((argument) =>
        argument.replaceAll(unread, (text) => {
          isGuessed = true;
          return placeholderOf.get(text)!;
        }),
      );
    const { argv, lastArgument, followedBy } = part;
    const outline = {
      ...part,
      argv: filled(argv),
      lastArgument: lastArgument && { query: filled(lastArgument.query), filter: filled(lastArgument.filter) },
      followedBy: followedBy?.map(filled),
    };
    if (!isGuessed) return part;
    const folder = folderText(part);
    const where = folder === null ? '' : t` in ${folder}`;
    return manualWork(
      'edit',
      t`Fill in what is in angle brackets (see "Open decisions"), and run${where}: ${commandLine(outline)}`,
    );
  };
  return (parts) => parts.map((part) => (part.kind === 'command' ? withheld(part) : part));
}

/** Returns the site's `withholdingGuesses` filter, which all of its platforms share. */
export function withholdGuessesOf({ members }: Pick<PlannedFiles, 'members'>): WithholdGuesses {
  return members[0]?.operations?.withholdGuesses ?? ((parts) => [...parts]);
}
