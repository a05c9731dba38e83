// recordings/NAME.json holds a `Recording`, and NAME.run.br holds its `StoredRun` as Brotli-compressed JSON. If NAME.sh
// exists, it runs in place of the page's command: it prepares what the command needs, and calls `eval "$COMMAND"`. Only
// standard output is recorded.
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { execa } from 'execa';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { hardwareText } from '../../suite/conformance/provenance.ts';
import type { DocumentedExample } from './examples.ts';
import { phrasesFoundInOutput } from './phrases.ts';
import { printStoredRun, type StoredRun, readRunNamedInOutput } from './stored-run.ts';

export interface Recording {
  readonly command: string;
  readonly hardware: string;
  readonly lines: readonly string[];
  readonly phrases: readonly string[];
}

export type CommandOutput = Pick<Recording, 'command' | 'hardware'> & { readonly output: string };

export const recordingsFolder = path.join(import.meta.dirname, 'recordings');
const fileOf = (name: string, suffix: string) => path.join(recordingsFolder, `${name}.${suffix}`);

export function readRecording(name: string): Recording | null {
  return existsSync(fileOf(name, 'json'))
    ? (JSON.parse(readFileSync(fileOf(name, 'json'), 'utf8')) as Recording)
    : null;
}

export function writeRecording(name: string, recording: Recording): void {
  writeFileSync(fileOf(name, 'json'), `${JSON.stringify(recording, null, 2)}\n`);
}

/** Whether the command starts no server, and so prints the same every time. */
export function isRepeatable({ command }: DocumentedExample): boolean {
  return (
    /^npm run (?:doctor|explain|releases|list|requirements)\b|--dry-run/.test(command) &&
    !/\n|--live|--prove/.test(command.replaceAll('\\\n', ''))
  );
}

/**
 * Runs an example's command in the project's root, and returns its standard output. Throws `SetupError` if the command
 * prints nothing, or exits without a verdict.
 */
export async function runExampleCommand({ name, command }: DocumentedExample): Promise<string> {
  const script = existsSync(fileOf(name, 'sh')) ? [fileOf(name, 'sh')] : ['-c', command];
  const env = {
    COMMAND: command,
    npm_config_loglevel: 'silent',
    SWITCHLAB_OUTPUT: undefined,
    GITHUB_ACTIONS: undefined,
    FORCE_COLOR: undefined,
  };
  const { stdout, all, exitCode } = await execa('bash', script, {
    cwd: projectRoot,
    env,
    stdin: 'ignore',
    all: true,
    reject: false,
  });
  if (![0, 1, 2].includes(exitCode!) || stdout === '')
    throw new SetupError(`${name} gave no result (exit code ${exitCode}):\n${all}`);
  return withoutOwnPaths(stdout).replace(/^\n+/, '').trimEnd();
}

/**
 * Runs an example's command and returns its output. For a conformance or matrix run, it also stores the results, and
 * omits the progress lines from the output.
 */
export async function recordExample(example: DocumentedExample): Promise<CommandOutput> {
  const { name, command } = example;
  const printed = await runExampleCommand(example);
  const run = readRunNamedInOutput(printed);
  const result = run && (await printStoredRun(run));
  // Store the results only if they reproduce the end of the output. Options such as --verbose print more than the
  // stored results do.
  const isStored = result !== null && printed.endsWith(result);
  if (isStored) writeFileSync(fileOf(name, 'run.br'), brotliCompressSync(withoutOwnPaths(JSON.stringify(run))));
  else rmSync(fileOf(name, 'run.br'), { force: true });
  return { command, hardware: hardwareText(), output: isStored ? result : printed };
}

/**
 * Returns what the command would print with the current code, as far as that is known without running it. `outdated`
 * lists the phrases of that output that are no longer in the source code.
 */
export async function reprintRecording(
  name: string,
  { lines, phrases }: Recording,
  product: ReadonlySet<string>,
): Promise<{ output: string; outdated: string[] }> {
  const file = fileOf(name, 'run.br');
  const output = existsSync(file)
    ? await printStoredRun(JSON.parse(String(brotliDecompressSync(readFileSync(file)))) as StoredRun)
    : lines.join('\n');
  const gone = phrases.filter((phrase) => !product.has(phrase));
  const outdated =
    gone.length === 0
      ? []
      : phrasesFoundInOutput(output, [...product, ...gone]).filter((phrase) => gone.includes(phrase));
  return { output, outdated };
}

function withoutOwnPaths(text: string): string {
  return text.replaceAll(projectRoot, '/home/user/rocketmq-switchlab').replaceAll(`${homedir()}/.`, '/home/user/.');
}
