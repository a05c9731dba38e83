import path from 'node:path';
import { globSync, readFileSync } from 'node:fs';
import { execa } from 'execa';
import { Inconclusive } from './errors.ts';
import { projectRoot } from './paths/project-root.ts';
import { isRetryForbidden, type RetryRelevantReport } from './retry-rule.ts';

export interface CommandOptions {
  readonly cwd?: string;
  /** Added to the environment. `undefined` removes a variable. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly detached?: boolean;
  /** Returns exit code 2 to the test, instead of rejecting with `Inconclusive`. */
  readonly expectsInconclusive?: boolean;
}

/** Otherwise GitHub would show a command's expected failures as errors of the job. */
const withoutAnnotations = { GITHUB_ACTIONS: undefined, GITHUB_STEP_SUMMARY: undefined };

/** A frame of a JavaScript stack, or the line with which Node ends the report of an uncaught error. */
const crashOutput = /^ {4}at .*:\d+:\d+\)?( \{)?$|^Node\.js v\d/m;
const crashSignals: ReadonlySet<string | undefined> = new Set(['SIGABRT', 'SIGSEGV', 'SIGBUS', 'SIGILL', 'SIGTRAP']);

/** Starts a script of Switchlab, given as the first argument, with `startProgram`. */
export function startCommand(args: readonly string[], options: CommandOptions = {}) {
  return startProgram(process.execPath, ['--disable-warning=ExperimentalWarning', ...args], options);
}

/**
 * Starts a program that has Switchlab's exit codes, by default in the project's root. The result rejects with `Error`
 * after a crash, which has the exit code of an ordinary result, and with `Inconclusive` after exit code 2, so that the
 * job gets another attempt, unless the report has a failure or missing messages.
 */
export function startProgram(program: string, args: readonly string[], options: CommandOptions = {}) {
  const { cwd = projectRoot, env, detached = false, expectsInconclusive = false } = options;
  const child = execa(program, args, {
    cwd,
    env: { ...withoutAnnotations, ...env },
    detached,
    reject: false,
    all: true,
  });
  const result = child.then((ended) => {
    const { exitCode, signal, stderr, message, escapedCommand, all } = ended;
    if (exitCode === undefined && signal === undefined) throw new Error(message);
    if (crashSignals.has(signal) || ((exitCode === 1 || exitCode === 2) && crashOutput.test(stderr)))
      throw new Error(`${escapedCommand} crashed:\n${all}`);
    if (exitCode !== 2 || expectsInconclusive) return ended;
    const Failure = reportsNamedIn(all, [cwd, env?.INIT_CWD ?? process.env.INIT_CWD ?? cwd]).some(isRetryForbidden)
      ? Error
      : Inconclusive;
    throw new Failure(`${escapedCommand} exited with 2:\n${all}`);
  });
  // A test may await the result long after the exit, and Node would report the rejection as unhandled.
  result.catch(() => undefined);
  return Object.assign(result, {
    pid: child.pid,
    stdout: child.stdout,
    all: child.all,
    kill: (signal: NodeJS.Signals) => child.kill(signal),
    /** Resolves at the exit and never rejects, which suits cleanup code. */
    exited: child.then(() => undefined),
  });
}

/** The reports at or below each page whose path a command printed, relative to one of these folders. */
function reportsNamedIn(output: string, folders: readonly string[]): RetryRelevantReport[] {
  const pages = output.match(/\S+\/(?:report|matrix)\.html/g) ?? [];
  const patterns = pages.flatMap((page) => folders.map((folder) => path.resolve(folder, page, '../**/report.json')));
  return globSync(patterns).map((file) => JSON.parse(readFileSync(file, 'utf8')) as RetryRelevantReport);
}
