import type { UncheckedInput, ReaderResult } from '../workload.ts';
import { expandNestedCommands, hasUnknownEffects, mayStartServer, programName } from './commands.ts';
import type { ShellCommand } from './shell-text.ts';

/**
 * Reports the commands of a script that may start servers which the reader did not identify.
 * @param scripts the names of the input scripts, which are analyzed separately
 * @param containerLines the lines of all containers that were read, including those that run no server
 */
export function reportUnanalyzedCommands(
  script: string,
  commands: readonly ShellCommand[],
  { starts = [], workloads, confs }: ReaderResult,
  containerLines: readonly number[],
  scripts: ReadonlySet<string>,
): UncheckedInput[] {
  const unresolved = (line: number, why: string): UncheckedInput => ({ path: script, line, why, isUnresolved: true });
  const followed = new Set([...starts.map(({ line }) => line), ...containerLines]);
  const linesOf = ({ line, words, input }: ShellCommand) => [
    line,
    ...[...words, ...(input ?? [])].map((word) => word.line),
  ];
  const other = expandNestedCommands(commands)
    .filter((command) => !linesOf(command).some((line) => followed.has(line)))
    .find((command) => mayStartServer(command) || (hasUnknownEffects(command) && !scripts.has(programName(command))));
  // A start command with a name such as `broker-$i.conf` already counts as one process per matching file, so a loop
  // around it is resolved.
  const counted = new Set(
    confs.flatMap(({ start, within }) => (within === null && start?.conf?.includes('$') ? [start] : [])),
  );
  const inLoops = new Set(commands.filter(({ isInLoop }) => isInLoop).flatMap(linesOf));
  const repeated = [
    ...starts.filter((start) => start.reads !== 'absent' && !counted.has(start) && inLoops.has(start.line)),
    ...workloads.filter(({ line, name }) => inLoops.has(line) || /[$`]/.test(name)),
  ];
  return [
    ...repeated.map(({ line }) => unresolved(line, 'the script decides at run time which servers this command starts')),
    ...(other === undefined ? [] : [unresolved(other.line, 'this command may start servers, and is not followed')]),
  ];
}
