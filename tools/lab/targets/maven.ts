import { type ExecaError, execa } from 'execa';
import { lt } from 'semver';
import { SetupError } from '../../base/errors.ts';

/** Releases before it ask Maven Central without encryption, which it refuses. */
const oldest = '3.2.3';
/** A Maven that has not told its version by then hangs. */
const versionMs = 60_000;

export interface MavenAnswer {
  readonly succeeded: boolean;
  /** What it wrote, without the credentials that an address may carry. */
  readonly text: string;
}

/** Throws `SetupError` when there is no `mvn` on the PATH, or one that is too old. */
export async function requireMaven(): Promise<void> {
  const needs = `Apache releases are fetched by \`mvn\` ${oldest} or later`;
  const { stdout } = await execa('mvn', ['--version'], { timeout: versionMs }).catch((thrown: unknown) => {
    const found = (thrown as ExecaError).code === 'ENOENT' ? 'there is none on the PATH' : 'the one on the PATH fails';
    throw new SetupError(`${needs}, but ${found}.`, { cause: thrown });
  });
  const found = /Apache Maven (\d+\.\d+\.\d+)/.exec(stdout)?.[1];
  if (found !== undefined && lt(found, oldest)) throw new SetupError(`${needs}, but the one on the PATH is ${found}.`);
}

/** Runs `mvn` with the user's own settings. Its failure is an answer; throws `SetupError` when it has none by the deadline. */
export async function runMaven(args: readonly string[], deadlineMs: number): Promise<MavenAnswer> {
  const { failed, timedOut, exitCode, all } = await execa('mvn', ['--batch-mode', ...args], {
    timeout: deadlineMs,
    reject: false,
    all: true,
    stdin: 'ignore',
    // It lives for seconds: the quick compiler halves its time. What the user asks for comes last, and so wins.
    env: { MAVEN_OPTS: `-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${process.env.MAVEN_OPTS ?? ''}`.trim() },
  });
  if (timedOut) throw new SetupError(`\`mvn\` did not respond within ${deadlineMs / 1000} s.`);
  if (exitCode === undefined) throw new SetupError('`mvn` could not be started, or was killed.');
  return { succeeded: !failed, text: all.replaceAll(/\/\/[^/\s@]+@/g, '//') };
}
