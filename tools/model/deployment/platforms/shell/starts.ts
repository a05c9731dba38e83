import path from 'node:path';
import { inferRole } from '../../read/roles.ts';
import { confPathOf, mayBeSameFile } from '../docker/container-conf.ts';
import { releaseOfFolder } from '../image.ts';
import { localFilesForPath } from '../meant-files.ts';
import { withNamesrvAddr } from '../process-pairs.ts';
import { type Program, programOf } from '../program.ts';
import type { FileAccess } from '../reader.ts';
import { markUnresolved } from './shell-files.ts';
import type { ShellLine } from './shell-piece.ts';
import { commandsIn } from './script-text.ts';
import { shutdownOf } from './shutdown.ts';
import type { ShellCommand } from './shell-text.ts';
import type { ReaderResult, FoundConf, FileLocation, PlacedLine, StartCommand } from '../workload.ts';

/** Demo scripts of the RocketMQ distribution, which are not used to run real clusters. */
const ofDistribution = /^(play|fast-try[\w-]*)\.(sh|cmd)$/;

/** Commands that execute their arguments. After any other, such as `cp` or `grep`, a program's name is just data. */
const launcher =
  /^(nohup|(ba|da|a|z|k)?sh|exec|sudo|su|runuser|gosu|env|setsid|numactl|taskset|nice|ionice|time|daemon|ssh|start|call|cmd(\.exe)?|if|[A-Za-z_]\w*=.*)$/i;

/**
 * The RocketMQ processes that a script starts outside containers, with the file that each one reads.
 * @param written the configurations that the script writes
 */
export function startsIn(
  script: string,
  commands: readonly ShellCommand[],
  written: readonly FoundConf[],
  around: FileAccess,
): Required<Pick<ReaderResult, 'confs' | 'starts' | 'leftOut'>> {
  const own = ofDistribution.test(path.basename(script)) ? [] : commands.flatMap((command) => startOf(command));
  const found = own.map(({ words, line }) => read(words, { path: script, line }, { commands, written, around }));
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
  const isStarted = launcher.test(path.posix.basename(first.text));
  const at = words.findIndex(({ text }) => isProgram(text));
  if (at === 0 || (at > 0 && isStarted))
    return [{ line: words[at]!.line, words: words.slice(at).map(({ text }) => text) }];
  // Parse a launcher's quoted arguments as scripts. Skip the first word: `IP=$(hostname -I)` is not a script.
  const inner = isStarted ? words.slice(1).filter(({ text }: ShellLine) => /\s/.test(text)) : [];
  return inner.flatMap(({ text }) => {
    const calls = commandsIn('', text).flatMap((command) => startOf(command));
    return calls.map(({ words: own }) => ({ words: own, line }));
  });
}

const isProgram = (word: string) => /^\S+$/.test(word) && programOf([`./${path.posix.basename(word)}`]) !== null;

interface Script {
  readonly commands: readonly ShellCommand[];
  readonly written: readonly FoundConf[];
  readonly around: FileAccess;
}

function read(words: readonly string[], place: FileLocation, { commands, written, around }: Script) {
  const program = programOf(words)!;
  const { role } = program;
  const conf = confPathOf(program);
  // A wrapper script forwards its own arguments, which may include `-c`.
  const isUnresolved = program.others.some((word) => /^\$[@*]/.test(word));
  const made = written.findLast(({ within }) => conf !== null && mayBeSameFile(within!, conf));
  const meant = conf === null || made !== undefined ? [] : localFilesForPath(conf, place.path, around);
  const files = meant.filter((file) => [role, null].includes(inferRole(file, [])));
  const reads = made !== undefined || files.length > 0 ? 'file' : conf !== null || isUnresolved ? 'absent' : 'nothing';
  const [own] = words as [string];
  const home = assigned('ROCKETMQ_HOME', commands);
  const shutdown = shutdownOf(place.path, role, around);
  const start: StartCommand = {
    ...place,
    role,
    reads,
    conf,
    name: path.posix.basename(own),
    program: own,
    ...(home !== undefined && { home: { key: 'ROCKETMQ_HOME', ...home } }),
    ...(shutdown !== undefined && { shutdown }),
    others: program.others,
  };
  const about = { role, version: releaseOf(own, commands), workload: null, start };
  const settings = (pairs: readonly PlacedLine[]) => complete(pairs, program, place, commands);
  const confs: FoundConf[] = [];
  for (const file of files) {
    const [pairs, hasEdits] = [around.pairs(file)!, isEdited(file, commands)];
    const own = { path: file, within: null, pairs: settings(hasEdits ? markUnresolved(pairs) : pairs) };
    confs.push({ ...about, ...own, ...(hasEdits && { isPartial: true }) });
  }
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

function isEdited(file: string, commands: readonly ShellCommand[]): boolean {
  return commands.some(
    ({ words }) =>
      words.some(({ text }) => /^(sed|envsubst)$/.test(text)) &&
      words.some(({ text }) => path.posix.basename(text) === path.basename(file)),
  );
}

function complete(
  pairs: readonly PlacedLine[],
  { role, namesrvAddr }: Program,
  place: FileLocation,
  commands: readonly ShellCommand[],
) {
  if (role !== 'broker') return pairs;
  const declared = (value: string | null, line: number): PlacedLine | null =>
    value === null ? null : { path: place.path, line, key: 'namesrvAddr', value, isUnresolved: /[$`]/.test(value) };
  const variable = assigned('NAMESRV_ADDR', commands);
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
    releaseOfFolder(folder?.words[1]?.text ?? assigned('ROCKETMQ_HOME', commands)?.value ?? '')
  );
}

function assigned(name: string, commands: readonly ShellCommand[]): { value: string; line: number } | undefined {
  return commands
    .flatMap(({ words }) => words)
    .flatMap(({ text, line }) => (text.startsWith(`${name}=`) ? [{ value: text.slice(name.length + 1), line }] : []))
    .at(-1);
}
