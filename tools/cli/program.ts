import assert from 'node:assert/strict';
import { Command, Help, type Option } from 'commander';
import { wrapWithIndent } from '../base/text/wrap.ts';
import { ConditionFailure, Inconclusive, NotYet, ProcessExit, SetupError, Unsupported } from '../base/errors.ts';
import { errorText } from '../../reference-impl/base/errors.ts';
import { switchlabCommand } from '../base/text/own-command.ts';
import { restoreNpmConsumedOptions } from './options/taken-by-npm.ts';
import { fullDiskText, systemErrorText } from '../base/system-errors.ts';

class OwnProgram extends Command {
  override parseAsync(): Promise<this> {
    restoreNpmConsumedOptions(this);
    return super.parseAsync();
  }
}

/** Creates a command's parser. Its help shows the invocation for this installation, and usage errors exit with 3. */
export function createCommandParser(name: string): Command {
  return (
    new OwnProgram(name)
      .configureHelp({ commandUsage: usageOf, helpWidth: helpColumns })
      .configureOutput({ writeOut: (text) => process.stdout.write(text.split('\n').map(wrapHelpLine).join('\n')) })
      // A missing subcommand prints the help, which is not an error.
      .exitOverride(({ exitCode, code }) => process.exit(exitCode === 0 || code === 'commander.help' ? 0 : 3))
  );
}

/**
 * Arranges the help of a command's options under these headings, in this order. Options that no heading names follow
 * under `More options`.
 * @param groups the long flags of each heading, separated by spaces
 */
export function groupOptionsInHelp(program: Command, groups: Readonly<Record<string, string>>): void {
  const optionOf = (flag: string) =>
    program.options.find(({ long }) => long === flag) ?? assert.fail(`no option ${flag}`);
  const named = Object.entries(groups).flatMap(([heading, flags]) =>
    flags.split(' ').map((flag) => optionOf(flag).helpGroup(`${heading}:`)),
  );
  const rank = (option: Option) =>
    named.includes(option) ? named.indexOf(option) : named.length + Number(option.helpGroupHeading !== undefined);
  program.configureHelp({
    ...program.configureHelp(),
    visibleOptions: (command) => new Help().visibleOptions(command).sort((a, b) => rank(a) - rank(b)),
    // Group the options in their sorted order. By default, Commander orders the headings as the options were declared.
    groupItems: (_declared, visible, headingOf) =>
      Map.groupBy(visible, (item) => headingOf(item).replace(/^Options:$/, 'More options:')),
  });
}

/** The default width of a terminal. */
export const helpColumns = 80;

/**
 * Wraps a long line of help text, because Commander does not wrap the text that follows the options. A table row
 * continues in its last column.
 */
function wrapHelpLine(line: string): string {
  if (line.length <= helpColumns) return line;
  const [lead = ''] = /^.* {2}/.exec(line.slice(0, helpColumns / 2)) ?? [];
  return lead + wrapWithIndent(line.slice(lead.length), helpColumns - lead.length, ' '.repeat(lead.length));
}

function usageOf(command: Command): string {
  const names = [command.name()];
  for (let above = command.parent; above !== null; above = above.parent) names.unshift(above.name());
  const [first, ...below] = names;
  return switchlabCommand(first!, [...below, command.usage()].join(' '));
}

/**
 * Returns the command line to use for machine-readable output. It has `npm run -s`, so that npm adds no lines to the
 * output.
 */
export function silentCommandLine(command: string, args: string): string {
  return switchlabCommand(command, args).replace(/^(npm\b.*?) run /, '$1 run -s ');
}

/** Errors whose message is written for users. Any other error is a bug in Switchlab and is printed with its stack. */
const printedAsMessage = [SetupError, ConditionFailure, Inconclusive, NotYet, ProcessExit, Unsupported];

export async function runWithExitCode(work: () => number | Promise<number>): Promise<void> {
  try {
    process.exitCode = await work();
  } catch (thrown) {
    printError(thrown);
  }
}

/** Prints an error to standard error, and sets the process's exit code to match it. */
export function printError(thrown: unknown): void {
  const environment = environmentErrorText(thrown);
  console.error(
    environment ?? (printedAsMessage.some((kind) => thrown instanceof kind) ? (thrown as Error).message : thrown),
  );
  process.exitCode = exitCodeOfError(thrown);
}

/** Returns 3 for a usage, setup or environment error, and 2 for any other error. */
export function exitCodeOfError(thrown: unknown): 2 | 3 {
  return thrown instanceof SetupError || environmentErrorText(thrown) !== null ? 3 : 2;
}

/** The message for an error that the environment caused, directly or by killing a child process; otherwise null. */
export function environmentErrorText(thrown: unknown): string | null {
  if (thrown instanceof SetupError) return null;
  const text = systemErrorText(thrown);
  if (text !== null) return text;
  // Show the original error too, because the full disk is only its likely cause.
  const full = fullDiskText();
  return full === null ? null : `${full}\nThe command failed with: ${errorText(thrown).split('\n')[0]}`;
}
