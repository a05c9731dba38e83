import path from 'node:path';
import {
  copyCommandPattern,
  isContainerEngineCommand,
  isHarmlessCommand,
  hasUnknownEffects,
  programName,
} from './commands.ts';
import type { ShellCommand } from './shell-text.ts';
import { programInCommand } from '../program.ts';

/** A pipeline that may change files. */
export interface FileEditingPipeline {
  readonly line: number;
  /** The base names of the files that the pipeline may read or write, possibly with variables and wildcards. */
  readonly names: readonly string[];
  /** The words in the pipeline's other arguments, such as the placeholders that `sed` replaces. */
  readonly words: readonly string[];
  /** True if the pipeline only prints literal text from the script. `writtenFiles` extracts such text. */
  readonly isLiteral: boolean;
  /** True if the pipeline is a `sed` command that only replaces text. */
  readonly isSubstitution: boolean;
  /** True if the pipeline runs a script, which may change any file. */
  readonly isOpaque: boolean;
}

/** The pipelines of a script, except those that are known to leave the content of all files unchanged. */
export function findFileEditingPipelines(commands: readonly ShellCommand[]): FileEditingPipeline[] {
  const pipelines: ShellCommand[][] = [];
  for (const command of commands) {
    if (command.isPiped && pipelines.length > 0) pipelines.at(-1)!.push(command);
    else pipelines.push([command]);
  }
  const assigned = assignedNames(commands);
  return pipelines.flatMap((pipeline) => {
    const names = pipeline
      .flatMap((command) => namesIn(command, pipeline))
      .flatMap((name) => [name].concat(assigned.get(bareVariable.exec(name)?.[1] ?? '') ?? []))
      .concat(pipeline.some((command) => editsUnknownFile(command, assigned)) ? ['*'] : []);
    const opaque = pipeline.some(hasUnknownEffects);
    if (names.length === 0 && !opaque) return [];
    const words = pipeline.flatMap((command) =>
      isHarmlessCommand(command) || isStart(command) ? [] : wordsIn(command),
    );
    const isLiteral = pipeline.every(isPrinter);
    const isSubstitution = pipeline.every(substitutes);
    return [{ line: pipeline[0]!.line, names, words, isLiteral, isSubstitution, isOpaque: opaque }];
  });
}

/** Whether a file name written in a command, which may contain variables and wildcards, can match the file `name`. */
export function mayMatchFileName(written: string, name: string): boolean {
  if (written === name) return true;
  const pieces = written.split(/\$\([^)]*\)|\$\{[^}]*\}|\$\w+|[*?]/);
  // A name that is only a variable does not match, because it is more often a number or a host than a file.
  if (pieces.length === 1 || (written !== '*' && pieces.every((piece) => piece === ''))) return false;
  let at = 0;
  for (const piece of pieces) {
    at = name.indexOf(piece, at);
    if (at < 0) return false;
    at += piece.length;
  }
  return name.startsWith(pieces[0]!) && name.endsWith(pieces.at(-1)!);
}

const bareVariable = /^\$\{?(\w+)\}?$/;

/**
 * Maps each variable to the base names of the values assigned to it. For example, `CONF=$HOME/broker.conf` maps `CONF`
 * to `broker.conf`.
 */
function assignedNames(commands: readonly ShellCommand[]): ReadonlyMap<string, readonly string[]> {
  const names = new Map<string, string[]>();
  for (const text of commands.flatMap(textsOf)) {
    const [, variable, value] = /^(\w+)=(.*)$/s.exec(text) ?? [];
    if (variable === undefined) continue;
    if (!names.has(variable)) names.set(variable, []);
    names.get(variable)!.push(path.posix.basename(value!));
  }
  return names;
}

/** Whether a program such as `sed` processes a file whose name is entirely unknown, as in `sed -i … "$1"`. */
function editsUnknownFile(command: ShellCommand, assigned: ReadonlyMap<string, readonly string[]>): boolean {
  const variable = bareVariable.exec(command.inputFile ?? command.words.at(-1)?.text ?? '')?.[1];
  if (variable === undefined || !/^(g?sed|perl|g?awk|envsubst)$/.test(programName(command))) return false;
  return (assigned.get(variable) ?? []).every((name) => /^[$`]/.test(name));
}

const textsOf = ({ words }: ShellCommand) => words.map(({ text }) => text);

function isStart(command: ShellCommand): boolean {
  const runsInside = textsOf(command).includes('exec');
  return programInCommand(textsOf(command)) !== null || (isContainerEngineCommand(command) && !runsInside);
}

function isPrinter(command: ShellCommand): boolean {
  const name = programName(command);
  return /^(echo|printf|tee)$/.test(name) || (name === 'cat' && (command.input !== null || command.isPiped));
}

function substitutes(command: ShellCommand): boolean {
  const rest = textsOf(command).slice(1);
  const isSubstitution = (text: string) => /^s[/|#@:,!]/.test(text);
  const scripts = rest.filter((text, i) => rest[i - 1] === '-e' || isSubstitution(text));
  return (
    /^g?sed$/.test(programName(command)) && !rest.includes('-f') && scripts.length > 0 && scripts.every(isSubstitution)
  );
}

function namesIn(command: ShellCommand, pipeline: readonly ShellCommand[]): string[] {
  if (isStart(command)) return [];
  const outputs = command.outputs.map((output) => path.posix.basename(output.path));
  const name = programName(command);
  const operands = textsOf(command).filter((text) => !text.startsWith('-') || text.includes('='));
  if (copyCommandPattern.test(name)) {
    const [source, target = ''] = operands.slice(-2).map((text) => path.posix.basename(text));
    return source === target ? [] : [target];
  }
  // In `cat template | sed … > copy`, the template is the pipeline's input, although `cat` itself changes nothing.
  const feeds = name === 'cat' && (outputs.length > 0 || !pipeline.every(isHarmlessCommand));
  if (isHarmlessCommand(command) && !feeds) return outputs;
  const paths = [...operands, command.inputFile ?? ''].flatMap((text) => text.split(/[\s=:,"'[\]()]+/));
  // Ignore a lone `*`, which is a `case` pattern or a cron field rather than a file name.
  return [...outputs, ...paths.filter((text) => text !== '*').map((text) => path.posix.basename(text))];
}

function wordsIn(command: ShellCommand): string[] {
  const name = programName(command);
  const isPath = (text: string) => /^(\/|[\w.${}/~*-]*\.[a-z]+$)/.test(text) && !/[\s=^]/.test(text);
  return textsOf(command)
    .filter((text) => text !== name && !isPath(text))
    .flatMap((text) => text.replaceAll(/\$\{?\w+|\\/g, '').match(/\w[\w.-]+\w/g) ?? [])
    .filter((word) => !/^(\d+|true|false)$/.test(word));
}
