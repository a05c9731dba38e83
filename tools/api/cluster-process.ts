import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { errorText } from '../../reference-impl/base/errors.ts';
import { keepProcessAlive } from './keep-alive.ts';
import type { ClusterOperations, IpcReply, IpcRequest } from './operations.ts';
import { entryPointOptions, fileOf } from '../base/paths/entry-points.ts';

const program = fileOf('tools/api/cluster-program.ts');
/** Environment variables that are meant for the user's process, and could disturb the child. */
const withheldEnvVariables = ['NODE_OPTIONS', 'NODE_V8_COVERAGE', 'NODE_TEST_CONTEXT'];
const lastErrorsMax = 4_000;

type Waiting = PromiseWithResolvers<unknown>;

/** The child process that runs a cluster. It exits with this process, and does not keep this process alive. */
export class ClusterProcess {
  readonly #child: ChildProcess;
  readonly #waiting = new Map<number, Waiting>();
  readonly #ended: Promise<void>;
  readonly #say: (line: string) => unknown;
  #lastErrors = '';
  #requests = 0;

  /** @param say called with a line of text for each event in the cluster */
  constructor(say: (line: string) => unknown) {
    this.#say = say;
    const env = Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !withheldEnvVariables.includes(name)),
    );
    this.#child = spawn(process.execPath, [...entryPointOptions, program], {
      // In its own session, the child does not receive Ctrl-C. It exits when this process does.
      detached: true,
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      env: {
        // Node's default location for the compile cache, which makes later starts faster.
        NODE_COMPILE_CACHE: path.join(tmpdir(), 'node-compile-cache'),
        // Use the built-in link server, so that a test never waits for a download.
        SWITCHLAB_LINKS: 'builtin',
        ...env,
        // Paths in messages and options are relative to the caller.
        INIT_CWD: process.cwd(),
      },
    });
    this.#child.on('message', (message) => this.#onReply(message as IpcReply));
    this.#child.stderr!.on('data', (chunk: Buffer) => {
      this.#lastErrors = (this.#lastErrors + chunk.toString()).slice(-lastErrorsMax);
    });
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#ended = promise;
    const end = (reason: string) => {
      this.#fail(new Error(`The process that runs the cluster ${reason}. ${this.#lastErrors}`.trimEnd()));
      resolve();
    };
    this.#child.once('error', ({ message }) => end(`could not be started: ${message}`));
    // Wait for stderr to close, because the child's `close` event never fires if this side disconnected the channel.
    const errors = once(this.#child.stderr!, 'close');
    this.#child.once('exit', (code, signal) => {
      void errors.then(() => end(`has exited (${signal ?? `exit code ${code}`})`));
    });
    this.#child.unref();
    this.#child.channel?.unref();
    (this.#child.stderr as Socket).unref();
  }

  async request<O extends keyof ClusterOperations>(
    operation: O,
    ...args: Parameters<ClusterOperations[O]>
  ): Promise<Awaited<ReturnType<ClusterOperations[O]>>> {
    const waiting = Promise.withResolvers<unknown>();
    const request: IpcRequest = { id: this.#requests++, operation, args };
    this.#child.send(request, (failed) => {
      if (failed) waiting.reject(new Error('The cluster has stopped.'));
    });
    // Register only after `send`, which throws for a message that cannot be serialized.
    this.#waiting.set(request.id, waiting);
    try {
      return (await keepProcessAlive(waiting.promise)) as Awaited<ReturnType<ClusterOperations[O]>>;
    } catch (thrown) {
      // Wrap the failure in a new error, so that it has the caller's stack trace.
      throw new Error((thrown as Error).message, { cause: thrown });
    }
  }

  /** Resolves when the child and all its servers have exited. */
  async end(): Promise<void> {
    if (this.#child.connected) this.#child.disconnect();
    await keepProcessAlive(this.#ended);
  }

  #fail(failure: Error): void {
    for (const { reject } of this.#waiting.values()) reject(failure);
    this.#waiting.clear();
  }

  /**
   * Passes a line to the user's `log`. If that throws, pending requests reject, since nothing else could catch the
   * error.
   */
  async #forwardLogLine(line: string): Promise<void> {
    try {
      await this.#say(line);
    } catch (thrown) {
      this.#fail(new Error(`The log callback threw: ${errorText(thrown)}`, { cause: thrown }));
    }
  }

  #onReply(reply: IpcReply): void {
    if ('line' in reply) return void this.#forwardLogLine(reply.line);
    const waiting = this.#waiting.get(reply.id);
    this.#waiting.delete(reply.id);
    if ('failure' in reply) waiting?.reject(new Error(reply.failure));
    else waiting?.resolve(reply.value);
  }
}
