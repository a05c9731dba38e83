import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { errorText } from '../../reference-impl/base/errors.ts';
import { alive } from './alive.ts';
import type { Operations, Reply, Request } from './operations.ts';

/** The program stands beside this module, with its extension: .ts in a checkout, .js in the package. */
const program = fileURLToPath(new URL(`./cluster-program${/\.\w+$/.exec(import.meta.url)![0]}`, import.meta.url));
/** Meant for the process of the user; the cluster would put up with them at best. */
const notPassedOn = ['NODE_OPTIONS', 'NODE_V8_COVERAGE', 'NODE_TEST_CONTEXT'];
const lastErrorsMax = 4_000;

type Waiting = PromiseWithResolvers<unknown>;

/** A process that runs a cluster, and ends with this one. It lets this one end as if it were not there. */
export class ClusterProcess {
  readonly #child: ChildProcess;
  readonly #waiting = new Map<number, Waiting>();
  readonly #ended: Promise<void>;
  readonly #say: (line: string) => unknown;
  #lastErrors = '';
  #requests = 0;

  /** @param say told what happens in the cluster, line by line */
  constructor(say: (line: string) => unknown) {
    this.#say = say;
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !notPassedOn.includes(name)));
    this.#child = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', program], {
      // A session of its own: Ctrl-C reaches this process alone, whose end is what the other one goes by.
      detached: true,
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      env: {
        // Where Node itself keeps it: the next start compiles nothing.
        NODE_COMPILE_CACHE: path.join(tmpdir(), 'node-compile-cache'),
        // A cluster for tests waits for no download.
        SWITCHLAB_LINKS: 'builtin',
        ...env,
        // Paths in messages and options are relative to the caller.
        INIT_CWD: process.cwd(),
      },
    });
    this.#child.on('message', (message) => this.#hear(message as Reply));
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
    // Its own `close` never comes when it is this side that closed the channel.
    const errors = once(this.#child.stderr!, 'close');
    this.#child.once('exit', (code, signal) => {
      void errors.then(() => end(`has exited (${signal ?? `exit code ${code}`})`));
    });
    this.#child.unref();
    this.#child.channel?.unref();
    (this.#child.stderr as Socket).unref();
  }

  /** Throws what went wrong there, as an error of this process. */
  async request<O extends keyof Operations>(
    operation: O,
    ...args: Parameters<Operations[O]>
  ): Promise<Awaited<ReturnType<Operations[O]>>> {
    const waiting = Promise.withResolvers<unknown>();
    const request: Request = { id: this.#requests++, operation, args };
    this.#child.send(request, (failed) => {
      if (failed) waiting.reject(new Error('The cluster has stopped.'));
    });
    // Only now: what cannot be sent has thrown, and nobody waits.
    this.#waiting.set(request.id, waiting);
    try {
      return (await alive(waiting.promise)) as Awaited<ReturnType<Operations[O]>>;
    } catch (thrown) {
      // Made here, it tells where the call came from.
      throw new Error((thrown as Error).message, { cause: thrown });
    }
  }

  /** Resolves when it has ended, with all that it started. */
  async end(): Promise<void> {
    if (this.#child.connected) this.#child.disconnect();
    await alive(this.#ended);
  }

  #fail(failure: Error): void {
    for (const { reject } of this.#waiting.values()) reject(failure);
    this.#waiting.clear();
  }

  /** Nobody could catch what `log` throws here: the call that made the line throws it. */
  async #tell(line: string): Promise<void> {
    try {
      await this.#say(line);
    } catch (thrown) {
      this.#fail(new Error(`The log callback threw: ${errorText(thrown)}`, { cause: thrown }));
    }
  }

  #hear(reply: Reply): void {
    if ('line' in reply) return void this.#tell(reply.line);
    const waiting = this.#waiting.get(reply.id);
    this.#waiting.delete(reply.id);
    if ('failure' in reply) waiting?.reject(new Error(reply.failure));
    else waiting?.resolve(reply.value);
  }
}
