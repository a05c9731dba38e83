// The helper process of `Spawner`. It imports no project module, to keep its memory small.
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import type { SpawnerReply, SpawnRequest } from './spawner.ts';

const children = new Set<ChildProcess>();
const reply = (message: SpawnerReply) => process.send!(message, () => undefined);

function start(id: number, { command, args, env, cwd, logFile, detached }: SpawnRequest): void {
  const log = openSync(logFile, 'a');
  try {
    const child = spawn(command, args, { cwd, env, detached, stdio: ['ignore', log, log] });
    child.on('error', ({ message }) => reply({ id, kind: 'failed', reason: message }));
    if (child.pid === undefined) return;
    children.add(child);
    child.on('exit', (exitCode, signal) => {
      children.delete(child);
      reply({ id, kind: 'exited', exit: signal === null ? { exitCode: exitCode! } : { signal } });
    });
    reply({ id, kind: 'started', pid: child.pid });
  } finally {
    closeSync(log);
  }
}

process.on('message', ({ id, request }: { id: number; request: SpawnRequest }) => {
  try {
    start(id, request);
  } catch (thrown) {
    reply({ id, kind: 'failed', reason: String(thrown) });
  }
});
// Ignore signals to the terminal's foreground job. The runner handles them, and its exit closes the IPC channel.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => undefined);
process.on('disconnect', () => {
  for (const child of children) child.kill('SIGKILL');
  process.exit();
});
