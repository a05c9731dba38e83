import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { type RunSettings, settingsToEnv } from '../../../lab/settings/run-settings.ts';
import type { PlacedStep } from '../selection/step-fit.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import type { RunnerCommand, RunnerMessage } from './runner-messages.ts';
import type { ScenarioSelection } from './step-library.ts';
import { SetupError } from '../../../base/errors.ts';
import { entryPointOptions, fileOf } from '../../../base/paths/entry-points.ts';

export type ScenarioEvent = Extract<RunnerMessage, { what: 'begins' | 'step' | 'ended' }>;

/**
 * V8 options for less eager optimization, fewer collections and no GC helper threads. Each worker thread compiles and collects garbage
 * separately, and has few hot functions.
 */
const v8Options = [
  '--invocation-count-for-turbofan=100000',
  '--min-semi-space-size=16',
  '--initial-old-space-size=128',
  '--single-threaded-gc',
];

/** A child process that loads the steps and runs scenarios. It exits when `stop` aborts, or on disposal. */
export class ScenarioRunnerProcess implements AsyncDisposable {
  readonly #process: ChildProcess;
  readonly #ended: Promise<unknown>;
  readonly #stop: AbortSignal;
  readonly #kill = () => this.#process.kill();

  /**
   * Starts the child process.
   * @param settings the settings known so far; each call of `run` passes the complete settings
   */
  constructor(settings: RunSettings, stop: AbortSignal) {
    this.#process = fork(fileOf('tools/suite/conformance/runner/runner-program.ts'), {
      execArgv: [...entryPointOptions, ...v8Options],
      env: { ...process.env, ...settingsToEnv(settings) },
      // Send the steps' own output to stderr, so that it does not mix with the command's output.
      stdio: ['ignore', 2, 2, 'ipc'],
    });
    // Errors can be ignored here, because a pending caller is notified of the exit.
    this.#process.on('error', () => undefined);
    this.#ended = once(this.#process, 'exit');
    this.#stop = stop;
    if (stop.aborted) this.#kill();
    stop.addEventListener('abort', this.#kill, { once: true });
  }

  /** The traits of each scenario's steps. */
  async traitsOf(scenarios: readonly DefinedScenario[]): Promise<readonly (readonly PlacedStep[])[]> {
    return (await this.#do({ do: 'describe', scenarios }, 'described', () => undefined)).traits;
  }

  /** Finds undefined and ambiguous steps, and collects the scenarios' prerequisites. */
  async check(selected: ScenarioSelection): Promise<Omit<Extract<RunnerMessage, { what: 'checked' }>, 'what'>> {
    return await this.#do({ do: 'check', selected }, 'checked', () => undefined);
  }

  async run(
    order: Omit<Extract<RunnerCommand, { do: 'play' }>, 'do' | 'env'>,
    listen: (message: ScenarioEvent) => void,
  ): Promise<void> {
    await this.#do({ do: 'play', env: process.env, ...order }, 'played', (message) => {
      if (message.what === 'begins' || message.what === 'step' || message.what === 'ended') listen(message);
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#process.connected) this.#process.disconnect();
    await this.#ended;
    this.#stop.removeEventListener('abort', this.#kill);
  }

  /** Sends a command and waits for its final message. Rejects if the process exits first. */
  #do<W extends RunnerMessage['what']>(
    order: RunnerCommand,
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
      // Ignore an error in sending: if the runner has just been killed, `end` reports that.
      else runner.send(order, () => undefined);
    });
  }
}
