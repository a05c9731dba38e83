import { type ChildProcess, fork } from 'node:child_process';
import { Inconclusive } from '../../base/errors.ts';
import { entryPointOptions, fileOf } from '../../base/paths/entry-points.ts';

export interface SpawnRequest {
  readonly name: string;
  readonly command: string;
  readonly args: readonly string[];
  /** The complete environment. Nothing is inherited. */
  readonly env: NodeJS.ProcessEnv;
  readonly cwd: string;
  /** Standard output and standard error are appended to this file. */
  readonly logFile: string;
  /** The process gets a process group of its own. */
  readonly detached: boolean;
}

interface Exit {
  readonly exitCode?: number;
  readonly signal?: string;
}

export interface SpawnedProcess {
  readonly pid: number;
  readonly exited: Promise<Exit>;
  kill(signal: NodeJS.Signals): void;
}

export type SpawnerReply = { readonly id: number } & (
  | { readonly kind: 'started'; readonly pid: number }
  | { readonly kind: 'failed'; readonly reason: string }
  | { readonly kind: 'exited'; readonly exit: Exit }
);

/**
 * Starts servers from a small helper process. A fork copies the page tables of its process and stalls all of its
 * threads, and a runner with several worker threads has many hundreds of megabytes.
 */
export class Spawner {
  readonly #process: ChildProcess;
  readonly #listeners = new Map<number, (reply: SpawnerReply) => void>();
  #nextId = 0;

  constructor() {
    this.#process = fork(fileOf('tools/lab/machine/spawner-program.ts'), {
      execArgv: [...entryPointOptions],
      stdio: ['ignore', 'ignore', 2, 'ipc'],
    });
    this.#process.unref();
    this.#process.on('message', (reply: SpawnerReply) => this.#listeners.get(reply.id)?.(reply));
    for (const event of ['error', 'disconnect'])
      this.#process.on(event, () => {
        for (const [id, listen] of this.#listeners) listen({ id, kind: 'failed', reason: 'the spawner has exited' });
      });
  }

  get isRunning(): boolean {
    return this.#process.connected;
  }

  spawn(request: SpawnRequest): Promise<SpawnedProcess> {
    const id = this.#nextId++;
    const started = Promise.withResolvers<SpawnedProcess>();
    const exited = Promise.withResolvers<Exit>();
    let pid: number | null = null;
    const kill = (signal: NodeJS.Signals) => {
      try {
        if (pid !== null) process.kill(pid, signal);
      } catch {
        // ESRCH: the process has exited, and the exit event is still pending.
      }
    };
    this.#listeners.set(id, (reply) => {
      if (reply.kind === 'started') return started.resolve({ pid: (pid = reply.pid), exited: exited.promise, kill });
      if (reply.kind === 'failed') {
        // Kill the child, because its exit could not be detected without the spawner process.
        kill('SIGKILL');
        started.reject(new Inconclusive(`${request.name}: ${reply.reason}`));
      }
      pid = null;
      exited.resolve(reply.kind === 'exited' ? reply.exit : { signal: 'SIGKILL' });
      this.#listeners.delete(id);
      if (this.#listeners.size === 0) this.#process.channel?.unref();
    });
    this.#process.channel?.ref();
    this.#process.send({ id, request });
    return started.promise;
  }
}
