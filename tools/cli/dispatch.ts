import { Command } from 'commander';
import { tolerateClosedOutput } from '../lab/machine/closed-output.ts';
import { switchlabCommand } from '../base/text/own-command.ts';
import { wrapWithIndent } from '../base/text/wrap.ts';
import {
  describedCommands,
  switchlabCommands,
  userCommands,
  renderExamples,
  type SwitchlabCommand,
} from './commands.ts';
import { rejectNpmConsumedOptions } from './options/taken-by-npm.ts';
import { helpColumns } from './program.ts';
import { versionText } from './version.ts';
import { exitOnSystemErrors } from '../lab/machine/uncaught-errors.ts';
import { fileOf } from '../base/paths/entry-points.ts';

/** Entry point of both `switchlab <command> …` and `npm run <command> -- …`. */
tolerateClosedOutput();
const typed = process.argv.slice(2);
// The global options `--offline` and `--output` may also precede the command name.
const [first, ...others] = /^--(offline|output)\b/.test(typed[0] ?? '') ? withoutCommonOptions(typed) : typed;
const [name, ...rest] = first === 'help' ? [others[0], '--help'] : [first, ...others];
const command = switchlabCommands.find((candidate) => candidate.name === name);
if (command === undefined) printCommandOverview(name);
else await dispatch(command, rest);

async function dispatch(command: SwitchlabCommand, args: readonly string[]): Promise<void> {
  const script = fileOf(command.script);
  const isHelp = (arg: string | undefined) => arg === '--help' || arg === '-h';
  const asksForHelp = args.some(isHelp);
  // A `mute` command has no help of its own. A `--help` after one of its subcommands is passed through.
  if (isHelp(args[0]) && command.mute) {
    console.log(`${command.name}: ${command.about}.\n${renderExamples(command)}`);
    return;
  }
  if (asksForHelp && !command.mute && command.examples.length > 0) {
    process.on('exit', (code) => {
      if (code === 0) console.log(renderExamples(command));
    });
  }
  if (command.script.startsWith('reference-impl/bin/')) rejectNpmConsumedOptions(command.name);
  // Handle system errors only for Switchlab's tools. The reference server's programs keep their own exit codes.
  else exitOnSystemErrors();
  process.argv.splice(1, process.argv.length, script, ...(command.mute ? args : withoutCommonOptions(args)));
  await import(script);
}

/**
 * Removes `--offline` and `--output <folder>` from the arguments, and stores them in the environment so that child
 * processes inherit them.
 */
function withoutCommonOptions(args: readonly string[]): string[] {
  const commandArguments: string[] = [];
  const left = args.values();
  for (const arg of left) {
    if (arg === '--offline') process.env.SWITCHLAB_OFFLINE = '1';
    else if (arg === '--output') process.env.SWITCHLAB_OUTPUT = left.next().value ?? missingFolder();
    else if (arg.startsWith('--output='))
      process.env.SWITCHLAB_OUTPUT = arg.slice('--output='.length) || missingFolder();
    else commandArguments.push(arg);
  }
  return commandArguments;
}

function missingFolder(): never {
  console.error('--output needs a folder for the results.');
  process.exit(3);
}

function printCommandOverview(typed: string | undefined): void {
  const described = Object.values(describedCommands).flat();
  const others = userCommands.filter((command) => !described.includes(command)).map(({ name }) => name);
  const program = new Command('switchlab')
    .description(
      "Tests Apache RocketMQ's controller mode against its documentation, tests old and new releases together, and rehearses upgrades.",
    )
    .configureHelp({ commandUsage: () => switchlabCommand('<command>', '[options]') })
    .version(versionText(), '-V, --version', 'print the version')
    .option('--offline', 'for every command: download nothing')
    .option('--output <folder>', 'for every command: folder for results (default: test-results)')
    .addHelpText(
      'after',
      `\nOther commands:\n  ${wrapWithIndent(others.join(', '), helpColumns - 2, '  ')}\n` +
        `\nFor example: ${switchlabCommand('conformance', '--target apache:latest --tags @guide')}` +
        `\nFor a command's options and more examples: ${switchlabCommand('conformance', '--help')}`,
    )
    .helpCommand(false)
    .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 3));
  for (const [title, groupCommands] of Object.entries(describedCommands)) {
    program.commandsGroup(`${title}:`);
    for (const { name, about } of groupCommands) program.command(name).description(about);
  }
  // Commander suggests only visible commands for a misspelled one.
  const isMisspelled = typed !== undefined && !typed.startsWith('-');
  for (const name of others) program.command(name, { hidden: !isMisspelled });
  if (typed === undefined) program.outputHelp();
  else program.parse([typed], { from: 'user' });
}
