import { closeSync, openSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { isMainThread } from 'node:worker_threads';
import { execa } from 'execa';
import { Inconclusive } from '../../base/errors.ts';
import { type SpawnedProcess, type SpawnRequest, Spawner } from './spawner.ts';
import { starvationMonitor } from '../../base/waiting/starvation.ts';
import { awaitGroupExit, signalProcessGroup } from './process-group.ts';
import { processRegistry } from './process-registry.ts';

let spawner: Spawner | undefined;

/**
 * A server process that has been started. If it leads a process group, it counts as exited only when the whole group
 * has exited.
 */
export interface StartedServer extends Omit<SpawnedProcess, 'kill'> {
  signal(name: NodeJS.Signals, whom: 'first' | 'all'): void;
  /**
   * Freezes the process permanently, without closing its connections. It must still be killed before its ports are used
   * again.
   */
  silence(): Promise<void>;
}

/**
 * How long to wait for SIGSTOP to take effect. The signal reaches each thread a moment after it was sent, and lets a
 * running system call finish.
 */
const freezeMs = 50;

export async function spawnServer(request: SpawnRequest): Promise<StartedServer> {
  const registry = await processRegistry();
  const startMs = performance.now();
  const child = await spawn(request);
  const { pid } = child;
  const hasGroup = request.detached;
  starvationMonitor.started(performance.now() - startMs);
  registry.add(pid, hasGroup);
  const signal: StartedServer['signal'] = (name, whom) =>
    hasGroup && whom === 'all' ? signalProcessGroup(pid, name) : child.kill(name);
  return {
    pid,
    exited: hasGroup ? child.exited.then((exit) => awaitGroupExit(pid).then(() => exit)) : child.exited,
    signal,
    async silence() {
      signal('SIGSTOP', 'all');
      await delay(freezeMs * starvationMonitor.stretch());
    },
  };
}

async function spawn(request: SpawnRequest): Promise<SpawnedProcess> {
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
    // Turn off execa's forced kill. A Java broker takes about 10 s to shut down, and execa would kill it after 5 s.
    const ending = { detached, cleanup: !detached, forceKillAfterDelay: false } as const;
    const child = execa(command, args, { cwd, env, extendEnv: false, ...outputs, ...ending, reject: false });
    if (child.pid === undefined) throw new Inconclusive(`${name}: ${(await child).shortMessage}`);
    return { pid: child.pid, exited: child, kill: (signal) => void child.kill(signal) };
  } finally {
    closeSync(log);
  }
}
