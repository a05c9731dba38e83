import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';

/** Runs a locally installed tool with inherited stdio and `env` added to the environment. Returns its exit code. */
export async function runTool(
  command: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<number> {
  const options = { cwd: projectRoot, preferLocal: true, env, stdio: 'inherit', reject: false } as const;
  return (await execa(command, args, options)).exitCode ?? 1;
}
