import path from 'node:path';
import { unprintable } from './printable.ts';
import { isPackage, projectRoot } from '../paths/project-root.ts';

/**
 * A Switchlab command line that works in the user's working folder, such as `npm run cluster -- down` in the checkout
 * or `npx --no-install switchlab cluster down` with the installed package.
 * @param args the arguments, already quoted for a shell
 */
export function switchlabCommand(command: string, args = ''): string {
  const program = switchlabArguments(command);
  const needed = args === '' && program.at(-1) === '--' ? program.slice(0, -1) : program;
  return [...needed.map(shellQuoted), args].join(' ').trimEnd();
}

/** The start of a Switchlab command as an argument list, to which the command's arguments can be appended. */
export function switchlabArguments(command: string): string[] {
  const { INIT_CWD: calledFrom, SWITCHLAB_BIN: byBin, SWITCHLAB_LAUNCHER: launcher, npm_command: npm } = process.env;
  // The script of the standalone archive, as the user called it.
  if (launcher) return [launcher, command];
  if (isPackage || byBin) return [...(npm === undefined ? [] : ['npx', '--no-install']), 'switchlab', command];
  const inside = calledFrom === undefined || path.resolve(calledFrom) === projectRoot;
  return ['npm', ...(inside ? [] : ['--prefix', projectRoot]), 'run', command, '--'];
}

/** A value as one word for a POSIX shell. The word has printable characters only. */
export function shellQuoted(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : alwaysShellQuoted(text);
}

export function alwaysShellQuoted(text: string): string {
  // RocketMQ reads files as ISO-8859-1, so a name in UTF-8 or GBK becomes a run of such characters, which does not
  // survive copying.
  if (text.search(unprintable) === -1 && !/[\x80-\xff]{2}/.test(text)) return inSingleQuotes(text);
  const body = text.replace(/\n+$/, '');
  const format = body.replaceAll(/^-|[^ -~]|[%'\\`]/gu, (character) =>
    [...Buffer.from(character)].map((byte) => `\\${byte.toString(8).padStart(3, '0')}`).join(''),
  );
  // Command substitution drops trailing newlines, so append them from the default `IFS`, whose third character is a
  // newline.
  return `"$(printf '${format}')"${'"${IFS#??}"'.repeat(text.length - body.length)}`;
}

/** Leaves a leading `~/` unquoted so that the shell expands it. */
export function shellQuotedPath(path: string): string {
  return path.startsWith('~/') ? `~/${shellQuoted(path.slice(2))}` : shellQuoted(path);
}

function inSingleQuotes(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
