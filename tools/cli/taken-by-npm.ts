import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { type Command, Option } from 'commander';
import { ownCommand, quoted } from '../base/text/own-command.ts';

/**
 * Without `--` npm takes the options of a command for its own: of `npm run drill --moments 3` the command gets the argument 3, and
 * npm_config_moments=true in its environment.
 */
const prefix = 'npm_config_';

/** npm has these, too, and they mean the same. */
const shared = ['dry_run', 'json'];
/** What npm takes for one of its own that begins so, or for several of one letter. */
const takenAs: Readonly<Record<string, string>> = { plan: 'long', prove: 'provenance', to: 'token_description' };
/** Options of RocketMQ's programs, what npm takes them for, and the value where others type that, too. */
const ofServers: readonly (readonly [typed: string, key: string, value?: string])[] = [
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

interface Taken {
  /** As it is typed, with its value if npm has kept that, too. */
  readonly text: string;
  readonly key: string;
  /** Its value is among the arguments. */
  readonly isOpen: boolean;
}

/** Obeys what npm has taken and both know, as if it stood behind `--`; ends with 3 if npm has taken other options of the command. */
export function takeBack(program: Command): void {
  const typed = typedForNpm();
  if (typed.get('offline') === 'true') process.env.SWITCHLAB_OFFLINE = '1';
  const obeyed = shared.filter((key) => typed.get(key) === 'true');
  process.argv.push(...obeyed.map((key) => `--${key.replace('_', '-')}`));
  const args = process.argv.slice(2);
  const command = program.commands.find((own) => own.name() === args[0]) ?? program;
  const options = [...command.options, new Option('--output <folder>')];
  const taken = options
    .filter(({ long }) => !args.some((arg) => arg === long || arg.startsWith(`${long}=`)))
    .flatMap((option) => takenOf(option, typed));
  if (taken.length > 0) refuse(program.name(), taken, lineOf(args, command === program ? 0 : 1, taken));
}

/** The same for a command that reads its options itself. */
export function refuseTaken(command: string): void {
  // npx has some of them itself, and they stand before the name of the command.
  if (process.env.npm_command === 'exec') return;
  const typed = typedForNpm();
  const taken = ofServers
    .filter(([, key, value]) => typed.has(key) && (value ?? typed.get(key)) === typed.get(key))
    .map(([text, key]) => ({ text, key }));
  if (taken.length > 0) refuse(command, taken, '…');
}

function refuse(command: string, taken: readonly Pick<Taken, 'text' | 'key'>[], line: string): never {
  const names = taken.map(({ text, key }) => `${text.split(' ')[0]} (${prefix}${key})`);
  console.error(
    `npm took these options as its own: ${names.join(', ')}. Put -- before the command's arguments: ${ownCommand(command, line)}`,
  );
  process.exit(3);
}

/** What was typed for npm, by the end of its variable. What its files say comes in the same variables. */
function typedForNpm(): ReadonlyMap<string, string> {
  const { npm_lifecycle_script: script = '', npm_config_local_prefix: project = '', ...env } = process.env;
  // Scripts of others may have such options of their own, and start us with what they make of them.
  if (!script.includes('switchlab')) return new Map();
  // Nor was it typed for the commands that this one starts.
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

function takenOf(option: Option, typed: ReadonlyMap<string, string>): Taken[] {
  const own = keyOf(option.name().replace(/^no-/, ''));
  const key = typed.has(own) ? own : (takenAs[own] ?? own);
  const value = typed.get(key);
  // `--no-confirm` comes as an empty `confirm`.
  if (value === undefined || option.negate !== (value === '')) return [];
  const hasValue = option.required || option.optional;
  return value.split('\n\n').map((each) => {
    const isOpen = hasValue && each === 'true';
    return { key, isOpen, text: hasValue && !isOpen ? `${option.long} ${quoted(each)}` : option.long! };
  });
}

/** What is to be typed behind `--`, as far as it can be told: npm does not say which argument was the value of which option. */
function lineOf(args: readonly string[], firstWord: number, taken: readonly Taken[]): string {
  const open = taken.filter(({ isOpen }) => isOpen);
  const words = args.slice(firstWord).filter((arg) => !arg.startsWith('-'));
  if (open.length > 0 && (open.length > 1 || words.length !== 1)) return '…';
  const whole = taken.filter(({ isOpen }) => !isOpen);
  const [before, behind] = [args.slice(0, firstWord), args.slice(firstWord)];
  return [...before, ...open.map(({ text }) => text), ...behind.map(quoted), ...whole.map(({ text }) => text)].join(
    ' ',
  );
}
