import path from 'node:path';
import type { Role } from '../../role.ts';
import { inferRole, roleByKeys } from '../../read/roles.ts';
import { confPathOf, mayBeSameFile } from '../docker/container-conf.ts';
import { releaseOfFolder } from '../image.ts';
import { localFilesForPath } from '../meant-files.ts';
import { withNamesrvAddr } from '../process-pairs.ts';
import { hasUnresolvedArguments, type ServerProgram, programInCommand } from '../program.ts';
import type { FileAccess } from '../reader.ts';
import { launcherCommandPattern } from './commands.ts';
import type { ShellLine } from './shell-piece.ts';
import { parseScriptCommands, isSystemdUnit } from './script-text.ts';
import { findShutdownCall } from './shutdown.ts';
import type { ShellCommand } from './shell-text.ts';
import type { ReaderResult, FoundConf, FileLocation, LocatedSetting, StartCommand } from '../workload.ts';
import { userHomeIn } from '../jvm-options.ts';

/**
 * The RocketMQ processes that a script starts outside containers, with the file that each one reads.
 * @param written the configurations that the script writes
 */
export function findDirectServerStarts(
  script: string,
  commands: readonly ShellCommand[],
  written: readonly FoundConf[],
  around: FileAccess,
): Required<Pick<ReaderResult, 'confs' | 'starts' | 'leftOut'>> {
  const directStarts = commands.flatMap((command) => startOf(command));
  const found = directStarts.map(({ words, line }) =>
    read(words, { path: script, line }, { commands, written, around }),
  );
  return {
    starts: found.map(({ start }) => start),
    confs: found.flatMap(({ confs }) => confs),
    leftOut: found.flatMap(({ start: { reads, path: file, line, conf, role } }) =>
      reads === 'absent'
        ? [
            {
              path: file,
              line,
              why: `the ${role} reads ${conf ?? 'the file in its command line'}, which is not among these files`,
              isUnresolved: true,
            },
          ]
        : [],
    ),
  };
}

interface Call {
  readonly line: number;
  readonly words: readonly string[];
}

function startOf({ words, line }: Pick<ShellCommand, 'words' | 'line'>): Call[] {
  const [first] = words;
  if (first === undefined) return [];
  const isStarted = [first.text, path.posix.basename(first.text)].some((word) => launcherCommandPattern.test(word));
  const at = words.findIndex(({ text }) => isProgram(text));
  if (at === 0 || (at > 0 && isStarted))
    return [{ line: words[at]!.line, words: words.slice(at).map(({ text }) => text) }];
  // Parse a launcher's quoted arguments as scripts. Skip the first word: `IP=$(hostname -I)` is not a script.
  const inner = isStarted ? words.slice(1).filter(({ text }: ShellLine) => /\s/.test(text)) : [];
  return inner.flatMap(({ text }) => {
    const calls = parseScriptCommands('', text).flatMap((command) => startOf(command));
    return calls.map(({ words: callWords }) => ({ words: callWords, line }));
  });
}

const isProgram = (word: string) => /^\S+$/.test(word) && programInCommand([`./${path.posix.basename(word)}`]) !== null;

interface Script {
  readonly commands: readonly ShellCommand[];
  readonly written: readonly FoundConf[];
  readonly around: FileAccess;
}

function read(words: readonly string[], place: FileLocation, { commands, written, around }: Script) {
  const program = programInCommand(words)!;
  const { role } = program;
  const conf = confPathOf(program);
  const isUnresolved = hasUnresolvedArguments(program);
  const made = written.findLast(({ within }) => conf !== null && mayBeSameFile(within!, conf));
  const meant = conf === null || made !== undefined ? [] : localFilesForPath(conf, place.path, around);
  const files = filterFilesByRole(meant, role, around);
  const reads = made !== undefined || files.length > 0 ? 'file' : conf !== null || isUnresolved ? 'absent' : 'nothing';
  const [firstWord] = words as [string];
  const home = lastAssignment('ROCKETMQ_HOME', commands);
  const userHome = userHomeIn(environmentAt(place, commands));
  const shutdown = findShutdownCall(place.path, role, around);
  const start: StartCommand = {
    ...place,
    role,
    reads,
    conf,
    name: path.posix.basename(firstWord),
    program: firstWord,
    ...(home !== undefined && { home: { key: 'ROCKETMQ_HOME', ...home } }),
    ...(userHome != null && { userHome }),
    ...(shutdown !== undefined && { shutdown }),
    ...(program.withProxy && { withProxy: true }),
    others: program.others,
  };
  const about = { role, version: releaseOf(firstWord, commands), workload: null, start };
  const settings = (pairs: readonly LocatedSetting[]) => withScriptNamesrvAddr(pairs, program, place, commands);
  const confs = Array.from(
    files,
    (file): FoundConf => ({ ...about, path: file, within: null, pairs: settings(around.pairs(file)!) }),
  );
  if (made !== undefined) confs.push({ ...made, ...about, pairs: settings(made.pairs) });
  if (reads === 'nothing')
    confs.push({
      ...about,
      path: place.path,
      within: start.name,
      line: place.line,
      pairs: settings([]),
    });
  return { start, confs };
}

/**
 * Keeps the files whose keys, or else names, fit the role that the command starts. This matters only if a variable in
 * the file name matches several files. If none fits, all are kept, because the command determines the role of the file
 * that it names.
 */
function filterFilesByRole(files: readonly string[], role: Role, around: FileAccess): readonly string[] {
  const fitting = files.filter((file) => {
    const keys = around.pairs(file)!.map(({ key }) => key);
    return [role, null].includes(roleByKeys(keys) ?? inferRole(file, keys));
  });
  return fitting.length > 0 ? fitting : files;
}

function withScriptNamesrvAddr(
  pairs: readonly LocatedSetting[],
  { role, namesrvAddr }: ServerProgram,
  place: FileLocation,
  commands: readonly ShellCommand[],
) {
  if (role !== 'broker') return pairs;
  const declared = (value: string | null, line: number): LocatedSetting | null =>
    value === null ? null : { path: place.path, line, key: 'namesrvAddr', value, isUnresolved: /[$`]/.test(value) };
  const variable = lastAssignment('NAMESRV_ADDR', commands);
  return withNamesrvAddr(
    pairs,
    declared(namesrvAddr, place.line),
    declared(variable?.value ?? null, variable?.line ?? 1),
  );
}

/** The release from the program's path, else from the script's working folder or ROCKETMQ_HOME. */
function releaseOf(program: string, commands: readonly ShellCommand[]): string | null {
  const folder = commands.find(
    ({ words }) => words[0]?.text === 'cd' && releaseOfFolder(words[1]?.text ?? '') !== null,
  );
  return (
    releaseOfFolder(program) ??
    releaseOfFolder(folder?.words[1]?.text ?? lastAssignment('ROCKETMQ_HOME', commands)?.value ?? '')
  );
}

/**
 * Returns the variable assignments that apply to the start command at `place`. An assignment that prefixes another
 * start command applies only to that command.
 */
function environmentAt(place: FileLocation, commands: readonly ShellCommand[]) {
  const applies = (command: ShellCommand) =>
    (command.line <= place.line || isSystemdUnit(place.path)) &&
    startOf(command).every(({ line }) => line === place.line);
  return commands.flatMap((command) =>
    command.words.flatMap(({ text }) => {
      const [, key, value] = /^(\w+)=(.*)$/s.exec(text) ?? [];
      return key !== undefined && applies(command) ? [{ key, value: value! }] : [];
    }),
  );
}

function lastAssignment(name: string, commands: readonly ShellCommand[]): { value: string; line: number } | undefined {
  return commands
    .flatMap(({ words }) => words)
    .flatMap(({ text, line }) => (text.startsWith(`${name}=`) ? [{ value: text.slice(name.length + 1), line }] : []))
    .at(-1);
}
