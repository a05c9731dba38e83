import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { type Command, Option } from 'commander';
import { switchlabCommand, shellQuoted } from '../../base/text/own-command.ts';

/**
 * The prefix of the environment variables in which npm passes on the options that it consumed. Without `--`, npm
 * consumes a command's options: for `npm run drill --moments 3`, the command gets only the argument 3, and
 * npm_config_moments=true in its environment.
 */
const prefix = 'npm_config_';

/** Options that mean the same to npm and to Switchlab. */
const shared = ['dry_run', 'json'];
/**
 * Maps a Switchlab option to the npm config key that it turns into. npm reads these options as an abbreviation of an
 * npm option, or as a series of one-letter flags.
 */
const npmKeyByOption: Readonly<Record<string, string>> = { plan: 'long', prove: 'provenance', to: 'token_description' };
/**
 * The options of RocketMQ's programs that npm may consume. Each row has the option, the npm config key that it turns
 * into, and that key's value if the key alone is ambiguous.
 */
const serverProgramOptions: readonly (readonly [typed: string, key: string, value?: string])[] = [
  ['-a', 'all'],
  ['-b', 'b'],
  ['-c', 'call'],
  ['-m', 'message'],
  ['-n', 'yes', ''],
  ['-p', 'parseable'],
  ['-t', 't'],
  ['--configFile', 'configfile'],
  ['--namesrvAddr', 'namesrvaddr'],
  ['--release', 'release'],
];

interface ConsumedOption {
  /** The option as typed, with its value if npm consumed that too. */
  readonly text: string;
  readonly key: string;
  /** True if the option's value was left among the positional arguments. */
  readonly isOpen: boolean;
}

/**
 * Restores the options that npm consumed and that mean the same to Switchlab, such as `--json`. Exits with 3 if npm
 * consumed any other option of the command.
 */
export function restoreNpmConsumedOptions(program: Command): void {
  const typed = optionsConsumedByNpm();
  if (typed.get('offline') === 'true') process.env.SWITCHLAB_OFFLINE = '1';
  const obeyed = shared.filter((key) => typed.get(key) === 'true');
  process.argv.push(...obeyed.map((key) => `--${key.replace('_', '-')}`));
  const args = process.argv.slice(2);
  const command = program.commands.find((command) => command.name() === args[0]) ?? program;
  const options = [...command.options, new Option('--output <folder>')];
  const taken = options
    .filter(({ long }) => !args.some((arg) => arg === long || arg.startsWith(`${long}=`)))
    .flatMap((option) => takenOf(option, typed));
  if (taken.length > 0) refuse(program.name(), taken, correctedArguments(args, command === program ? 0 : 1, taken));
}

/** Exits with 3 if npm consumed options of a command that parses its own arguments. */
export function rejectNpmConsumedOptions(command: string): void {
  // Skip the check under npx. Some of these options are also npx's, and those precede the command's name.
  if (process.env.npm_command === 'exec') return;
  const typed = optionsConsumedByNpm();
  const taken = serverProgramOptions
    .filter(([, key, value]) => typed.has(key) && (value ?? typed.get(key)) === typed.get(key))
    .map(([text, key]) => ({ text, key }));
  if (taken.length > 0) refuse(command, taken, '…');
}

function refuse(command: string, taken: readonly Pick<ConsumedOption, 'text' | 'key'>[], line: string): never {
  const names = taken.map(({ text, key }) => `${text.split(' ')[0]} (${prefix}${key})`);
  console.error(
    `npm took these options as its own: ${names.join(', ')}. Put -- before the command's arguments: ${switchlabCommand(command, line)}`,
  );
  process.exit(3);
}

/**
 * Returns the options that npm consumed, by config key. Keys set in .npmrc files are excluded, although npm passes them
 * in the same environment variables.
 */
function optionsConsumedByNpm(): ReadonlyMap<string, string> {
  const { npm_lifecycle_script: script = '', npm_config_local_prefix: project = '', ...env } = process.env;
  // Ignore the options if another project's npm script is running. It may have options with the same names, and
  // translate them before calling Switchlab.
  if (!script.includes('switchlab')) return new Map();
  // Keep child commands from treating these options as their own.
  delete process.env.npm_lifecycle_script;
  const files = [env.npm_config_userconfig, env.npm_config_globalconfig, path.join(project, '.npmrc')];
  const configured = new Set(files.flatMap(keysIn));
  return new Map(
    Object.entries(env)
      .filter(([name]) => name.startsWith(prefix))
      .map(([name, value]) => [name.slice(prefix.length), value!] as const)
      .filter(([key]) => !configured.has(key)),
  );
}

function keysIn(file: string | undefined): string[] {
  if (file === undefined || !existsSync(file)) return [];
  const names = readFileSync(file, 'utf8').match(/^[^=\r\n]+/gm) ?? [];
  return names.map((name) => keyOf(name.trim().toLowerCase()));
}

function keyOf(name: string): string {
  return name.replaceAll('-', '_');
}

function takenOf(option: Option, typed: ReadonlyMap<string, string>): ConsumedOption[] {
  const optionKey = keyOf(option.name().replace(/^no-/, ''));
  const key = typed.has(optionKey) ? optionKey : (npmKeyByOption[optionKey] ?? optionKey);
  const value = typed.get(key);
  // npm passes `--no-confirm` as an empty `confirm`.
  if (value === undefined || option.negate !== (value === '')) return [];
  const hasValue = option.required || option.optional;
  return value.split('\n\n').map((each) => {
    const isOpen = hasValue && each === 'true';
    return { key, isOpen, text: hasValue && !isOpen ? `${option.long} ${shellQuoted(each)}` : option.long! };
  });
}

/**
 * Reconstructs the arguments to type after `--`. Returns `…` if it is ambiguous which value belongs to which option.
 */
function correctedArguments(args: readonly string[], firstWord: number, taken: readonly ConsumedOption[]): string {
  const open = taken.filter(({ isOpen }) => isOpen);
  const words = args.slice(firstWord).filter((arg) => !arg.startsWith('-'));
  if (open.length > 0 && (open.length > 1 || words.length !== 1)) return '…';
  const whole = taken.filter(({ isOpen }) => !isOpen);
  const before = args.slice(0, firstWord);
  const behind = args.slice(firstWord);
  return [
    ...before,
    ...open.map(({ text }) => text),
    ...behind.map(shellQuoted),
    ...whole.map(({ text }) => text),
  ].join(' ');
}
