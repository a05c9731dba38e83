import { type ExecaError, execa } from 'execa';
import { lt } from 'semver';
import { SetupError } from '../../base/errors.ts';
import { cacheFolder } from '../machine/folders.ts';

/** The oldest supported Maven version. Earlier versions access Maven Central over plain HTTP, which it rejects. */
const oldest = '3.2.3';
const versionMs = 60_000;

export const mavenNetworkRemedy =
  'If your network blocks Maven Central, set a <mirror> or a <proxy> in ~/.m2/settings.xml.';

export interface MavenResult {
  readonly succeeded: boolean;
  /** Maven's output, with credentials removed from URLs. */
  readonly text: string;
}

export async function requireMaven(): Promise<void> {
  const needs = `Apache releases are fetched by \`mvn\` ${oldest} or later`;
  const { stdout } = await execa('mvn', ['--version'], { timeout: versionMs }).catch((thrown: unknown) => {
    const found = (thrown as ExecaError).code === 'ENOENT' ? 'there is none on the PATH' : 'the one on the PATH fails';
    throw new SetupError(`${needs}, but ${found}.`, { cause: thrown });
  });
  const found = /Apache Maven (\d+\.\d+\.\d+)/.exec(stdout)?.[1];
  if (found !== undefined && lt(found, oldest)) throw new SetupError(`${needs}, but the one on the PATH is ${found}.`);
}

/**
 * Runs `mvn` with the user's mirrors and credentials, but with a local repository in Switchlab's cache. The user's
 * local repository is avoided, because `mvn install` may have replaced a release there with a build of the same
 * version. A failed build is returned as a result. Throws `SetupError` on a timeout.
 */
export async function runMaven(args: readonly string[], deadlineMs: number): Promise<MavenResult> {
  const repository = `-Dmaven.repo.local=${await cacheFolder('maven')}`;
  const { failed, timedOut, exitCode, all } = await execa('mvn', ['--batch-mode', repository, ...args], {
    timeout: deadlineMs,
    reject: false,
    all: true,
    stdin: 'ignore',
    // Maven runs for only seconds, so using just the C1 compiler halves its time. The user's options come last and
    // override these.
    env: { MAVEN_OPTS: `-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${process.env.MAVEN_OPTS ?? ''}`.trim() },
  });
  if (timedOut) throw new SetupError(`\`mvn\` did not respond within ${deadlineMs / 1000} s. ${mavenNetworkRemedy}`);
  if (exitCode === undefined) throw new SetupError('`mvn` could not be started, or was killed.');
  return { succeeded: !failed, text: all.replaceAll(/\/\/[^/\s@]+@/g, '//') };
}
