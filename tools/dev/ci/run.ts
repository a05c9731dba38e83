import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';

/** Runs a tool of the project on this process's terminal, with `env` added to its environment. @returns its exit code */
export async function run(
  command: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<number> {
  const options = { cwd: projectRoot, preferLocal: true, env, stdio: 'inherit', reject: false } as const;
  return (await execa(command, args, options)).exitCode ?? 1;
}
