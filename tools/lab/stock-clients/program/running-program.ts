import path from 'node:path';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { ProcessExit } from '../../../base/errors.ts';
import { userFolder } from '../../../base/paths/user-folder.ts';
import { lastLines } from '../../machine/processes.ts';
import type { Trial } from '../../trial/trial.ts';
import { type ClientProgram, startProgram } from '../client-program.ts';
import { namesrvAddressesForClient } from '../namesrv-access.ts';
import { programMasker } from '../program-secrets.ts';
import { programEnvironment, protocolReader } from '../protocol.ts';
import { assertNamespaces } from '../proxy/namespace.ts';
import { plannedProxy, startProxy } from '../proxy/trial-proxy.ts';
import { stockGroup, stockTopic } from '../stock-topic.ts';
import { ProgramHistory } from './program-history.ts';
import { ProgramTap, type TappedSend } from './program-tap.ts';
import type { UserProgram } from './user-program.ts';

/** Runs a user's program against a trial's cluster, and records its events and its traffic with the brokers. */
export class RunningProgram implements AsyncDisposable {
  readonly history = new ProgramHistory();
  readonly tap = new ProgramTap(stockTopic.topicName);
  readonly #resources = new AsyncDisposableStack();
  #process!: ClientProgram;
  #logFile = '';
  #hasEnded = false;

  async start(trial: Trial, { command, usesGrpc }: UserProgram): Promise<void> {
    const { cluster, options } = trial;
    const resources = this.#resources;
    const brokers = cluster.plan.servers.filter(({ role }) => role === 'broker');
    const detours = await this.tap.open(brokers, resources);
    if (usesGrpc) await assertNamespaces('The Proxy');
    const proxy = usesGrpc ? await plannedProxy(trial, detours) : null;
    if (proxy !== null) resources.use(await startProxy(trial, proxy));
    const env = programEnvironment({
      namesrvAddr: (await namesrvAddressesForClient(cluster, resources, detours)).join(';'),
      endpoint: proxy === null ? undefined : `127.0.0.1:${proxy.port}`,
      topic: stockTopic.topicName,
      group: stockGroup,
      account: cluster.plan.account,
    });
    this.#logFile = path.join(options.evidenceFolder, 'program.log');
    const run = {
      title: 'The program',
      command: 'sh',
      args: ['-c', command],
      env,
      folder: userFolder(),
      logFile: this.#logFile,
    };
    const reader = protocolReader((event) => this.history.add(event, Date.now()), programMasker(command));
    this.#process = resources.use(await startProgram(run, reader));
    void this.#process.ended.then(() => (this.#hasEnded = true));
  }

  /** Why the program no longer runs. Null while it does. */
  get exit(): ProcessExit | null {
    if (this.#process.failure !== null || !this.#hasEnded) return this.#process.failure;
    return new ProcessExit(
      `The program exited with code 0. It must run in the foreground until it is killed.\n${this.lastLog}`,
    );
  }

  /** The end of its standard error. */
  get lastLog(): string {
    return lastLines(this.#logFile);
  }

  /** The sends that began at this time or later, and that both a broker and the program have acknowledged. */
  confirmedSince(sinceMs: number): TappedSend[] {
    const isReported = ({ names }: TappedSend) => names.some((name) => this.history.acknowledged.has(name));
    return this.tap.sends.filter((send) => send.sentMs >= sinceMs && send.outcome === 'SEND_OK' && isReported(send));
  }

  hasProcessed({ names }: Pick<TappedSend, 'names'>): boolean {
    return names.some((name) => this.history.processed.has(name));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#resources.disposeAsync();
  }
}
