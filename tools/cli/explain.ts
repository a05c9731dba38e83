import { fstatSync } from 'node:fs';
import { valid } from 'semver';
import { explain } from '../operate/explain/explain.ts';
import { standardInputPath } from '../operate/explain/input/log-files.ts';
import { incidentJson } from '../operate/explain/output/json.ts';
import { incidentText } from '../operate/explain/output/text.ts';
import { incidentVerdict } from '../operate/explain/verdict.ts';
import { exitCodeOf } from '../base/verdict.ts';
import { SetupError } from '../base/errors.ts';
import { resolveUserPath } from '../base/paths/user-folder.ts';
import { runWithExitCode, createCommandParser } from './program.ts';

interface Options {
  readonly version?: string | null;
  readonly json?: true;
  readonly verbose?: true;
}

const program = createCommandParser('explain')
  .description(
    'Reads RocketMQ logs, stack traces or pasted lines, and explains what is wrong and why the master changed.',
  )
  .argument(
    '[paths...]',
    'logs, folders, .gz, .tar.gz or .zip, and configuration files; - or a pipe for standard input',
  )
  .option('--version <version>', 'the release that wrote the logs: limits known issues to that release')
  .option('--verbose', 'also print the timeline, harmless lines, and known issues that the logs do not rule out')
  .option('--json', 'print the result as JSON')
  .addHelpText(
    'after',
    '\nTimes are shown as in the logs.\nExit codes: 0 the logs are explained, 2 an error is unexplained or a file unread, 3 the input is not a log.',
  );

/**
 * Whether standard input is a pipe or file. A terminal or inherited socket is read only on request, since it may never
 * end.
 */
function isRedirected(): boolean {
  const input = fstatSync(0);
  return input.isFIFO() || input.isFile();
}

program.action((typed: string[], { version = null, json, verbose }: Options) =>
  runWithExitCode(async () => {
    if (version !== null && valid(version) === null)
      throw new SetupError(`--version takes a release such as 5.3.3, not "${version}".`);
    if (typed.length === 0 && !isRedirected())
      throw new SetupError('Specify logs or folders, or - to paste lines (finish with Ctrl-D).');
    const paths = typed.map((argument) => (argument === standardInputPath ? argument : resolveUserPath(argument)));
    const incident = await explain(paths.length === 0 ? [standardInputPath] : paths, version);
    const verdict = incidentVerdict(incident);
    console.log(
      json
        ? JSON.stringify(incidentJson(incident, verdict), null, 2)
        : incidentText(incident, verbose, process.stdout, verdict),
    );
    return exitCodeOf(verdict);
  }),
);
await program.parseAsync();
