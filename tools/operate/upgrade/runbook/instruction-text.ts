// Converts instructions to text. All results are printable. Commands are quoted only here and in `file-commands.ts`.

import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import {
  command,
  type CommandPart,
  type FileEdit,
  type Instruction,
  type InstructionPart,
  type SettingsEdit,
  type FileChange,
  isFileChange,
} from '../../../lab/upgrade/instructions/instruction.ts';
import { displayText } from './pages/display-text.ts';
import { escapeUnprintable, escapeUnprintableInLines } from '../../../base/text/printable.ts';
import { shellQuoted, shellQuotedPath } from '../../../base/text/own-command.ts';
import { wrapLines } from '../../../base/text/wrap.ts';
import { fileThatSetsWorkingFolder, fileCommands } from './file-commands.ts';
import { needsManualOutputCheck, mqadminIndex, successLineOf } from './checks/mqadmin-outcome.ts';

type Runnable = Extract<InstructionPart, { kind: 'command' | 'shell' }>;

/** Formats a command for a POSIX shell. The result is a single line, except for a custom script from the plan. */
export function commandLine(part: Runnable): string {
  if (part.kind === 'shell') return escapeUnprintableInLines(part.line);
  const { argv, folder, env = {}, inherits = [], output, lastArgument, lookups = [], followedBy = [] } = part;
  const variables = [
    ...Object.entries(env).map(([name, value]) => `${name}=${shellQuoted(value)}`),
    // With `${name?}`, the shell refuses to run the command if the variable is unset.
    ...inherits.map((name) => `${name}="\${${name}?}"`),
  ];
  const simple = (args: readonly string[]) =>
    [...variables, ...args.map((argument) => shellQuotedPath(argument))].join(' ');
  const lookup =
    lastArgument === undefined
      ? ''
      : ` "$(${simple(lastArgument.query)} | ${lastArgument.filter.map((word) => shellQuoted(word)).join(' ')})"`;
  const first = simple(argv) + lookup + (output === undefined ? '' : ` > ${shellQuotedPath(output)}`);
  const success = successLineOf(part);
  const checked = success === null ? first : `${first} | grep ${shellQuoted(success)}`;
  const list = withLookups([checked, ...followedBy.map(simple)].join('; '), lookups);
  if (folder === undefined) return list;
  return `cd ${shellQuotedPath(folder)} && ${followedBy.length === 0 ? list : `{ ${list}; }`}`;
}

/**
 * Prefixes a command with its lookups, and replaces each placeholder with the value that was looked up. The command
 * does not run if a lookup fails or prints nothing. Each placeholder is inside single quotes, because its angle
 * brackets cause it to be quoted.
 */
function withLookups(line: string, lookups: NonNullable<CommandPart['lookups']>): string {
  const assignments = lookups.map(({ query }, i) => `host${i}=$(${query.map((word) => shellQuoted(word)).join(' ')})`);
  const filled = lookups.reduce((text, { placeholder }, i) => {
    const value = `"\${host${i}:?}"`;
    return text.replaceAll(`'${placeholder}`, `${value}'`).replaceAll(placeholder, `'${value}'`);
  }, line);
  return [...assignments, filled].join(' && ');
}

/** The sentence that has to follow a command, if any. */
export function outputHints(part: InstructionPart): string[] {
  return part.kind === 'command' && needsManualOutputCheck(part)
    ? [t`Continue only if mqadmin printed no error: it exits with 0 even after one.`]
    : [];
}

/** Says where to run a command whose folder on the host is unknown; null for any other command. */
export function folderHint(part: Parameters<typeof folderText>[0]): string | null {
  const folder = folderText(part);
  return folder === null ? null : t`In ${folder}:`;
}

export function folderText(part: Exclude<InstructionPart, { kind: 'text' | 'manual' }>): string | null {
  const beside =
    part.kind === 'shell' ? undefined : part.kind === 'command' ? part.beside : fileThatSetsWorkingFolder(part);
  if (beside === undefined) return null;
  const name = displayText(path.basename(beside));
  const given = displayText(beside);
  return t`the folder where the host has ${name}${name === given ? '' : t` (${given} in your files)`}`;
}

export function editCaption(part: FileEdit | SettingsEdit): string {
  if (part.kind === 'edit') return `${isNewFile(part) ? t`Create` : t`Edit`} ${displayText(part.file)}:`;
  const place = settingsPlace(part);
  if (part.changes.length === 0) return t`Leave ${place} as it is.`;
  if (part.changes.every(({ to }) => to === null)) return t`Remove these lines from ${place}:`;
  return t`Edit ${place} as shown. If the file already has a line for the same key, replace it:`;
}

/** Returns the caption that explains the commands of `fileCommands`. */
export function fileCommandCaption(part: FileChange | Extract<InstructionPart, { kind: 'copy' }>): string {
  const change = part.kind === 'copy' ? part.of : part;
  const name = change.kind === 'edit' ? displayText(path.basename(change.file)) : settingsPlace(change);
  if (part.kind === 'copy') {
    if (part.task === 'check')
      return t`This must print only PASS. After FAIL, prepare the copy of that file again, and repeat this:`;
    return change.kind === 'edit'
      ? t`Prepare a copy of ${name} that switches the release. The number of changed lines must be ${change.lines.length}:`
      : t`Prepare a copy of ${name}. Only these keys may differ: ${change.changes.map(({ key }) => key).join(', ')}.`;
  }
  if (part.prepared === 'install') return t`Install the prepared copy of ${name}:`;
  return part.prepared === 'revert' ? t`Revert the changes in ${name}:` : `${partText(part)}.`;
}

/** The length of the part of a command line that only locates `mqadmin`; 0 for any other command. */
export function mqadminPrefixLength(part: Runnable): number {
  if (part.kind === 'shell') return 0;
  const at = mqadminIndex(part);
  return at === -1
    ? 0
    : commandLine({ ...part, argv: part.argv.slice(0, at + 1), lastArgument: undefined }).length - 'mqadmin'.length;
}

/** The words with which a command runs the `mqadmin` of an installation, and that installation's folder. */
export interface MqadminLauncher {
  readonly line: string;
  readonly home: string;
}

/** Empty unless the part runs `mqadmin` with variables of its own. */
export function mqadminLaunchersOf(part: InstructionPart): MqadminLauncher[] {
  if (part.kind !== 'command' || part.env?.ROCKETMQ_HOME === undefined || mqadminIndex(part) === -1) return [];
  const { host, env } = part;
  const line = commandLine(command(host, part.argv.slice(0, mqadminIndex(part) + 1), { env }));
  return [{ line, home: env.ROCKETMQ_HOME! }];
}

export const isNewFile = ({ lines }: FileEdit) => lines.every(({ before }) => before === null);

/**
 * Formats an edit as a unified diff, or a new file as its content. The diff has no context lines, because they may
 * contain secrets.
 */
export function diffLines(part: FileEdit | SettingsEdit): string[] {
  if (part.kind === 'settings')
    return part.changes
      .flatMap(({ key, from, to }) => [
        ...(from === null || from === to ? [] : [`-${key}=${from}`]),
        ...(to === null ? [] : [`+${key}=${to}`]),
      ])
      .map(displayText);
  const hunks = part.lines.flatMap(({ line, before, after }) => [`@@ -${line} +${line} @@`, `-${before}`, `+${after}`]);
  const lines = isNewFile(part)
    ? part.lines.map(({ after }) => after)
    : [`--- ${part.file}`, `+++ ${part.file}`, ...hunks];
  return lines.map((line) => line.split('\t').map(escapeUnprintable).join('\t'));
}

/**
 * Formats an instruction for a terminal. Prose is wrapped at `width`; each command or diff line is unbroken and on its
 * own line.
 * @param withEditCommands follow each change of settings with the command that makes it
 */
export function instructionLines(
  { host, parts }: Instruction,
  width = Number.POSITIVE_INFINITY,
  withEditCommands = false,
): string[] {
  const indented = (line: string) => `    ${line}`;
  let hint: string | null = null;
  const items = parts.flatMap((part): { text: string; isProse: boolean }[] => {
    const sentence = (text: string) => ({ text, isProse: true });
    const verbatim = (text: string) => ({ text, isProse: false });
    if (part.kind === 'text' || part.kind === 'manual') return [sentence(displayText(part.text))];
    const isCommand = part.kind === 'command' || part.kind === 'shell';
    const line = isCommand ? commandLine(part) : fileCommands(part).join(' && ');
    // Show a file change as a diff, unless it is prepared and commands were requested. A dry run shows what changes,
    // whereas `follow` shows how to make the change.
    if (isFileChange(part) && !(withEditCommands && part.prepared !== undefined && line !== '')) {
      const alternative = withEditCommands && line !== '' ? [sentence(t`Or run:`), verbatim(line)] : [];
      return [sentence(editCaption(part)), ...diffLines(part).map(verbatim), ...alternative];
    }
    const before = hint;
    hint = folderHint(part);
    return [
      ...(isCommand ? [] : [sentence(fileCommandCaption(part))]),
      ...(hint === null || hint === before ? [] : [sentence(hint)]),
      ...line.split('\n').map(verbatim),
      ...indentationHints(line).map(sentence),
      ...outputHints(part).map(sentence),
    ];
  });
  if (host !== null && items[0]?.isProse) items[0].text = onHost(host, items[0].text);
  else if (host !== null) items.unshift({ text: t`On ${displayText(host)}:`, isProse: true });
  return items.flatMap(({ text, isProse }) => (isProse ? wrapLines(text, width) : [indented(text)]));
}

/**
 * Returns a warning for a multi-line script that must not be copied from the terminal. The terminal output indents the
 * script, which would change a here document or a word that continues on the next line.
 */
function indentationHints(script: string): string[] {
  const dependsOnIndentation = script.includes('\n') && /<<|['"\\]/.test(script);
  return dependsOnIndentation ? [t`Copy these lines from the runbook, where they are not indented.`] : [];
}

/** Formats an instruction as one text, with its commands inline, for JSON output and records. */
export function instructionText({ host, parts }: Instruction): string {
  const text = parts.reduce((before, part) => {
    const partSentence = partText(part);
    if (before === '') return partSentence;
    if (/[:：]$/.test(before))
      return `${before} ${part.kind === 'command' ? partSentence : uncapitalized(partSentence)}`;
    return `${before}${/[.。]$/.test(before) ? '' : '.'} ${partSentence}`;
  }, '');
  return host === null ? text : onHost(host, text);
}

function partText(part: InstructionPart): string {
  if (part.kind === 'text' || part.kind === 'manual') return displayText(part.text);
  if (part.kind === 'command' || part.kind === 'shell') return commandLine(part);
  if (part.kind === 'copy') return `${fileCommandCaption(part)} ${fileCommands(part).join(' && ')}`;
  if (part.kind === 'edit') {
    const lines = part.lines.map(({ line, after }) => t`line ${line} to ${escapeUnprintable(after.trim())}`);
    return t`In ${displayText(part.file)}, set ${lines.join('; ')}`;
  }
  const place = settingsPlace(part);
  const written = part.changes.flatMap(({ key, to }) => (to === null ? [] : [displayText(`${key}=${to}`)]));
  const removed = part.changes.flatMap(({ key, to }) => (to === null ? [key] : []));
  if (removed.length === 0) return written.length === 0 ? editCaption(part) : t`Set in ${place}: ${listed(written)}`;
  return t`Remove ${listed(removed)} from ${place}${written.length === 0 ? '' : t`, and set: ${listed(written)}`}`;
}

function settingsPlace({ file, within, pathOnHost }: SettingsEdit): string {
  return displayText(within === null ? (pathOnHost ?? file) : t`${within} in ${file}`);
}

const onHost = (host: string, text: string) => t`On ${displayText(host)}, ${uncapitalized(text)}`;
const uncapitalized = (text: string) => text.replace(/^[A-Z](?=[a-z]*[ ,:])/, (letter) => letter.toLowerCase());

function listed(items: readonly string[]): string {
  return items.length < 2 ? items.join('') : t`${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}
