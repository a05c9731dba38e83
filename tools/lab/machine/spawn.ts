import { closeSync, openSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { execa } from 'execa';
import { Inconclusive } from '../../base/errors.ts';
import { type SpawnedProcess, type SpawnRequest, Spawner } from './spawner.ts';

let spawner: Spawner | undefined;

export async function spawnServer(request: SpawnRequest): Promise<SpawnedProcess> {
  if (isMainThread) return await spawnDirectly(request);
  if (spawner?.isRunning !== true) spawner = new Spawner();
  return await spawner.spawn(request);
}

async function spawnDirectly({
  name,
  command,
  args,
  env,
  cwd,
  logFile,
  detached,
}: SpawnRequest): Promise<SpawnedProcess> {
  // The child writes directly to the file instead of a pipe, so that its log survives a crash of the runner. execa
  // accepts any descriptor, but its types only allow 0 to 9.
  const log = openSync(logFile, 'a') as 3;
  try {
    const outputs = { stdin: 'ignore', stdout: log, stderr: log, buffer: false } as const;
    // A Java broker takes about 10 s to shut down, and execa would kill it after 5 s.
    const ending = { detached, cleanup: !detached, forceKillAfterDelay: false } as const;
    const child = execa(command, args, { cwd, env, extendEnv: false, ...outputs, ...ending, reject: false });
    if (child.pid === undefined) throw new Inconclusive(`${name}: ${(await child).shortMessage}`);
    return { pid: child.pid, exited: child, kill: (signal) => void child.kill(signal) };
  } finally {
    closeSync(log);
  }
}
