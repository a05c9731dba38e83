import path from 'node:path';
import { unprintablePattern } from './printable.ts';
import { isInstalledPackage, projectRoot } from '../paths/project-root.ts';
import { displayPath } from '../paths/user-folder.ts';

/**
 * A Switchlab command line that works in the user's working folder, such as `npm run cluster -- down` in the checkout
 * or `node_modules/.bin/switchlab cluster down` with the installed package.
 * @param args the arguments, already quoted for a shell
 */
export function switchlabCommand(command: string, args = ''): string {
  const program = switchlabCommandPrefix(command);
  const needed = args === '' && program.at(-1) === '--' ? program.slice(0, -1) : program;
  return [...needed.map(shellQuoted), args].join(' ').trimEnd();
}

/** The start of a Switchlab command as an argument list, to which the command's arguments can be appended. */
export function switchlabCommandPrefix(command: string): string[] {
  const { INIT_CWD: calledFrom, SWITCHLAB_BIN: bin, SWITCHLAB_LAUNCHER: launcher } = process.env;
  // The standalone archive is in use. `launcher` is the path of its script, as the user typed it.
  if (launcher) return [launcher, command];
  if (bin) return [typedName(bin), command];
  if (isInstalledPackage) return ['node_modules/.bin/switchlab', command];
  const inside = calledFrom === undefined || path.resolve(calledFrom) === projectRoot;
  return ['npm', ...(inside ? [] : ['--prefix', projectRoot]), 'run', command, '--'];
}

/**
 * Returns what the user's shell needs to find the program `bin`. That is never npx, which downloads an unrelated package
 * of the same name if ours is missing.
 */
function typedName(bin: string): string {
  const { PATH = '', npm_command: npm } = process.env;
  // npm extends the PATH only while its command runs.
  if (npm === undefined && PATH.split(path.delimiter).includes(path.dirname(bin))) return path.basename(bin);
  const shown = displayPath(bin);
  return shown.includes(path.sep) ? shown : `./${shown}`;
}

/** Quotes a value as one word for a POSIX shell, if it needs quoting. The result contains only printable characters. */
export function shellQuoted(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : alwaysShellQuoted(text);
}

export function alwaysShellQuoted(text: string): string {
  // Plain quotes do not suffice for unprintable characters or for consecutive non-ASCII bytes. RocketMQ reads files as
  // ISO-8859-1, so a name in UTF-8 or GBK becomes such a sequence, which does not survive copying.
  if (text.search(unprintablePattern) === -1 && !/[\x80-\xff]{2}/.test(text)) return inSingleQuotes(text);
  const body = text.replace(/\n+$/, '');
  const format = body.replaceAll(/^-|[^ -~]|[%'\\`]/gu, (character) =>
    [...Buffer.from(character)].map((byte) => `\\${byte.toString(8).padStart(3, '0')}`).join(''),
  );
  // Command substitution drops trailing newlines, so append them from the default `IFS`, whose third character is a
  // newline.
  return `"$(printf '${format}')"${'"${IFS#??}"'.repeat(text.length - body.length)}`;
}

/** Quotes a path for a POSIX shell. A leading `~/` stays unquoted so that the shell expands it. */
export function shellQuotedPath(path: string): string {
  return path.startsWith('~/') ? `~/${shellQuoted(path.slice(2))}` : shellQuoted(path);
}

function inSingleQuotes(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
