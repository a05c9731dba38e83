import { execa } from 'execa';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { RunReport } from '../report/types.ts';
import { entryPointOptions, fileOf } from '../../base/paths/entry-points.ts';

const program = fileOf('tools/cli/conformance.ts');
/**
 * Hides GitHub's environment variables from the child. Otherwise GitHub would show the child run's expected failures as
 * errors of the job.
 */
const withoutAnnotations = { GITHUB_ACTIONS: undefined, GITHUB_STEP_SUMMARY: undefined };

/** Runs `conformance` in a child process, without retries. Throws `SetupError` if it produces no report. */
export async function runInChild(
  name: string,
  args: readonly string[],
  stop: AbortSignal,
  env: Readonly<Record<string, string>> = {},
): Promise<{ readonly report: RunReport }> {
  const { stdout, stderr } = await execa(
    process.execPath,
    [...entryPointOptions, program, ...args, '--name', name, '--no-confirm', '--json'],
    {
      cwd: projectRoot,
      env: { ...withoutAnnotations, ...env },
      reject: false,
      cancelSignal: stop,
      maxBuffer: Infinity,
    },
  );
  stop.throwIfAborted();
  if (stdout === '') throw new SetupError(`${name}: ${stderr}`);
  return { report: JSON.parse(stdout) as RunReport };
}
