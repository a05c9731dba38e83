import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { type RunSettings, settingsToEnv } from '../../lab/settings/run-settings.ts';
import { programsVariable } from '../../lab/targets/reference-programs.ts';
import type { Order, RunnerMessage } from './runner-messages.ts';
import type { Selected } from './step-library.ts';
import { moduleExtension } from '../../base/paths/project-root.ts';
import { SetupError } from '../../base/errors.ts';

/** What is reported while scenarios are run. */
export type ScenarioEvent = Extract<RunnerMessage, { what: 'begins' | 'ended' }>;

/** Every worker thread compiles and collects for itself, and spends little time in any one function. */
const v8Options = ['--invocation-count-for-turbofan=100000', '--min-semi-space-size=16', '--single-threaded-gc'];

/** A process that has the steps and runs scenarios. It ends when `stop` aborts, and with its disposal. */
export class Runner implements AsyncDisposable {
  readonly #process: ChildProcess;
  readonly #ended: Promise<unknown>;
  readonly #stop: AbortSignal;
  readonly #kill = () => this.#process.kill();

  /** @param settings of the run, as far as they are known: each execution has its own */
  constructor(settings: RunSettings, stop: AbortSignal) {
    this.#process = fork(path.join(import.meta.dirname, `runner-program${moduleExtension}`), {
      execArgv: ['--disable-warning=ExperimentalWarning', ...v8Options],
      env: { ...process.env, ...settingsToEnv(settings) },
      // What steps print of their own is no part of what a command answers.
      stdio: ['ignore', 2, 2, 'ipc'],
    });
    // A caller that waits for an answer is notified of its exit.
    this.#process.on('error', () => undefined);
    this.#ended = once(this.#process, 'exit');
    this.#stop = stop;
    if (stop.aborted) this.#kill();
    stop.addEventListener('abort', this.#kill, { once: true });
  }

  /** Steps that no definition fits, or several; and what the scenarios ask for. */
  async check(selected: Selected): Promise<Omit<Extract<RunnerMessage, { what: 'checked' }>, 'what'>> {
    return await this.#do({ do: 'check', selected }, 'checked', () => undefined);
  }

  /** Resolves when all have ended. */
  async play(
    order: Omit<Extract<Order, { do: 'play' }>, 'do' | 'programs'>,
    listen: (message: ScenarioEvent) => void,
  ): Promise<void> {
    const programs = process.env[programsVariable] ?? null;
    await this.#do({ do: 'play', programs, ...order }, 'played', (message) => {
      if (message.what === 'begins' || message.what === 'ended') listen(message);
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#process.connected) this.#process.disconnect();
    await this.#ended;
    this.#stop.removeEventListener('abort', this.#kill);
  }

  /** Tells the process what to do and waits for the answer that ends it. Throws when the process ends before. */
  #do<W extends RunnerMessage['what']>(
    order: Order,
    last: W,
    listen: (message: RunnerMessage) => void,
  ): Promise<Extract<RunnerMessage, { what: W }>> {
    return new Promise((resolve, reject) => {
      const runner = this.#process;
      const hear = (message: RunnerMessage) => {
        listen(message);
        if (message.what === 'cannot go on') leave(() => reject(new SetupError(message.text)));
        else if (message.what === last) leave(() => resolve(message as Extract<RunnerMessage, { what: W }>));
      };
      const end = (code: number | null, signal: string | null) =>
        leave(() => reject(new Error(`The feature runner exited with ${signal ?? code}; see its output above.`)));
      const leave = (settle: () => void) => {
        runner.off('message', hear).off('exit', end);
        settle();
      };
      runner.on('message', hear).on('exit', end);
      if (runner.exitCode !== null || runner.signalCode !== null) end(runner.exitCode, runner.signalCode);
      // If the runner has just been killed, `end` reports that.
      else runner.send(order, () => undefined);
    });
  }
}
