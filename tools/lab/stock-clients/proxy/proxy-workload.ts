import path from 'node:path';
import { ConditionFailure, Inconclusive, ScenarioError } from '../../../base/errors.ts';
import { checkTopic } from '../../assertions/messages/topic-check.ts';
import { awaitGroupOnline } from '../../assertions/roles/group.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import { nothingInvented } from '../../judge/invariants/messages.ts';
import { faultText } from '../../cluster/fault-list.ts';
import { writeRecovery } from '../../run/recovery.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { drain } from '../../traffic/drain.ts';
import type { MessageSource } from '../../trial/message-source.ts';
import type { Trial } from '../../trial/trial.ts';
import { keysOf } from '../../judge/presence.ts';
import { duplicateCount } from '../../judge/invariants/stock-clients.ts';
import { ClientPair } from '../client-pair.ts';
import type { StockClient } from '../client-program.ts';
import { javaTools } from '../java-client.ts';
import { prepareWithTools } from '../stock-client.ts';
import { createStockTopic, stockTopic } from '../stock-topic.ts';
import { prepareGrpcClient } from './grpc-client.ts';
import { assertNamespaces, type IsolatedRun } from './namespace.ts';
import { plannedProxy, startProxy } from './trial-proxy.ts';
import { checkPresence } from '../../run/history-file.ts';

const messages = 400;
const perSecond = 40;

/** Fetches the gRPC client. Throws `Unsupported` if this machine cannot run it or the Proxy. */
export async function prepareProxyClient(): Promise<StockClient> {
  await assertNamespaces('The Proxy');
  return await prepareWithTools('The gRPC client', javaTools, prepareGrpcClient);
}

/** Runs Apache's Proxy in front of a trial's group, with a stock gRPC producer and consumer, and checks their messages. */
export class ProxyWorkload implements MessageSource, AsyncDisposable {
  readonly #trial: Trial;
  #isChecked = false;
  #work: { readonly client: StockClient; readonly pair: ClientPair; readonly run: IsolatedRun } | null = null;
  #proxy: AsyncDisposable | null = null;
  #killedAtMs: number | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async runHalf(): Promise<void> {
    const { cluster, hasTraffic, options } = this.#trial;
    const client = await prepareProxyClient();
    const run = await plannedProxy(this.#trial);
    const folder = hasTraffic ? path.join(options.evidenceFolder, 'stock-client') : options.evidenceFolder;
    const endpoint = `127.0.0.1:${run.port}`;
    const pair = new ClientPair({
      cluster,
      endpoint,
      topic: stockTopic.topicName,
      client,
      messages,
      perSecond,
      folder,
    });
    this.#work = { client, pair, run };
    await awaitGroupOnline(this.#trial);
    await createStockTopic(this.#trial);
    this.#proxy = await startProxy(this.#trial, run);
    await pair.start();
    // Wait for the consumer before the fault: a new POP consumer skips to the end of a queue whose messages are no
    // longer in memory.
    await Promise.all([pair.produced(messages / 2), pair.receiving()]);
  }

  async restartProxy(): Promise<void> {
    const { run } = this.#running;
    this.#killedAtMs = Date.now();
    await this.#proxy?.[Symbol.asyncDispose]();
    this.#trial.observe('killed', true, 'the Proxy is killed');
    this.#proxy = await startProxy(this.#trial, { ...run, logFile: run.logFile.replace(/\.log$/, '-restarted.log') });
  }

  /** Asserts that the remaining messages are acknowledged without intervention, and records the client's recovery time. */
  async assertRecovers(): Promise<void> {
    const { client, pair } = this.#running;
    const { faults, options } = this.#trial;
    const atMs = this.#killedAtMs ?? faults.lostMaster.atMs;
    await pair.finished();
    const later = pair.ledger.attempts.filter(({ outcome, sentMs }) => outcome === 'SEND_OK' && sentMs > atMs);
    if (later.length === 0) throw new Inconclusive('Every message was sent before the fault.');
    const keys = new Set(later.map(({ key }) => key));
    const delivery = pair.ledger.deliveries.find(({ key, readMs }) => keys.has(key) && readMs > atMs);
    if (delivery === undefined) throw new ConditionFailure('No message that was sent after the fault was delivered.');
    const [sendMs, deliveryMs] = [later[0]!.answeredMs - atMs, delivery.readMs - atMs];
    const { name, version, routePollMs } = client;
    if (this.#killedAtMs === null) {
      const fault = faultText(faults.lostMaster);
      writeRecovery({ client: name, version, fault, sendMs, deliveryMs, routePollMs }, options.evidenceFolder);
    }
    options.observe(
      'recovery',
      sendMs,
      `${name}: first send acknowledged ${sendMs} ms after the fault, first delivery after ${deliveryMs} ms`,
    );
  }

  /** The Proxy reports no queues or offsets, so only the keys of the messages can be checked. */
  async assertNoLoss(): Promise<void> {
    const { operator, options } = this.#trial;
    const { attempts, deliveries } = this.#running.pair.ledger;
    const log = await drain(operator, stockTopic.topicName, 'verdict');
    const text = `${messages} messages in ${attempts.length} sends; ${log.length} readable, ${deliveries.length} delivered, ${duplicateCount(deliveries)} of them duplicates`;
    options.observe('ledger', messages, text);
    this.#isChecked = true;
    const found = keysOf(log).intersection(keysOf(deliveries));
    const lost = checkPresence(options.evidenceFolder, { kind: 'message', sent: attempts, found });
    const violations = [...lost, ...nothingInvented(attempts, [...deliveries, ...log])];
    assertNoViolations(violations, options.evidenceFolder);
  }

  get hasUnchecked(): boolean {
    return !this.#isChecked && (this.#work?.pair.ledger.tally.count('SEND_OK') ?? 0) > 0;
  }

  async checkRemaining(isHealthy: boolean): Promise<readonly Violation[]> {
    this.#isChecked = true;
    await this.#running.pair[Symbol.asyncDispose]();
    return await checkTopic(this.#trial, stockTopic.topicName, this.#running.pair.ledger.attempts, isHealthy);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#work?.pair[Symbol.asyncDispose]();
    await this.#proxy?.[Symbol.asyncDispose]();
  }

  get #running() {
    if (this.#work === null) throw new ScenarioError('This step needs a gRPC client, but no earlier step starts one.');
    return this.#work;
  }
}
