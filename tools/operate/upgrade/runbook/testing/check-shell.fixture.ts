import assert from 'node:assert/strict';
import { execa } from 'execa';
import type { OperatorCheck } from '../checks/checks.ts';
import { testCommandLine } from '../checks/output-test.ts';

/**
 * Runs the command of a check in `folder`, which is also the home folder, and whose `bin` comes first on the PATH. It
 * leaves out the pauses. Returns the line that the check prints.
 */
export async function resultOf({ name, test }: OperatorCheck, folder: string): Promise<string> {
  assert.ok(test, `${name} has no command`);
  const line = testCommandLine(name, { ...test, sources: test.sources.filter(({ argv }) => argv[0] !== 'sleep') });
  const env = { HOME: folder, PATH: `${folder}/bin:${process.env.PATH}`, OLD_HOME: folder, ROCKETMQ_HOME: folder };
  const { stdout, stderr, exitCode } = await execa('sh', ['-c', line], { cwd: folder, env, reject: false });
  assert.match(stdout, new RegExp(`^${exitCode === 0 ? 'PASS' : 'FAIL'}: ${name}.*$`), `${line}\n${stderr}`);
  return stdout;
}

export async function passesIn(folder: string, check: OperatorCheck): Promise<boolean> {
  return (await resultOf(check, folder)).startsWith('PASS');
}
