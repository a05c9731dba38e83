import path from 'node:path';
import { checkTopic } from '../assertions/messages/topic-check.ts';
import { isLoss } from '../judge/checks.ts';
import type { Violation } from '../judge/history/ledger.ts';
import { faultText, type InjectedFault } from '../cluster/fault-list.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { isStoredElsewhere } from '../assertions/roles/masters.ts';
import { writeRecovery } from '../run/recovery.ts';
import { drain } from '../traffic/drain.ts';
import type { MessageSource } from '../trial/message-source.ts';
import type { Trial } from '../trial/trial.ts';
import { ConditionFailure, ScenarioError } from '../../base/errors.ts';
import { assertNoViolations } from '../run/violations.ts';
import { keysOf } from '../judge/presence.ts';
import { ClientPair } from './client-pair.ts';
import { checkClientRun, duplicateCount } from '../judge/invariants/stock-clients.ts';
import { recoveryTimes } from './recovery-times.ts';
import type { StockClient } from './client-program.ts';
import { prepareStockClient } from './stock-client.ts';
import { createStockTopic, stockTopic } from './stock-topic.ts';
import { checkPresence } from '../run/history-file.ts';

const messages = 10_000;
/**
 * At this rate, a fault at the halfway point is followed by at least a second of sending, however fast the broker is.
 */
const perSecond = 4_000;
/** Matches the error of the Java and Go clients when no NameServer knows the topic. */
const noRoute = /route info/i;

/** Runs a stock producer and a stock consumer against the group of a trial, and checks their messages. */
export class StockWorkload implements MessageSource, AsyncDisposable {
  readonly #trial: Trial;
  #isChecked = false;
  #work: { readonly client: StockClient; readonly pair: ClientPair } | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async runHalf(clientName: string): Promise<void> {
    await this.#start(clientName);
    await this.#running.pair.produced(messages / 2);
  }

  async runAll(clientName: string): Promise<void> {
    await this.#start(clientName);
    await this.awaitEnd();
  }

  async awaitEnd(): Promise<void> {
    await this.#running.pair.finished();
  }

  async assertNoRoute(clientName: string): Promise<void> {
    await this.#prepare(clientName);
    const { outcome, code, remark } = await this.#running.pair.firstSend();
    const text = `a send of ${clientName} ended with ${outcome}, ${remark ?? `code ${code}`}`;
    this.#trial.observe('no route', outcome === 'refused', text);
    if (outcome !== 'refused' || !noRoute.test(remark ?? '')) throw new ConditionFailure(`Expected no route; ${text}`);
  }

  /**
   * Asserts that the remaining messages are acknowledged without intervention, and records the client's recovery time.
   */
  async assertRecovers(lost: InjectedFault): Promise<void> {
    const { server, atMs } = lost;
    const fault = faultText(lost);
    const { client, pair } = this.#running;
    await pair.finished();
    const { attempts, deliveries } = pair.ledger;
    const times = recoveryTimes({
      attempts,
      deliveries,
      lostAtMs: atMs,
      isStoredElsewhere: (attempt) => isStoredElsewhere(attempt, server),
    });
    const { name, version, routePollMs } = client;
    const { evidenceFolder, observe } = this.#trial.options;
    writeRecovery({ client: name, version, fault, ...times, routePollMs }, evidenceFolder);
    const text = `${name}: first send acknowledged ${times.sendMs} ms after the master ${fault}, first delivery from the new master after ${times.deliveryMs} ms`;
    observe('recovery', times.sendMs, text);
  }

  /**
   * Asserts that every acknowledged message was delivered and is on the master, at its offset and in order.
   * @param lostAtMs when the group lost its master. If null, failed sends and duplicates are violations too.
   */
  async assertNoLoss(lostAtMs: number | null): Promise<void> {
    const { operator, options } = this.#trial;
    const { attempts, deliveries } = this.#running.pair.ledger;
    const log = await drain(operator, stockTopic.topicName, 'verdict');
    const text = `${messages} messages in ${attempts.length} sends; ${log.length} readable, ${deliveries.length} delivered, ${duplicateCount(deliveries)} of them duplicates`;
    options.observe('ledger', messages, text);
    this.#isChecked = true;
    const found = keysOf(log).intersection(keysOf(deliveries));
    const lost = checkPresence(options.evidenceFolder, { kind: 'message', sent: attempts, found });
    const others = checkClientRun({ attempts, deliveries, log, lostAtMs }).filter((one) => !isLoss(one));
    assertNoViolations([...lost, ...others], options.evidenceFolder);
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
  }

  async #start(clientName: string): Promise<void> {
    await this.#prepare(clientName);
    await awaitGroupOnline(this.#trial);
    await createStockTopic(this.#trial);
    await this.#running.pair.start();
  }

  async #prepare(clientName: string): Promise<void> {
    const { cluster, hasTraffic } = this.#trial;
    const { evidenceFolder } = this.#trial.options;
    const client = await prepareStockClient(clientName);
    const { topicName: topic } = stockTopic;
    // Use a subfolder if the lab's own clients already write the scenario's ledger.
    const folder = hasTraffic ? path.join(evidenceFolder, 'stock-client') : evidenceFolder;
    const pair = new ClientPair({ cluster, topic, client, messages, perSecond, folder });
    this.#work = { client, pair };
  }

  get #running() {
    if (this.#work === null) throw new ScenarioError('This step needs a stock client, but no earlier step starts one.');
    return this.#work;
  }
}
