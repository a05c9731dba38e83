import { once } from 'node:events';
import { spawn } from 'node:child_process';
import { temporaryFolder } from './folders.ts';
import { runMarkEnvVariable } from './marked-processes.ts';
import { assertOwned } from './ownership.ts';
import { entryPointOptions, fileOf } from '../../base/paths/entry-points.ts';

const program = fileOf('tools/lab/machine/watcher-program.ts');

/**
 * Starts a small cleanup process. When this process exits, even by SIGKILL, the watcher kills all its descendants and
 * removes the scratch folders. Call this before starting any process. Disposal triggers the cleanup and waits for it.
 */
export function startCleanupProcess(folders: readonly string[]): AsyncDisposable {
  for (const folder of folders) assertOwned(folder, 'private');
  const run = `${process.pid}-${Date.now()}`;
  const environment = process.env;
  const watcher = spawn(process.execPath, [...entryPointOptions, program, run, ...folders], {
    // In its own session, the watcher does not receive signals sent to the terminal's job.
    detached: true,
    // Only this process holds the write end of the pipe, so the pipe closes when this process exits.
    stdio: ['pipe', 'ignore', 'ignore'],
    // Clear the run marker, so that the watcher of an enclosing run does not kill this one.
    env: { ...environment, [runMarkEnvVariable]: '' },
  });
  const ended = once(watcher, 'exit');
  watcher.unref();
  environment[runMarkEnvVariable] = run;
  return {
    async [Symbol.asyncDispose]() {
      watcher.ref();
      watcher.stdin.end();
      await ended;
    },
  };
}

/**
 * Points TMPDIR, and with it the homes and stores of all servers, to a folder that a watcher removes however this
 * process exits. Call this before starting any process.
 */
export async function useWatchedScratchFolder(): Promise<AsyncDisposable> {
  const { path: folder } = await temporaryFolder();
  process.env.TMPDIR = folder;
  return startCleanupProcess([folder]);
}
