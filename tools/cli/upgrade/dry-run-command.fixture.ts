import { type CommandResult, runInProcess } from '../testing/in-process.fixture.ts';

/** Runs `rehearse --dry-run` in a folder. The results are in its subfolder `results/run`. */
export async function dryRunIn(folder: string, args: readonly string[]): Promise<CommandResult> {
  const { env } = process;
  process.env = { ...env, SWITCHLAB_OUTPUT: 'results' };
  try {
    return await runInProcess('rehearse.ts', [...args, '--dry-run', '--name', 'run'], folder);
  } finally {
    process.env = env;
  }
}
