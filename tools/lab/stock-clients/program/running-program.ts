import path from 'node:path';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { brokerConfig } from '../../../../reference-impl/config/broker.ts';
import { parseDelayLevels } from '../../../../reference-impl/store/queues/delay-levels.ts';
import { ProcessExit, ProgramError } from '../../../base/errors.ts';
import { userWorkingFolder } from '../../../base/paths/user-folder.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import { reservePort } from '../../machine/ports.ts';
import { lastLinesOfFile } from '../../machine/processes.ts';
import type { Trial } from '../../trial/trial.ts';
import { type ClientProgram, startProgram } from '../client-program.ts';
import { createSecretMasker } from '../program-secrets.ts';
import { mixedOutputReader, programEnvironment } from '../protocol.ts';
import { assertNamespacesAvailable } from '../proxy/namespace.ts';
import { prepareTrialProxy, startProxy } from '../proxy/trial-proxy.ts';
import { stockGroup, stockTopic } from '../stock-topic.ts';
import { parseFeed, startFeeds } from './feed.ts';
import { watchOutsideConnections } from './outside-connections.ts';
import { ProgramHistory } from '../../judge/program/program-history.ts';
import { ProgramTopics } from './program-topics.ts';
import { ProgramTap } from './tap/program-tap.ts';
import { programClientName, type UserProgram } from './user-program.ts';

/**
 * A shell script that runs the command in $1 repeatedly. It stops only if the shell cannot parse the command or find
 * its program, because other failures are normal while a service starts.
 */
const loadLoop = `sh -n -c "$1" || exit
n=0
while :; do
  n=$((n + 1))
  SWITCHLAB_N=$n sh -c "trap wait EXIT; $1"
  case $? in 126 | 127) exit 127 ;; esac
  echo
  sleep 0.05
done`;

/**
 * The most messages that a program may send. The record of more messages might not fit into the single string in which
 * it is saved.
 */
const sendsMax = 300_000;

/** Why the program was stopped in an earlier scenario of this thread. It must not reach another cluster again. */
let refusal: ProgramError | null = null;

/**
 * Runs a user's program and its load against a trial's cluster, and records its events and its traffic with the
 * brokers.
 */
export class RunningProgram implements AsyncDisposable {
  readonly history = new ProgramHistory();
  readonly tap: ProgramTap;
  readonly topics: ProgramTopics;
  readonly #trial: Trial;
  readonly #resources = new AsyncDisposableStack();
  readonly #loads = new AsyncDisposableStack();
  #process!: ClientProgram;
  #load: ClientProgram | null = null;
  #hasEnded = false;

  constructor(trial: Trial) {
    const { messageDelayLevel = brokerConfig('new', {}).messageDelayLevel } = trial.cluster.configOf(
      trial.replicas[0]!,
    );
    this.#trial = trial;
    this.tap = new ProgramTap(parseDelayLevels(String(messageDelayLevel)));
    this.topics = new ProgramTopics(trial);
  }

  async start(program: UserProgram): Promise<void> {
    this.assertInsideLab();
    const { command, usesGrpc, load, feeds } = program;
    const trial = this.#trial;
    const { cluster } = this.#trial;
    const resources = this.#resources;
    const brokers = cluster.plan.servers.filter(({ role }) => role === 'broker');
    const detours = await this.tap.open(brokers, resources);
    const namesrvs = Object.values(await this.topics.open(detours, resources));
    if (usesGrpc) await assertNamespacesAvailable('The Proxy');
    const proxy = usesGrpc
      ? await prepareTrialProxy(trial, { ...detours, ...(await this.topics.open({}, resources)) })
      : null;
    if (proxy !== null) resources.use(await startProxy(trial, proxy));
    const setup = programEnvironment({
      namesrvAddr: namesrvs.join(';'),
      endpoint: proxy === null ? undefined : `127.0.0.1:${proxy.port}`,
      topic: stockTopic.topicName,
      group: stockGroup,
      account: cluster.plan.account,
    });
    const env = { ...setup, SWITCHLAB_PORT: String(await reservePort()) };
    const masked = createSecretMasker(programClientName(program), { ...process.env, ...env });
    const run = (name: 'program' | 'load', args: readonly string[], onAnnounced: () => void) =>
      startProgram(
        {
          title: `The ${name}`,
          command: 'sh',
          args,
          env,
          folder: userWorkingFolder(),
          logFile: this.#logFile(name),
          masked,
          logsToOutput: true,
          watch: (group, stop) =>
            watchOutsideConnections(group, usesGrpc, (thrown) => {
              refusal ??= new ProgramError(`The ${name} was stopped: ${errorText(thrown)}`);
              stop(thrown);
            }),
        },
        mixedOutputReader((event) => this.history.add(event, Date.now()), onAnnounced, masked),
      );
    this.#process = resources.use(await run('program', ['-c', command], () => (this.history.isAnnounced = true)));
    void this.#process.ended.then(() => (this.#hasEnded = true));
    if (load !== undefined) this.#load = this.#loads.use(await run('load', ['-c', loadLoop, 'sh', load], () => {}));
    if (feeds.length > 0)
      this.#loads.use(
        startFeeds(feeds.map(parseFeed), this.tap.consumers.subscriptions, labClientOptions(cluster, namesrvs, 'new')),
      );
  }

  /** An error that says why the program has stopped, or null while it is running. */
  get exit(): ProcessExit | null {
    if (this.#process.failure !== null || !this.#hasEnded) return this.#process.failure;
    return new ProcessExit(
      `The program exited with code 0. It must run in the foreground until it is killed.\n${this.lastLog('program')}`,
    );
  }

  /** Throws if the program or its load was stopped because it connected to another cluster. */
  assertInsideLab(): void {
    if (refusal !== null) throw refusal;
  }

  /**
   * Throws if the program or its load has ended. If the program exits by itself after the fault, the scenario fails.
   * Any other exit is a usage error.
   */
  assertRunning(isAfterFault: boolean): void {
    this.assertInsideLab();
    const { exit } = this;
    if (exit !== null)
      throw isAfterFault && exit.cause === undefined ? exit : new ProgramError(withoutStackFrames(exit.message));
    if (this.#load?.failure) throw new ProgramError(this.#load.failure.message);
    if (this.tap.producers.sends.length > sendsMax)
      throw new ProgramError(`The program sent more than ${sendsMax} messages. Send about 20 a second.`);
  }

  lastLog(name: 'program' | 'load'): string {
    return lastLinesOfFile(this.#logFile(name));
  }

  /** Ends `--load` and `--feed`, so that a slow consumer can catch up. */
  async stopLoad(): Promise<void> {
    this.#load = null;
    await this.#loads.disposeAsync();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await using _resources = this.#resources;
    await this.stopLoad();
  }

  #logFile(name: string): string {
    return path.join(this.#trial.options.evidenceFolder, `${name}.log`);
  }
}

/**
 * Removes Java stack frames from a program's output. The last output of a JVM that failed to start is mostly frames,
 * which hide the exceptions. `program.log` still has them.
 */
function withoutStackFrames(output: string): string {
  return output.replaceAll(/^\s+(?:at |\.\.\. \d+ ).*\n?/gm, '');
}
