import { Command } from 'commander';
import { ConditionFailure, Inconclusive, NotYet, ProcessExit, SetupError, Unsupported } from '../base/errors.ts';
import { errorText } from '../../reference-impl/base/errors.ts';
import { ownCommand } from '../base/text/own-command.ts';
import { takeBack } from './taken-by-npm.ts';
import { fullDiskText, systemErrorText } from '../base/system-errors.ts';

class OwnProgram extends Command {
  override parseAsync(): Promise<this> {
    takeBack(this);
    return super.parseAsync();
  }
}

/** The command line of one command: its help shows how it is typed here, and whatever is typed wrongly is exit code 3. */
export function ownProgram(name: string): Command {
  return (
    new OwnProgram(name)
      .configureHelp({ commandUsage: usageOf, helpWidth: helpColumns })
      .configureOutput({ writeOut: (text) => process.stdout.write(text.split('\n').map(folded).join('\n')) })
      // Without the command of its own that it needs, it prints the help too.
      .exitOverride(({ exitCode, code }) => process.exit(exitCode === 0 || code === 'commander.help' ? 0 : 3))
  );
}

/** What a terminal has by default. */
export const helpColumns = 80;

/** What is said behind the options is not folded by commander. */
function folded(line: string): string {
  const lines = [''];
  for (const word of line.length > helpColumns ? line.split(' ') : [line]) {
    const last = lines.at(-1)!;
    if (last !== '' && last.length + 1 + word.length > helpColumns) lines.push(word);
    else lines[lines.length - 1] = last === '' ? word : `${last} ${word}`;
  }
  return lines.join('\n');
}

function usageOf(command: Command): string {
  const names = [command.name()];
  for (let above = command.parent; above !== null; above = above.parent) names.unshift(above.name());
  const [first, ...below] = names;
  return ownCommand(first!, [...below, command.usage()].join(' '));
}

/** A command whose output goes to a program: npm must add no lines of its own to it. */
export function ownCommandForPrograms(command: string, args: string): string {
  return ownCommand(command, args).replace(/^(npm\b.*?) run /, '$1 run -s ');
}

/** What the lab throws for people: its text says everything. Any other error is a mistake of ours, and keeps its stack. */
const printedAsMessage = [SetupError, ConditionFailure, Inconclusive, NotYet, ProcessExit, Unsupported];

/** Runs the work of a command, and sets its exit code. */
export async function attempt(work: () => number | Promise<number>): Promise<void> {
  try {
    process.exitCode = await work();
  } catch (thrown) {
    printError(thrown);
  }
}

/** Prints what ended the work of a command, and sets the exit code for it. */
export function printError(thrown: unknown): void {
  const environment = environmentText(thrown);
  console.error(
    environment ?? (printedAsMessage.some((kind) => thrown instanceof kind) ? (thrown as Error).message : thrown),
  );
  process.exitCode = exitCodeOfError(thrown);
}

/** 3 where the usage, the set-up or the environment is wrong, 2 for any other error. */
export function exitCodeOfError(thrown: unknown): 2 | 3 {
  return thrown instanceof SetupError || environmentText(thrown) !== null ? 3 : 2;
}

/** What to say if the environment caused an error, directly or by ending a child process; null if it did not. */
export function environmentText(thrown: unknown): string | null {
  if (thrown instanceof SetupError) return null;
  const text = systemErrorText(thrown);
  if (text !== null) return text;
  // The full disk is only the likely cause, so the error is shown too.
  const full = fullDiskText();
  return full === null ? null : `${full}\nThe command failed with: ${errorText(thrown).split('\n')[0]}`;
}
