import { findClosestWord } from '../../../../reference-impl/config/nearest.ts';
import type { Role } from '../role.ts';
import { readShell } from './shell/shell-text.ts';

export interface ServerProgram {
  readonly role: Role;
  /** The value of `-c`, or of `-pc` for a proxy; null without it. */
  readonly conf: string | null;
  /** The value of `-n`, which overrides the file; null without it. */
  readonly namesrvAddr: string | null;
  /** True for a broker with an embedded proxy (`--enable-proxy`). */
  readonly withProxy: boolean;
  /** Arguments that are neither a known option nor the value of one. */
  readonly others: readonly string[];
}

const roleOf = new Map<string, Role>([
  ['mqbroker', 'broker'],
  ['mqnamesrv', 'namesrv'],
  ['mqcontroller', 'controller'],
  ['mqproxy', 'proxy'],
]);

/** Program names that the entry point of the image `apache/rocketmq` accepts. */
const ofEntryPoint = new Map<string, string>([
  ['nameserver', 'mqnamesrv'],
  ['broker', 'mqbroker'],
  ['controller', 'mqcontroller'],
]);

/** The RocketMQ program that a command starts, also inside `sh -c "…"`; null if there is none, or a script hides it. */
export function programInCommand(words: readonly string[]): ServerProgram | null {
  const commands = shellScript(words)?.flatMap(commandsOf) ?? [words];
  for (const command of commands) {
    const start = command.findIndex((word) => roleOf.has(nameOf(word)));
    if (start >= 0) return withOptions(roleOf.get(nameOf(command[start]!))!, command.slice(start + 1));
  }
  const known = ofEntryPoint.get(words[0] ?? '');
  return known === undefined ? null : withOptions(roleOf.get(known)!, words.slice(1));
}

/**
 * Whether the program has an argument that is known only at run time. Such an argument may expand to `-c` and a
 * configuration file.
 */
export function hasUnresolvedArguments({ others }: ServerProgram): boolean {
  return others.some((word) => /^[$`]/.test(word));
}

/**
 * Finds a misspelled program name, such as `mqnameserver` or `mqborker`, and the intended one; null if there is none.
 */
export function findProgramNameTypo(
  words: readonly string[],
): { readonly written: string; readonly meant: string } | null {
  if (programInCommand(words) !== null) return null;
  for (const word of words.flatMap((text) => text.split(/[\s;&|]+/))) {
    const written = nameOf(word);
    const meant = /^mq[a-z]+$/i.test(written) ? findClosestWord(written, [...roleOf.keys()]) : undefined;
    if (meant !== undefined) return { written, meant };
  }
  return null;
}

/** A program's name without folder and extension: `mqbroker` for `./bin/mqbroker.sh`. */
function nameOf(word: string): string {
  const name = word.replace(/^.*[/\\]/, '');
  // File names on Windows are case-insensitive.
  return /\.(cmd|bat)$/i.test(name) ? name.slice(0, -4).toLowerCase() : name.replace(/\.sh$/, '');
}

/** The options of all four programs, mapped to whether they take a value. */
const options = new Map([
  ...['-c', '--configFile', '-n', '--namesrvAddr', '-bc', '--brokerConfigPath', '-pc', '--proxyConfigPath'].map(
    (name) => [name, true] as const,
  ),
  ...['-pm', '--proxyMode'].map((name) => [name, true] as const),
  ...['-p', '--printConfigItem', '-m', '--printImportantConfig', '-h', '--help', '--enable-proxy'].map(
    (name) => [name, false] as const,
  ),
]);

function withOptions(role: Role, words: readonly string[]): ServerProgram {
  const after = (...names: string[]) => {
    const at = words.findIndex((word) => names.includes(word));
    return words[at < 0 ? words.length : at + 1] ?? null;
  };
  const conf = role === 'proxy' ? after('-pc', '--proxyConfigPath') : after('-c', '--configFile');
  const others = words.filter((word, i) => !options.has(word) && options.get(words[i - 1] ?? '') !== true);
  return { role, conf, namesrvAddr: after('-n', '--namesrvAddr'), withProxy: words.includes('--enable-proxy'), others };
}

function shellScript(words: readonly string[]): string[] | null {
  const shell = words.findIndex((word) => /^(ba|da|a|z|k)?sh$/.test(nameOf(word)));
  if (shell < 0 || !/^-[a-z]*c$/.test(words[shell + 1] ?? '')) return null;
  return words.slice(shell + 2, shell + 3);
}

function commandsOf(script: string): string[][] {
  return readShell(script).map((command) => command.words.map(({ text }) => text));
}
