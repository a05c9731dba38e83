import { ScenarioError } from '../../../base/errors.ts';
import type { Trial } from '../../trial/trial.ts';
import type { StockClient } from '../client-program.ts';
import { javaTools } from '../java-client.ts';
import { prepareIfToolsInstalled } from '../stock-client.ts';
import { StockWorkload } from '../stock-workload.ts';
import { prepareGrpcClient } from './grpc-client.ts';
import { assertNamespacesAvailable, type IsolatedServerOptions } from './namespace.ts';
import { prepareTrialProxy, startProxy } from './trial-proxy.ts';

const messages = 400;
const perSecond = 40;

/** Fetches the gRPC client. Throws `Unsupported` if this machine cannot run it or the Proxy. */
export async function prepareProxyClient(): Promise<StockClient> {
  await assertNamespacesAvailable('The Proxy');
  return await prepareIfToolsInstalled('The gRPC client', javaTools, prepareGrpcClient);
}

/** Runs Apache's Proxy in front of a trial's group, and a `StockWorkload` of gRPC clients through it. */
export class ProxyWorkload implements AsyncDisposable {
  readonly #trial: Trial;
  #run: IsolatedServerOptions | null = null;
  #proxy: AsyncDisposable | null = null;
  #killedAtMs: number | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async runHalf(): Promise<void> {
    const client = await prepareProxyClient();
    const run = await prepareTrialProxy(this.#trial);
    this.#run = run;
    const pair = await this.#trial
      .with(StockWorkload)
      .open({ client, endpoint: `127.0.0.1:${run.port}`, messages, perSecond });
    this.#proxy = await startProxy(this.#trial, run);
    await pair.start();
    // Wait for the consumer before the fault: a new POP consumer skips to the end of a queue whose messages are no
    // longer in memory.
    await Promise.all([pair.produced(messages / 2), pair.receiving()]);
  }

  async restartProxy(): Promise<void> {
    const run = this.#run;
    if (run === null) throw new ScenarioError('This step needs a gRPC client, but no earlier step starts one.');
    this.#killedAtMs = Date.now();
    await this.#proxy?.[Symbol.asyncDispose]();
    this.#trial.observe('killed', true, 'the Proxy is killed');
    this.#proxy = await startProxy(this.#trial, { ...run, logFile: run.logFile.replace(/\.log$/, '-restarted.log') });
  }

  async assertRecovers(): Promise<void> {
    const lost = this.#killedAtMs === null ? this.#trial.faults.lostMaster : { atMs: this.#killedAtMs };
    await this.#trial.with(StockWorkload).assertRecovers(lost);
  }

  async assertNoLoss(): Promise<void> {
    await this.#trial.with(StockWorkload).assertNoLoss(this.#killedAtMs);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#proxy?.[Symbol.asyncDispose]();
  }
}
