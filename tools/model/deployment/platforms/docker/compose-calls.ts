import path from 'node:path';
import type { ComposeCall, FileLocation } from '../workload.ts';
import type { ShellCommand } from '../shell/shell-text.ts';
import type { ShellPiece } from '../shell/shell-piece.ts';
import type { FileAccess } from '../reader.ts';
import { parseScriptCommands, isScriptName, isSystemdUnit } from '../shell/script-text.ts';

/** A Compose command in a script that starts containers, with its project options. */
export interface ScriptComposeCall extends ComposeCall {
  /** The command's working folder, translated to a local path among the input files. */
  readonly cwd: string;
  /** The files named by `-f` or COMPOSE_FILE, translated to local paths among the input files. */
  readonly files: readonly string[];
  readonly envFiles: readonly string[];
  readonly project: string | null;
}

const ownFolder = /^(\$\{?PWD\}?|\$\(pwd\)|\$\{CD\})\//;
const assignment = /^([A-Za-z_]\w*)=(.*)$/s;

/**
 * Finds the Compose commands in the scripts of `folder`. `project` is the folder that holds the Compose files, which is
 * either `folder` or one of its subfolders.
 */
export function composeCallsIn(folder: string, project: string, around: FileAccess): ScriptComposeCall[] {
  return around
    .names(folder)
    .filter(isScriptName)
    .flatMap((name) => {
      const script = path.join(folder, name);
      const text = around.text(script) ?? '';
      if (!/compose/.test(text)) return [];
      const commands = parseScriptCommands(name, text);
      // systemd applies Environment and WorkingDirectory regardless of their position in the unit.
      const before = (i: number) => (isSystemdUnit(name) ? commands : commands.slice(0, i));
      const hasEnvironmentFile = isSystemdUnit(name) && /^\s*EnvironmentFile\s*=/m.test(text);
      return commands.flatMap((command, i) => {
        const invocation = invocationOf(command);
        if (invocation === null) return [];
        const call = callOf(invocation, before(i), { path: script, line: command.line }, project);
        return [hasEnvironmentFile ? { ...call, isUnresolved: true } : call];
      });
    });
}

interface Invocation {
  /** The words before the program, such as `sudo` and variable assignments. */
  readonly prefix: readonly ShellPiece[];
  readonly program: readonly string[];
  readonly options: readonly ShellPiece[];
  /** True if the command is nested, wrapped or scaled, so that it cannot be rerun as is for a single service. */
  readonly isIndirect: boolean;
}

/** Parses a Compose command. Only options before the subcommand count: after `logs`, `-f` means something else. */
function invocationOf({ words }: ShellCommand): Invocation | null {
  const isProgram = ({ text }: ShellPiece) => /^[@-]?(\S*\/)?(docker|podman)(-compose)?$/.test(text);
  const isNested = !words.some(isProgram);
  const all = isNested
    ? words.flatMap(({ text, isUnresolved }) => text.split(/\s+/).map((word) => ({ text: word, isUnresolved })))
    : words;
  const at = all.findIndex(isProgram);
  if (at === -1) return null;
  const first = all[at]!.text.replace(/^[@-]/, '');
  const program = first.endsWith('-compose') ? [first] : [first, all[at + 1]?.text ?? ''];
  if (!program.at(-1)!.endsWith('compose')) return null;
  const rest = all.slice(at + program.length);
  const isValue = (i: number) =>
    /^(-[fp]|--(file|project-name|project-directory|env-file|profile))$/.test(rest[i - 1]?.text ?? '');
  const verb = rest.findIndex(
    ({ text }, i) => !isValue(i) && /^(up|create|start|run|down|stop|logs|exec|ps|pull|rm)$/.test(text),
  );
  if (!/^(up|create|start|run)$/.test(rest[verb]?.text ?? '')) return null;
  const prefix = all.slice(0, at);
  const isWrapped = prefix.some(({ text }) => !assignment.test(text) && !/^(sudo|exec|nohup|env|if|call)$/.test(text));
  const isIndirect = isNested || isWrapped || rest.some(({ text }) => text.startsWith('--scale'));
  const options = rest.slice(0, verb).map(({ text, isUnresolved }) => {
    const relative = text.replace(ownFolder, '');
    return { text: relative, isUnresolved: isUnresolved && /[$`]/.test(relative) };
  });
  return { prefix, program, options, isIndirect };
}

function callOf(
  invocation: Invocation,
  before: readonly ShellCommand[],
  script: FileLocation,
  project: string,
): ScriptComposeCall {
  const { prefix, program, options, isIndirect } = invocation;
  const argumentsOf = (name: string) => before.flatMap(({ words }) => (words[0]?.text === name ? words.slice(1) : []));
  const exported = argumentsOf('export');
  const variables = [...exported, ...prefix].flatMap(({ text, isUnresolved }) => {
    const [, name, value] = assignment.exec(text) ?? [];
    return name === undefined || name === 'PATH' ? [] : [{ name, value: value!, isUnresolved }];
  });
  const env = Object.fromEntries(variables.map(({ name, value }) => [name, value]));
  const cd = argumentsOf('cd').at(-1);
  const target = cd === undefined || cd.isUnresolved ? '.' : cd.text;
  const folder = target.startsWith('/') ? target : null;
  const isProject = (absolute: string) => path.basename(absolute) === path.basename(path.resolve(project));
  const cwd =
    folder !== null && isProject(folder)
      ? project
      : path.join(path.dirname(script.path), folder === null ? target : '.');
  const local = (file: string) =>
    file.startsWith('/')
      ? path.join(isProject(path.dirname(file)) ? project : cwd, path.basename(file))
      : path.join(cwd, file);
  const texts = options.map(({ text }) => text);
  const values = (...names: string[]) =>
    texts.flatMap((text, i) => {
      const [, name = text, value = texts[i + 1] ?? ''] = /^(--?[\w-]+)=(.*)$/s.exec(text) ?? [];
      return names.includes(name) ? [value] : [];
    });
  const named = values('-f', '--file');
  const files = (named.length > 0 ? named : (env.COMPOSE_FILE?.split(':') ?? [])).map(local);
  return {
    argv: [...prefix.flatMap(({ text }) => (text === 'sudo' ? [text] : [])), ...program, ...texts],
    env,
    folder,
    beside: path.relative(cwd, path.dirname(script.path)) === '' ? script.path : (files[0] ?? ''),
    script,
    isUnresolved:
      isIndirect ||
      [...options, ...variables].some(({ isUnresolved }) => isUnresolved) ||
      exported.some(({ text }) => !assignment.test(text)) ||
      argumentsOf('source').length + argumentsOf('.').length > 0 ||
      (cd?.isUnresolved === true && !/dirname|%\/\*/.test(cd.text)),
    cwd,
    files,
    envFiles: values('--env-file').map(local),
    project: values('-p', '--project-name').at(-1) ?? env.COMPOSE_PROJECT_NAME ?? null,
  };
}
